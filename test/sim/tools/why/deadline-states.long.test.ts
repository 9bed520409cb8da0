/** A missed deadline in a system whose fix is not known. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { planFromRaw, runPlan } from '../../../../sim/tools/runs/run.ts';
import { failureQuestion } from '../../../../sim/tools/why/question.ts';
import { formatSteps } from '../../../../sim/tools/why/trace-text.ts';
import { why } from '../../../../sim/tools/why/why.ts';
import { plainOf } from '../../../support/cli/commands.ts';
import { explained } from '../../../support/sim/why.ts';
import { chain } from './chain.ts';
import { failureIn, planWith } from './relays.ts';

/** The property becomes false while `apple` is on its way to node-1. What stays missing is `pear`, on node-2. */
const SCENARIO = plainOf(`
system: chain
nodes: 3
duration: 31s
network: { latency: 50ms }
script:
  - { at: 4.88s, put: { node: node-0, key: apple } }
  - { at: 4.97s, put: { node: node-0, key: pear } }
faults: [{ at: 5s, crash: node-1 }]
expect: { replicated: stable after 30s }
`);

function failingRun(keys = {}) {
  const plan = planFromRaw({ ...SCENARIO, ...keys }, new Map([['chain', chain]]));
  return [plan, failureQuestion(runPlan(plan, {}).failures[0])] as const;
}

const { question, sentences, steps } = explained(...failingRun());
const texts = sentences.map(({ text }) => text);
const trace = formatSteps(steps).join('\n');

test('the violation and the states are those of the deadline', () => {
  expect(question).toBe('Why was "replicated" still false at 30s?');
  expect(texts).toContain('Violation: node-2 lacks pear.');
  expect(texts.join('\n')).toMatch(/node-2: \{keys: \[apple\],.*\n.*node-0: \{keys: \[apple, pear\],/);
});

test('the stem has the dropped item, and the change of a field that the property does not read', () => {
  expect(trace).toMatch(/node-0 → node-1: update .*pear.*the receiver is down/);
  expect(trace).toContain('node-0: next 1 → 2');
});

test('the heartbeats are one loop, and take no other room', () => {
  expect(texts).toContainEqual(
    expect.stringMatching(/^From .* to the deadline, no field that the property reads changes/),
  );
  // Ten in each second, for about 24 seconds.
  expect(trace).toMatch(/node-2 → node-0: alive \(loop: 2[345]\d times\)/);
  expect(trace.match(/: alive/g)?.length).toBeLessThan(6);
});

test('the write after which the property was false is not blamed, since it had time to become true', () => {
  expect(trace).toMatch(/client → node-0: put .*apple/);
  expect(trace).not.toContain('breaks the property');
});

test('long states that are cut off before their difference are not called equal', () => {
  const put = (at: string, key: string) => ({ at, put: { node: 'node-0', key } });
  const script = [...['a', 'b', 'c', 'd'].map((letter) => put('1s', letter.repeat(40))), put('4.97s', '7')];
  const states = explained(...failingRun({ script })).sentences.map(({ text }) => text);
  expect(states).toContainEqual(expect.stringMatching(/^At the deadline, node-0: as node-2, but keys gains 7/));
});

test('a message names the line that sent it', () => {
  const line = Number(/update at chain\.ts:(\d+)/.exec(trace)?.[1]);
  expect(readFileSync(`${import.meta.dirname}/chain.ts`, 'utf8').split('\n')[line - 1]).toContain("kind: 'update'");
});

test('there is no counterexample while the search runs', () => {
  const [plan, question] = failingRun();
  const given = [...why({ question, run: new Simulation(plan) }, () => [])].flatMap((each) => each ?? []);
  const early = given.filter(({ awaitsCause }) => awaitsCause);
  expect(early.length).toBeGreaterThan(0);
  expect(early.flatMap((each) => each.steps)).toEqual([]);
});

const FRAMES = ['a', 'b', 'c', 'd', 'e'];

test.each([
  ['Python', ['Traceback (most recent call last):', ...FRAMES.map((name) => `  File "${name}.py"`), 'NameError: x']],
  ['JavaScript', [...FRAMES, 'NameError: x', ...FRAMES.map((name) => `    at ${name}.js:1`)]],
])('a long stack of %s keeps the line that names its exception', (_, log) => {
  const found = explained(...failingRun({ config: { log } }));
  expect(found.steps.flatMap(({ details }) => details)).toContain('node-0 (log): NameError: x');
});

test('states do not stand still before a restart that resets one', () => {
  const plan = planWith(`nodes: 3, config: { limit: 2 }, script: { at: 1s, call: { node: 1 } },
    faults: { at: 2s, crash: { nodes: 0, restart: after 3s } }, expect: { enough calls: eventually by 10s }`);
  expect(explained(plan, failureIn(plan)).sentences.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^From 5s to the deadline, no state changes/),
  );
});
