/** Mistaken flags that mean a command of an extension. */

import { expect, test } from 'vitest';
import * as extensions from '../../extensions/index.ts';
import { runForHint } from '../cli/commands/hint.ts';
import { restore } from '../cli/commands/restore.ts';

test.each([
  ['study chord-ring --seeds 5', 'study chord-ring --repeat 5'],
  ['sweep chord-ring --repeat 5', 'study chord-ring --repeat 5'],
  ['sweep chord-churn --set nodes=8,16 --seeds 5', 'study chord-churn --vary "nodes=8,16" --repeat 5'],
  ['study chord-ring --seed 5', 'study chord-ring --repeat 5'],
  ['study chord-ring --repeat 5 --seed 42', 'study chord-ring --repeat 5'],
  ['chord-ring --runs 5 --until 3s', 'study chord-ring --runs 5 --set duration=3s'],
  ['study chord-ring --seeds 1..5', 'study chord-ring --repeat 5'],
  ['study chord-ring --repeat 1,2,3', 'study chord-ring --repeat 3'],
  ['run chord-ring --no-tui --seeds 5', 'study chord-ring --repeat 5'],
])('%s is refused, and leads to %s', async (given, hint) => {
  expect(await runForHint(given, extensions)).toMatchObject({ code: 2, hint });
});

test.each([
  ['study merge a b', { npm_config_out: 'c' }, 'study merge a b --out c'],
  ['web 9000', { npm_config_port: 'true' }, 'web --port 9000'],
])('after npm, %s with %j runs as %s', async (left, env, args) => {
  expect(await restore(left.split(' '), env, extensions)).toMatchObject({ args });
});
