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

const churn = { joins: '6/min' };

test.each([
  [{ churn, duration: '20s' }, /^fuzz: duration: found "20s", expected more than 30s.*churn without "until"/],
  [{ churn, duration: '20s', calm: 'never' }, /^fuzz: duration: found "20s", expected more than 30s/],
  [{ writes: { upload: '1/s' }, duration: '20s' }, /^fuzz: duration: found "20s", expected more than 30s.*"writes"/],
  [{ churn, duration: '40s' }, /^fuzz: eventually: .* is 1m\n.*churn without "until" at 30s.*"within" is 30s/],
  [{ churn, duration: '1m', calm: '2m' }, /^fuzz: calm: found "2m", expected a time before the end/],
  [{ churn: { ...churn, from: '40s' }, calm: '20s' }, /^fuzz: calm: found "20s", .* `from` of churn, which is 40s$/],
  [{ churn, calm: 'soon' }, /^fuzz: calm: found "soon", [^\n]*$/],
  [{ churn: { joins: 'x' } }, /^fuzz: churn\.joins: /],
  [{ churn: { from: '5s' } }, /^fuzz: churn: found a map with from,/],
])('a problem with %j names no key that only fuzz has written', async (options, text) => {
  const { failure } = await runFuzz(chord, { nodes: 3, eventually: 'ideal ring', ...options }, folder);
  expect(failure).toMatch(text);
  expect(failure).not.toMatch(/expect\.|\.until|\.0|last fault|calm: found "30s"/);
});

test('a problem with an end that the user has written names that key', async () => {
  const options = { nodes: 3, eventually: 'ideal ring', churn: [churn, { ...churn, until: '5m' }] };
  expect((await runFuzz(chord, options, folder)).failure).toMatch(/^fuzz: churn\.1\.until: found "5m"/);
});
