import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, type System } from '../../../sim/protocol.ts';
import { type LoadOptions, loadRawScenario, loadScenario, parseRawScenario } from '../../../sim/scenario/load.ts';
import { systems } from '../../support/systems/echo-system.ts';
import { planned, planOfLines, problemsOfLines, problemWithHint } from './load-lines.ts';

const own = defineSystem({
  name: 'own',
  roles: { peer: defineMachine({ start: () => null }) },
  membership: { populate: () => [{ role: 'peer', name: 'ana', host: null, boot: null }] },
}) as unknown as System;

const load = (lines: string, options: Partial<LoadOptions> = {}) =>
  loadScenario(`system: own\nduration: 1m\n${lines}`, { file: 'a', systems: new Map([['own', own]]), ...options });

describe('the loader', () => {
  const CRASH = 'faults: { at: 1s, crash: ana }';
  const PLAY = 'play: { controls: { size: { set: nodes, values: [ 2, 3 ] } } }';
  const checkSize = () => ({ expected: 'fewer', hint: '' });

  test.each<[string, string, Partial<LoadOptions>, readonly string[]]>([
    ['accepts a fault of any process', 'faults: { at: 1s, crash: any }', {}, []],
    ['accepts a fault of a named process', CRASH, {}, []],
    ['checks no names in a stored run', 'faults: { at: 1s, crash: bob }', { stored: true }, []],
    ['checks names after a wrong time', 'faults: { at: 2m, crash: bob }', {}, ['faults.at', 'faults.crash']],
    [
      'checks no names after a contradiction in the setup',
      'network: { rounds: 1s, latency: 1s }\nfaults: { at: 1s, crash: bob }',
      {},
      ['network.latency'],
    ],
    ['stops at a size that is refused', `nodes: 9\n${CRASH}`, { checkSize }, ['nodes']],
    ['stops at a wrong edit', 'nodes: 0', { overrides: ['seed'] }, ['']],
    ['stops at a missing graph', 'nodes: 0\nconfig: { topology: { file: g } }', {}, ['config.topology.file']],
    ['accepts a control whose positions are valid', PLAY, {}, []],
    ['reports a mistake once, not for each position', `${PLAY}\nmeasure: { from: 2m }`, {}, ['measure.from']],
  ])('%s', (_, lines, options, paths) => {
    const loaded = load(lines, options);
    expect(loaded.ok ? [] : loaded.problems.map(({ path }) => path)).toEqual(paths);
  });
});

describe('the settings of a system', () => {
  test.each([
    [
      'pair: [ 1, { sise: 1, size: 1 } ]',
      'config.pair.1.sise: found unknown key "sise", expected one of: size (did you mean "size"?)',
    ],
    ['byName: { ab: { size: 1, x: 1 } }', 'config.byName.ab.x: found unknown key "x", expected one of: size'],
    [
      'byName: { a: { size: 1 } }',
      'config.byName.a: found a map with size, expected a string with a length of at least 2',
    ],
    ['either: 5', 'config.either: found 5, expected a map (key: value)'],
    ['either: { a: 1, b: 2 }', 'config.either.b: "b" cannot be combined with the other keys here'],
    ['topology: [ [ 1, 0 ] ]', 'config.topology.0.1: found 0, expected a number of at least 1'],
    // The other spelling is no better, so the message has what the user wrote.
    ['size: "0"', 'config.size: found "0", expected a number'],
  ])('%s', (config, expected) => {
    expect(problemsOfLines(`config: { ${config} }`, 'configurable')).toBe(expected);
  });

  test('may have other spellings, also within a list', () => {
    const { config } = planOfLines('config: { pair: [ " -3", { size: "2" } ], on: Off }', 'configurable');
    expect(config).toMatchObject({ pair: [-3, { size: 2 }], on: false });
  });

  test('do not hide a defect of the system', () => {
    expect(problemsOfLines('config: { defect: true }', 'configurable')).toMatch(/configure threw: a defect/);
  });
});

test.each([
  ['', undefined],
  ['network: { transfers: shared }', undefined],
  ['network: { transfers: queued }', 'queued'],
])('transfers are queued only on request: %j', (lines, transfers) => {
  expect(planOfLines(lines).network.transfers).toBe(transfers);
});

test('a version selects no behaviour', () => {
  expect(planned('churn: { joins: 1/s }\nversion: 0.3.0')).toEqual(planned('churn: { joins: 1/s }'));
});

describe('options', () => {
  test.each([
    ['a.0.b.c=1', 'a.0.b: found 1, expected a map or a list with "c" in it (replace the complete value)'],
    ['a.2=1', 'a: found "2", expected an index from 0 to 1 (which appends)'],
    ['a.c=1', 'a: found "c", expected an index from 0 to 1 (which appends) (did you mean "b"?)'],
    ['a..b=1', 'found "a..b=1", expected path=value, such as config.stabilize=2s or workload.0.lookup.rate=10/s'],
  ])('a wrong edit has one problem: %s', (edit, expected) => {
    const plain = parseRawScenario('a: [ { b: 1 } ]', { file: 'a.yaml', overrides: [edit] });
    expect(plain.ok || plain.problems.map(problemWithHint)).toEqual([expected]);
  });

  test('an edit may go below a key without a value, and have spaces', () => {
    expect(parseRawScenario('a:', { file: 'a.yaml', overrides: [' a . b = x=y'] })).toEqual({
      ok: true,
      scenario: { a: { b: 'x=y' } },
    });
    expect(parseRawScenario('a: [', { file: 'a.yaml' }).ok).toBe(false);
  });

  test('a seed does not make a scenario of a list', () => {
    const loaded = loadRawScenario([1], { file: 'a', systems, seed: 1 });
    expect(loaded.ok || loaded.problems.map(({ file, found }) => [file, found])).toEqual([['the scenario', 'a list']]);
  });

  test('a plain value is a scenario, whose problems have no lines', () => {
    const load = (nodes: unknown) =>
      loadRawScenario({ system: 'echo', duration: '1m', title: undefined, nodes }, { file: 'a', systems });
    expect(load(3).ok).toBe(true);
    expect(load('x')).toMatchObject({ problems: [{ path: 'nodes', line: null }] });
  });

  test('a plain value with a contradiction has no plan', () => {
    expect(
      loadRawScenario({ system: 'echo', duration: '1s', measure: { from: '2s' } }, { file: 'a', systems }).ok,
    ).toBe(false);
  });

  test('a check of the size gets plans with other sizes, if they are valid', () => {
    const checkSize: LoadOptions['checkSize'] = (nodes, planWith) => ({
      expected: `not ${nodes}`,
      hint: [0, 1, 2].map((fewer) => planWith(fewer)?.nodes ?? 'none').join(),
    });
    expect(problemsOfLines('nodes: 9\nfaults: { at: 1s, crash: 8 }', 'echo', { checkSize })).toBe(
      'nodes: found 9, expected not 9 (none,none,2)',
    );
    expect(problemsOfLines('', 'echo', { checkSize })).toBe('nodes: found 0, expected not 0 (none,none,2)');
    expect(problemsOfLines('nodes: 9', 'echo', { checkSize: () => null })).toBe('ok');
  });
});
