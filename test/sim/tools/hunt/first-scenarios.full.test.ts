/** Hunts of correct systems raise no false alarm, without any tuning of the hunt. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ping } from '../../../../docs/examples/ping.ts';
import { search } from '../../../../lib/index.ts';
import { plainOf, scenario, systems } from '../../../support/cli/commands.ts';

const texts = readFileSync(new URL('testdata/first-scenarios.yaml', import.meta.url), 'utf8').split('---\n');

test.each([...texts, scenario('gossip-quorum.yaml')].map((text) => [plainOf(text).title, text]))(
  "fuzzing a beginner's scenario with 30 seeds raises no false alarm: %s",
  async (_, text) => {
    const { reasons } = await search(systems.get(plainOf(text).system) ?? ping, text, { runs: 30 });
    expect(reasons).toEqual([]);
  },
);
