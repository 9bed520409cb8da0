/** Finding a scenario: by its name, or in the menu. */
import { describe, expect, it } from 'vitest';
import { runProgram } from '../../cli/program.ts';
import { systems } from '../../protocols/registry.ts';
import { inShell, type Setting, sim } from '../support/cli/fake-shell.ts';
import { answering } from './answering.ts';
import { compareTranscript } from './transcript.ts';

const setting: Setting = { systems, env: { INIT_CWD: new URL('../..', import.meta.url).pathname } };

/** The beginning of a run, without the dashboard. */
const start = ['--until', '1s', '--no-tui'];

describe('a name in place of a file', () => {
  it.each([
    ['chord-ring', 'scenarios/chord-ring.yaml: chord,'],
    ['chord-ring.yaml', 'scenarios/chord-ring.yaml: chord,'],
    ['chord', 'scenarios/originals/chord.yaml: chord,'],
    ['hunt/superpeer', 'scenarios/hunt/superpeer.yaml: superpeer,'],
    ['chord-table-2', 'scenarios/papers/chord-table-2.yaml: chord,'],
  ])('%s', async (name, expected) => {
    expect((await sim([name, ...start], setting)).out).toContain(expected);
  });

  it('of several scenarios is refused, with the names that tell them apart', async () => {
    const { code, err } = await sim(['chord-correct', ...start], setting);
    expect([code, err]).toEqual([
      2,
      'chord-correct: several scenarios have this name\n  check/chord-correct\n  hunt/chord-correct\n',
    ]);
  });

  it('of none gets the most similar ones', async () => {
    const { err } = await sim(['chord-chrn'], setting);
    expect(err).toMatch(/^chord-chrn: there is no such file\n {2}hint: did you mean chord-churn, /);
  });
});

describe('without arguments', () => {
  it('shows a menu', () => compareTranscript('menu.txt', setting));

  it('lists a start for each system, and the lessons, each on a line', async () => {
    const { code, out } = await sim([], setting);
    expect(code).toBe(0);
    for (const { title } of systems.values()) expect(out).toContain(`\n${title}\n`);
    expect(out).toMatch(/^ +\d+ {2}chord-churn +Lookups stay correct/m);
    expect(out).toMatch(/^ +\d+ {2}gossip-zombie +How peers keep/m);
    expect(Math.max(...out.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  it.each([
    ['chord-churn', /scenarios\/chord-churn\.yaml: chord/],
    ['chord-broken-ring', /One ring becomes two/],
  ])('on a terminal starts the one whose number the user types: %s', async (name, beginning) => {
    const [, number] = new RegExp(`^ +(\\d+) {2}${name} `, 'm').exec((await sim([], setting)).out) ?? [];
    const { out } = await sim(start, { ...setting, typed: `${number}\n` });
    expect(out.slice(out.indexOf('Which one?'))).toMatch(beginning);
  });

  const onTerminal = (answers: readonly string[], rows?: number) =>
    inShell((shell) => runProgram(start, answering(shell, answers, rows)), setting);

  it.each([24, 16])('fits into %i rows with all its items', async (rows) => {
    const itemsIn = (text: string) => text.match(/ \d+ {2}\S+/g)?.toSorted();
    const { out } = await onTerminal([], rows);
    const lines = out.trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(rows);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(itemsIn(out)).toEqual(itemsIn((await sim([], setting)).out));
  });

  it('asks again after a typing mistake', async () => {
    const { out, err } = await onTerminal(['chord-chrn', '99', 'chord-ring']);
    expect(err).toMatch(
      /^chord-chrn: expected a number .*\n {2}hint: did you mean chord-churn\?\n99: expected a number/,
    );
    expect(out).toContain('scenarios/chord-ring.yaml: chord,');
  });

  it('takes the name of a lesson', async () => {
    expect((await onTerminal(['a-key-finds-its-peer'])).out).toContain('No server');
  });

  it('quits at an empty line', async () => {
    const { code, out } = await sim(start, { ...setting, typed: '\n' });
    expect([code, out.endsWith('Enter to quit: ')]).toEqual([0, true]);
  });
});
