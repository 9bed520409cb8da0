/** Clear values in other spellings, and mistakes that one cannot see. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { systems } from '../../../protocols/registry.ts';
import { settings } from '../../../sim/protocol.ts';
import { parseHeader } from '../../../sim/scenario/header.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { problemText } from '../../../sim/scenario/problem.ts';
import { parseLeniently } from '../../../sim/scenario/spelling.ts';
import { toRawValue, treeFromRaw } from '../../../sim/scenario/tree.ts';
import { systems as echoSystems } from '../../support/systems/echo-system.ts';

const CHORD = 'system: chord\nduration: 1m\n';

function planOf(text: string) {
  const loaded = loadScenario(text, { file: 'a.yaml', systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  return loaded.plan;
}

test.each([
  ['nodes: 8', 'nodes: "8"'],
  ['duration: 90s', 'duration: 1m 30s'],
  ['network: { latency: 50us, loss: 0.5% }', 'network: { latency: 50 \u03bcs, loss: 0.5 % }'],
  ['network: { loss: 0.01, requests: { transport: udp } }', 'network: { loss: "0.01", requests: { transport: UDP } }'],
  ['config: { verify: true }', 'config: { verify: yes }'],
  ['workload: { lookup: { rate: 2/s } }', 'workload: { lookup: { rate: 2/sec } }'],
])('%s can be written as %s', (usual, other) => {
  const [one, two] = [usual, other].map((line) =>
    planOf(`system: Chord\n${/^duration/.test(line) ? '' : 'duration: 1m\n'}${line}\n`),
  );
  expect(JSON.stringify(two)).toBe(JSON.stringify(one));
});

test.each([
  ['nodes:8', 'a space is missing after the colon: nodes: 8'],
  ['network: {loss:1%}', 'a space is missing after the colon: loss: 1%'],
  ['nodes:\u00a08', 'column 7 has an invisible character (U+00A0): delete it, or write a space'],
  ['no\u200bdes: 8', 'column 3 has an invisible character (U+200B)'],
  ['nodes: \u201c8\u201d', 'write straight quotes'],
])('%j has a hint', (line, hint) => {
  expect(() => planOf(`${CHORD}${line}\n`)).toThrow(`hint: ${hint}`);
});

test('a value with a colon is no key without its space', () => {
  const twice = 'participants: { ana: { address: localhost:5000 }, ben: { address: localhost:5000 } }';
  expect(() => planOf(`${CHORD}${twice}\n`)).toThrow(/same address: localhost:5000(?!.*hint)/s);
});

test('many mistakes of one kind are summed up', () => {
  const faults = Array.from({ length: 40 }, (_, second) => `  - { at: ${second + 1}s, crsh: n1 }\n`);
  expect(() => planOf(`${CHORD}faults:\n${faults.join('')}`)).toThrow(
    /^a\.yaml:4:15: faults\.0\.crsh: .*\n.*\n.*\n {2}hint: did you mean "crash"\?\n {2}and 39 more like this, down to line 43$/,
  );
});

test.each([
  ['---', '---\n# Shows: a ring.\n'],
  ['%YAML', '%YAML 1.2\n---\n# Shows: a ring.\n'],
  ['a licence', '# SPDX-License-Identifier: MIT\n# Copyright 2026\n\n# Shows: a ring.\n'],
])('the title is found after %s', (_, head) => {
  const text = `${head}${CHORD}`;
  expect(parseHeader(text)).toEqual({ head: 'Shows: a ring.', shows: 'a ring.' });
  expect(planOf(text).system.name).toBe('chord');
});

function load(line: string) {
  return loadScenario(`system: ECHO\nduration: 10m\n${line}`, { file: 'a.yaml', systems: echoSystems });
}

test.each([
  ['true', true],
  ['"true"', true],
  ['yes', true],
  ['On', true],
  ['false', false],
  ['"FALSE"', false],
  ['no', false],
  ['off', false],
])('strict: %s is %s', (written, strict) => {
  const loaded = load(`strict: ${written}`);
  expect(loaded.ok && loaded.plan.strict).toBe(strict);
  expect(loaded.ok).toBe(true);
});

test.each([
  ['nodes: " 8 "', { nodes: 8 }],
  ['network: { loss: "0.25" }', { network: { loss: 0.25 } }],
  ['network: { requests: { transport: Udp } }', { network: { requests: { transport: 'udp' } } }],
  ['variant: PLAIN', { variant: 'plain' }],
])('%s', (line, plan) => {
  const loaded = load(line);
  expect(loaded.ok && loaded.plan).toMatchObject(plan);
});

test.each([
  ['nodes:\u00a08', 'column 7 has an invisible character (U+00A0): delete it, or write a space'],
  ['nodes:8', 'a space is missing after the colon: nodes: 8'],
  ['nodes: \u201c8\u201d', 'write straight quotes: " or \''],
  ['nodes: "a:b"', null],
  ['nodes: x # a:b', null],
])('%j has a hint', (line, hint) => {
  const loaded = load(line);
  expect(loaded.ok ? [] : loaded.problems.map((problem) => problem.hint)).toEqual([hint]);
});

test.each([
  ['nodes: "99999999999"', 'nodes: found 99999999999, expected a number of at most 10000000'],
  ['nodes: eight', 'nodes: found "eight", expected a number'],
  ['strict: maybe', 'strict: found "maybe", expected true or false'],
  ['network: { requests: { transport: quic } }', 'network.requests.transport: found "quic", expected one of: tcp, udp'],
  // One value is mended, the other one is not.
  ['nodes: "8"\nstrict: maybe', 'strict: found "maybe", expected true or false'],
])('%j is no other spelling', (line, ...expected) => {
  const loaded = load(line);
  expect(loaded.ok ? [] : loaded.problems.map(problemText)).toEqual(expected);
});

test.each([
  [{ size: 8 }, { size: 8 }],
  [{ size: 'eight' }, { size: 'eight' }],
  [{ size: [] }, { size: [] }],
  [
    { size: 8, list: '8' },
    { size: 8, list: '8' },
  ],
  [
    { size: 8, mode: 'third' },
    { size: 8, mode: 'third' },
  ],
  [{ size: '8' }, { size: 8 }],
  [
    { size: 8, mode: ' ONE ' },
    { size: 8, mode: 'one' },
  ],
])('%j is read as %j', (written, meant) => {
  const shape = settings({ size: z.int(), list: z.array(z.int()).optional(), mode: z.enum(['one', 'two']).optional() });
  const { tree } = parseLeniently(shape, treeFromRaw(written));
  expect(toRawValue(tree)).toEqual(meant);
});
