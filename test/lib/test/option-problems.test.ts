import { expect, test } from 'vitest';
import { chord, gossip, news } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();

test.each([
  [/^fuzz: found the metric "lookups correct".*\n.*"correct results"/, chord, { eventually: 'lookups correct' }],
  [/^fuzz: operations\.search: .*\n.*"whoHas".*\n.*whoHas: Queries/, gossip, { operations: { search: '1/s' } }],
  [/^fuzz: writes\.write: .*\n.*did you mean "publish"/, news, { writes: { write: '1/s' } }],
  [/^fuzz: config\.interval: .*note: t2: /s, gossip, { config: { interval: '2s' } }],
  [/^fuzz: fault: .*\n.*did you mean "faults"/, chord, { fault: ['crash'] }],
])('a problem names the option, and gets a hint: %s', async (text, system, options) => {
  const { failure } = await runFuzz(system, { nodes: 3, always: 'progress', ...options }, folder);
  expect(failure).toMatch(text);
});
