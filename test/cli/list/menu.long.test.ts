import { describe, expect, test } from 'vitest';
import { menu } from '../../../cli/list/menu.ts';
import { runProgram } from '../../../cli/program.ts';
import { systems } from '../../../protocols/registry.ts';
import { withColourNames } from '../../support/cli/colours.ts';
import { inShell, type Setting, sim } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';
import { root } from '../../support/repository.ts';
import { systems as greeters } from '../../support/systems/greeters.ts';
import { fakeTerminal } from '../../tui/fake-terminal.ts';
import { answering } from '../answering.ts';
import { compareTranscript } from '../transcript.ts';

const setting: Setting = { systems, env: { INIT_CWD: root } };

/** The beginning of a run, without the dashboard. */
const start = ['--until', '1s', '--no-tui'];

describe('the menu that opens without arguments', () => {
  test('shows a menu', () => compareTranscript(`${import.meta.dirname}/testdata/menu.txt`, setting));

  test('describes each item in full, in 80 columns', async () => {
    const { code, out } = await sim([], setting);
    expect(code).toBe(0);
    for (const name of systems.keys()) expect(out).toContain(`originals/${name} `);
    expect(out).not.toContain('…');
    expect(Math.max(...out.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  const onTerminal = (answers: readonly string[], rows?: number) =>
    inShell((shell) => runProgram(start, answering(shell, answers, rows)), setting);

  test.each([
    [['chord-churn'], /scenarios\/chord-churn\.yaml: chord/],
    [['course', '11'], /One ring becomes two/],
    [['famous', '', 'famous', '3'], /paid-twice\.yaml: payments/],
    [['paid-twice'], /paid-twice\.yaml: payments/],
  ])('on a terminal, %j starts a run', async (answers, beginning) => {
    const { out } = await onTerminal(answers);
    expect(out.slice(out.lastIndexOf('Which one?'))).toMatch(beginning);
  });

  test.each([24, 16])('fits into %i rows with all its items', async (rows) => {
    const itemsIn = (text: string) => text.match(/(?<= {2})[a-z]\S+/g)?.toSorted();
    const { out } = await onTerminal([], rows);
    const lines = out.trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(rows);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(itemsIn(out)).toEqual(itemsIn((await sim([], setting)).out));
  });

  test('asks again after a typing mistake', async () => {
    const { out, err } = await onTerminal(['chord-chrn', '99', 'chord-ring']);
    expect(err).toMatch(/^chord-chrn: expected a name .*\n {2}hint: did you mean chord-churn\?\n99: expected a name/);
    expect(out).toContain('scenarios/chord-ring.yaml: chord,');
  });

  test('takes the name of a lesson', async () => {
    expect((await onTerminal(['01-a-key-finds-its-peer'])).out).toContain('No server');
  });

  test('quits at an empty line', async () => {
    const { code, out } = await sim(start, { ...setting, typed: '\n' });
    expect(code).toBe(0);
    expect(out.endsWith('Enter to quit: ')).toBe(true);
  });
});

const env = { INIT_CWD: process.cwd(), PEERSCOPE_COMMAND: 'ps' };
/** The greeters have no scenario that ships. */
const twoSystems = new Map([...greeters, ...[...systems].filter(([name]) => name === 'news')]);

const opened = (answers: readonly string[], rows = 50, columns = 80) =>
  withShell((shell) => menu(true, answering(shell, answers, rows)), {
    env,
    systems: twoSystems,
    isTerminal: true,
    columns,
  });
const heightOf = ({ out }: { readonly out: string }) => out.trimEnd().split('\n').length;

test('the longest form that fits is shown, with a row for the question', async () => {
  const whole = await opened(['q'], 0, 40);
  const rows = heightOf(whole);
  const [same, short, course] = [
    await opened([], rows, 60),
    await opened([], rows - 1, 70),
    await opened(['course', 'q']),
  ];
  expect(whole.result).toBeNull();
  expect(same.out).toEqual(whole.out);
  const forms = [whole, short, course].map(({ out }) => withColourNames(out).replace(/ +$/gm, ''));
  await expect(forms.join('\n')).toMatchFileSnapshot('testdata/menu-forms.txt');
});

test('the web UI is an item', async () => {
  expect((await opened(['web'])).result).toEqual({ kind: 'web' });
});

test('the menu suggests a scenario only if the typed text is close to its name', async () => {
  const { result, err } = await opened(['0', 'chord-chrn', 'news-dai', 'what else', '02-a-peer-joins']);
  expect(result).toMatchObject({ file: 'scenarios/lessons/02-a-peer-joins.recording', kind: 'lesson' });
  expect(err).toBe(`0: expected a name from the menu, or the name of a scenario
chord-chrn: expected a name from the menu, or the name of a scenario
  hint: did you mean chord-churn?
news-dai: expected a name from the menu, or the name of a scenario
  hint: did you mean news-day?
what else: expected a name from the menu, or the name of a scenario
`);
});

const DOWN = '\u001b[B';

test.each([
  ['\r', 'demo/supernode'],
  [`${DOWN}\r`, 'demo/chord'],
  ['chord-churn\r', 'chord-churn'],
  ['fingers join\r', 'textbook/chord-join'],
  [`${DOWN.repeat(6)}\r\r`, 'textbook/chord-crash'],
  ['chord-ring\r', 'chord-ring'],
  ['q\r', undefined],
])('in the list with a cursor, %j starts %s', async (keys, name) => {
  const { terminal, stdin, modes } = fakeTerminal();
  stdin.write(keys);
  const { result } = await withShell((shell) => menu(true, { ...shell, terminal }), { env, systems });
  expect(result?.file).toBe(name && `scenarios/${name}.yaml`);
  expect(modes.at(-1)).toBe(false);
});
