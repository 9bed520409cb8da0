import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadPlayableRecording } from '../../loader/recording.ts';
import { isPanel, MAIN_PANELS } from '../../player/view-model/panels.ts';
import { systems as shipped } from '../../protocols/registry.ts';
import { looksLikeDraft } from '../../sim/recording/read.ts';
import { PANELS } from '../../tui/components/panels.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { openScenario, SMALL } from '../support/ui/open-scenario.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };
const run = (line: string) => sim(line.split(' '), { env });
const textOf = (name: string) => readFileSync(join(folder, name), 'utf8');
const load = async (file = 'a.recording') =>
  (await loadPlayableRecording(file, { env, systems: async () => systems })).recording;

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\n';
const ALL_UP = `${FEW}expect: { all are up: always }\n`;
const CRASH = 'faults: { at: 785605us, crash: greeter-1 }\n';
const INJECTION = `{ inject: crash, at: 0.785s, action: '{"kind":"crash","who":[{"kind":"name","name":"greeter-0"}],"restartAfterUs":null,"guard":false}' }`;
const inline = (scenario: string) => `scenario: |\n${scenario.replace(/^(?=.)/gm, '  ')}`;

function writeDraft(scenario: string, moments = '{ bookmark: One, at: 1s }', more = '') {
  const draft = `peerscope-recording: 1\nlecture: {}\nmoments: [${moments}]\n${more}`;
  writeFiles(folder, { 'a.yaml': scenario, 'a.recording': draft });
  return draft;
}

test('a draft plays as it does after a rewrite, and no truncation of that counts as a draft', async () => {
  writeDraft(FEW, undefined, 'seed: 5\n');
  const played = await load();
  await run('replay --rewrite a.recording');
  expect(await load()).toEqual(played);
  const bytes = readFileSync(join(folder, 'a.recording'));
  expect([...bytes.keys()].filter((length) => looksLikeDraft(bytes.subarray(0, length)))).toEqual([]);
});

test.each(['replay', 'replay --set nodes=3', 'why', 'why --seed 2', 'diff'])(
  '%s takes a draft, names its scenario, and changes nothing',
  async (command) => {
    const draft = writeDraft(ALL_UP + CRASH);
    const { code, err } = await run(`${command} a.recording`);
    expect(code).toBeLessThan(2);
    expect(err).toContain('its scenario is a.yaml');
    expect(textOf('a.recording')).toBe(draft);
  },
);

test.each([
  ['a.yaml:3:11', ''],
  ['a.recording:7:13', inline(FEW.replace('3s', 'soon'))],
])('a mistake in the scenario is reported at %s', async (location, more) => {
  writeDraft(FEW.replace('3s', 'soon'), undefined, more);
  await expect(load()).rejects.toThrow(`${location}: duration`);
});

test('a misspelt key does not make a draft look like a truncated recording', async () => {
  writeFiles(folder, { 'a.recording': writeDraft(FEW).replace('moments:', 'moment:') });
  await expect(load()).rejects.toThrow(/^a\.recording:3:1: .*"moment"/);
});

test('the key `lecture` needs no value', async () => {
  const draft = writeDraft(FEW);
  const withBraces = await load();
  writeFiles(folder, { 'a.recording': draft.replace('lecture: {}', 'lecture:') });
  expect(await load()).toEqual(withBraces);
});

test('a draft is read only once, as a pipe requires', async () => {
  writeDraft(FEW, undefined, inline(FEW));
  const expected = await load();
  const loading = load();
  writeFiles(folder, { 'a.recording': '' });
  expect(await loading).toEqual(expected);
});

test('a missing space in the draft itself is named', async () => {
  writeDraft(FEW, undefined, 'seed:5\nfile: a.yaml\n');
  await expect(load()).rejects.toThrow(/^a\.recording:4:.*seed: 5/s);
});

test('an incomplete action is a mistake of the author', async () => {
  writeDraft(FEW, INJECTION.replace('who', 'nodes'));
  expect(await run('replay a.recording')).toMatchObject({
    code: 2,
    err: expect.stringContaining('"crash" cannot be done'),
  });
});

test.each([
  ['a.yaml:4:13', ''],
  ['a.recording:8:15', inline(`${FEW}title: Peer #1`)],
])('a draft whose title is cut at %s plays, and shows the quoted form', async (location, more) => {
  writeDraft(`${FEW}title: Peer #1\n`, undefined, more);
  const { code, err } = await run('replay a.recording');
  expect(code).toBe(0);
  expect(err).toMatch(new RegExp(`warning: ${location}: .*"Peer #1"`, 's'));
});

test.each([
  ['a name that is cut', 'script:\n- at: 1s\n  upload:\n    node: n1\n    file: Track #1.mp3\n', '"Track #1.mp3"'],
  ['a title that is a list', 'title: [Peer]\n', 'a list'],
])('a draft with %s is refused', async (_, entry, shown) => {
  writeDraft(`system: chord\nnodes: 3\nduration: 3s\n${entry}`);
  const { code, err } = await sim(['replay', 'a.recording'], { env, systems: shipped });
  expect(code).toBe(2);
  expect(err).toContain(shown);
});

test.each([
  ['replay --rewrite a.recording', 'a.yaml:4:13', ''],
  ['replay --rewrite a.recording', 'a.recording:8:15', inline(`${FEW}title: Peer #1`)],
  ['a.yaml', 'a.yaml:4:13', ''],
])('%s refuses a title that is cut, at %s', async (command, location, more) => {
  writeDraft(`${FEW}title: Peer #1\n`, undefined, more);
  const { code, err } = await run(command);
  expect(code).toBe(2);
  expect(err).toMatch(new RegExp(`${location}: .*"Peer #1"`, 's'));
});

test('--set refuses a title that is cut', async () => {
  writeDraft(FEW);
  expect((await sim(['a.yaml', '--set', 'title=Peer #1'], { env })).err).toMatch(/--set title: .*"Peer #1"/s);
});

test.each([
  ['note: Finger #1 of 3', 'note: "Finger #1 of 3"'],
  ['ask: #1 or #2?', 'ask: "#1 or #2?"'],
  ['note: the # of hops', 'note: "the # of hops"'],
  ['note: &c. and more', 'note: "&c. and more"'],
  ['note: !important is the order', 'note: "!important is the order"'],
  [String.raw`note: "2 \times 3"`, String.raw`note: '2 \times 3'`],
])('a draft with `%s` plays, but a rewrite leaves it as it is, and shows `%s`', async (line, quoted) => {
  const text = writeDraft(FEW).replace(/\[.*/, () => `\n- bookmark: A\n  ${line}`);
  writeFiles(folder, { 'a.recording': text });
  expect(await run('replay a.recording')).toMatchObject({ code: 0, err: expect.stringContaining(quoted) });
  const { code, err } = await run('replay --rewrite a.recording');
  expect([code, textOf('a.recording')]).toEqual([2, text]);
  expect(err).toContain(quoted);
  expect(err).toMatch(/a\.recording:5:\d+: not rewritten/);
});

test('a draft with aligned comments is rewritten', async () => {
  const moments = '\n- bookmark: A      # first\n  note: Two peers. # slowly';
  writeFiles(folder, { 'a.recording': writeDraft(FEW).replace(/\[.*/, moments) });
  expect((await run('replay --rewrite a.recording')).code).toBe(0);
  expect((await load()).moments).toMatchObject([{ title: 'A', note: 'Two peers.' }]);
});

test('a title that looks like a number keeps its digits', async () => {
  writeDraft(FEW, '{ bookmark: 1.10, note: 007 }');
  expect((await load()).moments).toMatchObject([{ title: '1.10', note: '007' }]);
});

test('a peer may be a number wherever a name may stand', async () => {
  const names = 'look: 17, ask: Who?, choices: { peers: [3, 17], right: 17 }, sequence: { processes: [3] }';
  writeDraft('system: chord\nduration: 1s\nconfig: { idBits: 6, ids: [3, 17] }\n', `{ bookmark: A, ${names} }`);
  const { recording } = await loadPlayableRecording('a.recording', { env, systems: async () => shipped });
  expect(recording.moments).toMatchObject([{ look: '17', choices: { peers: ['3', '17'], right: '17' } }]);
});

test.each([
  ['time', 'space-time'],
  ['metric', 'metrics'],
  ['space-time', undefined],
  ['answers', undefined],
])('the panel %s plays, with a warning that proposes %s', async (panel, meant) => {
  writeDraft(FEW, `{ bookmark: A, panel: ${panel} }`);
  const { code, err } = await run('replay a.recording');
  expect(code).toBe(0);
  expect(/a\.recording:3:\d+: .*unknown panel.*did you mean (\S+)\?/s.exec(err)?.[1]).toBe(meant);
});

test.each([
  ['{ bookmark: A, at: 1s }, { bookmark: B }', true],
  ['{ bookmark: A, at: 1s }, { bookmark: B, at: 1s }', false],
  ['{ bookmark: A }, { bookmark: B, at: 0s }', false],
  [`${INJECTION}, { bookmark: B }`, false],
])('the moments %s play, with a warning of a missing time: %s', async (moments, isWarned) => {
  writeDraft(FEW, moments);
  const { code, err } = await run('replay a.recording');
  expect([code, /a\.recording:3:\d+: moments\.1: no `at`/.test(err)]).toEqual([0, isWarned]);
});

test('the dashboard has each panel that a bookmark may name, and the reverse', () => {
  expect(MAIN_PANELS.filter((name) => !(name in PANELS))).toEqual([]);
  expect(Object.keys(PANELS).filter((name) => !isPanel(name))).toEqual([]);
});

describe('a draft does not read', () => {
  test.each([
    ['../a.yaml', 'file: ../a.yaml'],
    ['notes.txt', 'file: notes.txt'],
    ['trace.csv', ''],
    ['delays.csv', inline(`${FEW}hunt: { vary: { network.matrix: [delays.csv] } }`)],
  ])('%s', async (needed, more) => {
    writeDraft(`${FEW}churn: { trace: { file: trace.csv } }\n`, undefined, more);
    await expect(load()).rejects.toThrow(`but needs ${needed}`);
  });

  test.skipIf(process.platform === 'win32')('a symbolic link', async () => {
    writeDraft(FEW, undefined, 'file: link.yaml');
    symlinkSync('a.yaml', join(folder, 'link.yaml'));
    await expect(load()).rejects.toThrow('but needs link.yaml');
  });
});

test.each([
  ['0.785s }', [785_605]],
  ['"00:00.785" }', [785_605]],
  ['0.784s }', [784_000]],
  ['0.785000s }', [785_000]],
  ['3.000s }', [3_000_000]],
  ['0.785s }, { bookmark: Two, at: 0.785s }', [785_605, 785_605]],
  ['0.785s }, { bookmark: Untimed }', [785_605, 785_605]],
  [`0.785s }, ${INJECTION}`, [785_000, 785_000]],
])('with a step at 785.605 ms, { at: %s leads to %j us', async (rest, times) => {
  writeDraft(FEW + CRASH, `{ bookmark: One, at: ${rest}`);
  expect((await load()).moments.map(({ us }) => us)).toEqual(times);
});

describe('a lost effect', () => {
  const WARNING = /notes may be wrong: +"all are up/;
  const rewriteWith = (from: string | RegExp, to: string) => {
    writeFiles(folder, { 'a.recording': textOf('a.recording').replace(from, to) });
    return run('replay --rewrite a.recording');
  };

  test('is on the first screen', async () => {
    writeDraft(ALL_UP + CRASH);
    const replay = { file: 'a.recording', recording: await load(), lesson: null };
    const { screen } = openScenario(ALL_UP + CRASH, { size: SMALL, recordings: { ...diskWith(), replay } });
    expect(screen()).toMatch(WARNING);
  });

  test('stays in a rewritten file until an edit brings the effect back', async () => {
    writeDraft(ALL_UP + CRASH);
    await run('replay --rewrite a.recording');
    expect((await rewriteWith('One', 'Two')).err).toMatch(WARNING);
    expect((await run('replay a.recording')).err).toMatch(WARNING);
    expect(await rewriteWith(CRASH, '\n')).toMatchObject({ code: 0, err: '' });
  });

  test('is not claimed for a failing run that the teacher recorded', async () => {
    writeFiles(folder, { 'a.yaml': ALL_UP + CRASH });
    await run('a.yaml --record a.recording --force');
    expect(await rewriteWith(/^ended:/m, 'lecture: {}\nended:')).toMatchObject({ code: 0, err: '' });
  });

  test.each([
    ['breaks the expectation', ALL_UP, false],
    ['meets the expectation', ALL_UP.replace('always', 'violated'), false],
    ['changes no verdict', ALL_UP + CRASH, true],
  ])('with an injection that %s', async (_, scenario, isLost) => {
    writeDraft(scenario, INJECTION);
    expect((await load()).lecture?.failed !== undefined).toBe(isLost);
  });

  test('cannot be found without an expectation, and the command says so', async () => {
    writeDraft(FEW);
    expect((await run('replay a.recording')).err).toContain('has no "expect"');
  });
});

test('the draft and the scenario in the guide for teachers have their effects', async () => {
  const [draft, rumor] = readFileSync('docs/how-to/teach.md', 'utf8').match(/(?<=```yaml\n)[^`]+/g);
  writeFiles(folder, { 'join.recording': draft, 'rumor.yaml': rumor });
  for (const file of ['join.recording', 'rumor.yaml'])
    expect(await sim([file, '--quiet'], { env, systems: shipped })).toMatchObject({ code: 0, err: '' });
});
