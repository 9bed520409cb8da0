/** Files that a scenario names: what is told if one is missing or has something else. */
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { isTooLong, withData } from '../../../sim/scenario/data.ts';
import { formatProblems, loadRawScenario, loadScenario, parseRawScenario } from '../../../sim/scenario/load.ts';

function told(lines: string, files: Readonly<Record<string, string>>): string {
  const text = withData(`system: gossip\nduration: 1m\n${lines}`, files);
  const loaded = loadScenario(text, { file: 'a.yaml', systems });
  return loaded.ok ? JSON.stringify(loaded.plan.files ?? []) : formatProblems(loaded.problems);
}

const GRAPH = 'nodes: 3\nconfig: { topology: { file: graph } }\n';
const SESSIONS = 'nodes: 3\nchurn: { trace: sessions.csv }\n';
const HINT = 'the path is relative to the scenario; a page in the browser reads no files';

test.each([
  ['a graph', GRAPH, { graph: 'a b\nb c\n' }, '[{"file":"graph","form":"3 nodes with 2 links"}]'],
  [
    'no graph',
    GRAPH,
    { graph: 'x\n' },
    'a.yaml:4:29: config.topology.file: found no graph in graph, expected two nodes in each line, GML, GraphML or BRITE',
  ],
  [
    'no XML',
    GRAPH,
    { graph: '<graphml> <' },
    'a.yaml:4:29: config.topology.file: found no graph in graph, expected two nodes in each line, GML, GraphML or BRITE',
  ],
  [
    'a graph that is missing',
    GRAPH,
    {},
    `a.yaml:4:29: config.topology.file: found "graph", expected a file that exists, or its content in \`data\`\n  hint: ${HINT}`,
  ],
  [
    'a name that objects have',
    'nodes: 3\nnetwork: { matrix: { file: toString } }\n',
    { b: '' },
    `a.yaml:4:28: network.matrix.file: found "toString", expected a file that exists, or its content in \`data\`\n  hint: ${HINT}`,
  ],
  [
    'sessions',
    SESSIONS,
    { 'sessions.csv': 'a,0,10\n' },
    '[{"file":"sessions.csv","form":"1 participant with 1 session"}]',
  ],
  ['no sessions', SESSIONS, { 'sessions.csv': '# none\n' }, 'a.yaml:4:17: churn.trace: sessions.csv has no rows'],
  [
    'late sessions',
    SESSIONS,
    { 'sessions.csv': 'a,60,70\nb,1h,2h\n' },
    'a.yaml:4:17: churn.trace: found "sessions.csv", expected sessions before the end of the run, which is 1m',
  ],
  [
    'one session in time',
    SESSIONS,
    { 'sessions.csv': 'a,59,70\nb,1h,2h\n' },
    '[{"file":"sessions.csv","form":"2 participants with 2 sessions"}]',
  ],
  // The hint about a missing space is for the scenario, not for a line with the same number in the file.
  [
    'a wrong session',
    'nodes:  3\nchurn: { trace: sessions.csv }\n',
    { 'sessions.csv': '\n\n\na:b,x,1\n' },
    'sessions.csv:4:5: found "x", expected a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00\n    a:b,x,1\n        ^',
  ],
])('%s', (_, lines, files, expected) => {
  expect(told(lines, files as Record<string, string>)).toBe(expected);
});

test('a topology without a file is the list that it says', () => {
  expect(told('nodes: 3\nconfig: { topology: [ [ 1, 2 ], [ 2, 3 ] ] }', {})).toBe('[]');
  expect(told('nodes: 3\nconfig: { topology: { files: graph } }', {})).toMatch(
    /config\.topology\.files: found unknown key "files"/,
  );
});

test('files stand at the end of the text, and lines before them keep their numbers', () => {
  expect(withData('system: chord\n\n', {})).toBe('system: chord\n\n');
  expect(withData('system: chord\n\n', { 'a b': '  x\r\ny\n\n', c: '1' })).toBe(
    'system: chord\ndata:\n  "a b": |2\n      x\n    y\n  "c": |2\n    1\n',
  );
});

test('a plain value is a scenario without places', () => {
  const options = { file: 'a.yaml', systems };
  const loaded = loadRawScenario({ system: 'chord', duration: '1m', title: undefined, nodes: 'x' }, options);
  expect(loaded.ok ? '' : formatProblems(loaded.problems)).toBe('the scenario: nodes: found "x", expected a number');
  expect(loadRawScenario({ system: 'chord', duration: '1m', nodes: 3 }, options).ok).toBe(true);
  expect(parseRawScenario('a: 1', { file: 'a.yaml', overrides: ['b.c=2'] })).toEqual({
    ok: true,
    scenario: { a: 1, b: { c: 2 } },
  });
  expect(parseRawScenario('a: *b', { file: 'a.yaml', overrides: ['b.c'] })).toMatchObject({
    ok: false,
    problems: [{ expected: 'there is no &b before this' }],
  });
});

test('a text may have 1 MiB, and 64 MiB of data after it', () => {
  const mebibytes = (count: number) => ' '.repeat(count * 1_048_576);
  expect(isTooLong(mebibytes(1))).toBe(false);
  expect(isTooLong(`${mebibytes(1)} `)).toBe(true);
  const head = mebibytes(1).slice(1);
  expect(isTooLong(`${head}\ndata:${mebibytes(64).slice(5)}`)).toBe(false);
  expect(isTooLong(`${head}\ndata:${mebibytes(64).slice(4)}`)).toBe(true);
  expect(isTooLong(`${head} \ndata: {}`)).toBe(true);
});

test('files keep their first spaces, and lose their last ones', () => {
  expect(withData('a: 1\n\n', { 'b c': '  x\r\ny\n\n' })).toBe('a: 1\ndata:\n  "b c": |2\n      x\n    y\n');
  expect(withData('a: 1\n\n', {})).toBe('a: 1\n\n');
});

test('a text may begin with more than 1 MiB of data', () => {
  expect(isTooLong(`data:${' '.repeat(1_048_576)}`)).toBe(false);
});
