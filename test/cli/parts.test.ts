/** Parts of commands that a whole command seldom shows. */

import { existsSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Outputs } from '../../cli/files/outputs.ts';
import { createJournal, resumeJournal } from '../../cli/hunt/journal.ts';
import { withDataFiles } from '../../cli/load/data-files.ts';
import { reportError } from '../../cli/program.ts';
import { dashboardFiles, reportRecorded } from '../../cli/run/dashboard-files.ts';
import { playAll, withRunErrors } from '../../cli/run/drive.ts';
import { InputError, InternalError } from '../../cli/shell/errors.ts';
import { processShell } from '../../cli/shell/shell.ts';
import { JOURNAL, readJournals, studyJournal } from '../../cli/study/journal.ts';
import { SetupError, Simulation, SimulationError } from '../../sim/index.ts';
import { Recorder } from '../../sim/recording/recorder.ts';
import { inShell, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);

describe('what goes wrong in a run', () => {
  const simulation = new Simulation(planFrom(GOSSIP));
  const thrown = (error: unknown, run: Parameters<typeof withRunErrors>[0]) => {
    try {
      return withRunErrors(run, 'a.yaml', () => {
        throw error;
      });
    } catch (problem) {
      return problem;
    }
  };

  test('is a mistake of the user, or a defect with its place', () => {
    const run = { seed: '7' };
    expect(thrown(new SetupError('too many'), run)).toEqual(new InputError('a.yaml: too many'));
    expect(thrown(new SimulationError('at event 3'), run)).toEqual(new InternalError('at event 3'));
    expect(thrown(new Error('oh'), run)).toEqual(new InternalError('oh (seed 7)'));
    expect(thrown('oh', simulation)).toEqual(new InternalError('oh (event 6, at 0 us, seed 7)'));
  });

  test.each([
    [{}, 'Set PEERSCOPE_DEBUG=1 in the environment to see where in the code it happened.\n'],
    [{ PEERSCOPE_DEBUG: '1' }, 'Error: the cause\n'],
  ])('is told with %o', async (env, end) => {
    const cause = new Error('the cause');
    cause.stack = 'Error: the cause';
    const { code, err } = await inShell(async (shell) => reportError(new InternalError('oh', { cause }), shell), {
      env,
    });
    expect([code, err]).toEqual([
      70,
      `This is a bug in Peerscope, not in the scenario:\n  oh\nPlease report it with the scenario and this message.\n${end}`,
    ]);
  });
});

test('parts are played one after the other, up to a signal', async () => {
  const played: string[] = [];
  const part = (name: string, times: number) => () => {
    played.push(name);
    return played.filter((each) => each === name).length < times;
  };
  await inShell(async (shell) => {
    expect(await playAll([part('a', 2), part('b', 1)], shell)).toBeNull();
    return 0;
  });
  expect(played).toEqual(['a', 'a', 'b']);
  await inShell(
    async (shell) => {
      expect(await playAll([part('c', 9), part('d', 9)], shell)).toBe('SIGINT');
      return 0;
    },
    { signal: { name: 'SIGINT', afterTurns: 2 } },
  );
  expect(played.slice(3)).toEqual(['c', 'c']);
});

test('several scenarios end at a signal', async () => {
  const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
  const long = ['--set', 'duration=1000h', '--set', 'expect=[]'];
  expect(await sim(['greet.yaml', 'fails.yaml', '--quiet', ...long], { signal })).toEqual({
    code: 143,
    out: '',
    err: '',
  });
});

test('the newest journal of the same runs is resumed', () => {
  const journals = [1, 2, 3].map((entry) => {
    const { journal } = createJournal(folder, { runs: entry < 3 ? 'same' : 'others' }, {});
    journal.append(entry as never);
    return journal.file;
  });
  for (const [index, time] of [3000, 1000, 2000].entries()) utimesSync(journals[index], time, time);
  expect(resumeJournal(folder, { runs: 'same' }, {})).toMatchObject({ journal: { file: journals[0] }, earlier: [1] });
  expect(() => resumeJournal(folder, { runs: 'none' }, {})).toThrow(
    `${journals[0]}: cannot be resumed, because it has other runs\n  runs: found "same", expected "none"\n  hint: `,
  );
  expect(() => resumeJournal(folder, { runs: 'x'.repeat(100) }, {})).toThrow('\n  runs: it has changed\n');
});

describe('the journal of a study', () => {
  const line = { code: 'c', run: 'r', seed: '1', set: [], events: 1, fingerprint: 'f', values: {} };

  test('keeps each run once, and finds two that differ', () => {
    const [one, other] = ['one', 'other'].map(at);
    for (const place of [one, other]) studyJournal(place, {}).append(line);
    studyJournal(other, {}, 'journal-1-of-2.ndjson').append({ ...line, run: 's' });
    writeFileSync(join(other, 'journal.txt'), 'none');
    expect(readJournals([one, other], {}).map(({ run }) => run)).toEqual(['r', 's']);
    studyJournal(other, {}).write([{ ...line, fingerprint: 'g' }]);
    expect(() => readJournals([one, other], {})).toThrow(
      `${join(other, JOURNAL)}:1: this run has another fingerprint than in ${join(one, JOURNAL)}:1`,
    );
    expect(() => readJournals([at('none')], {})).toThrow(`${at('none')}: there is no such file`);
  });

  test('is refused where nothing can be written', () => {
    writeFileSync(at('file'), '');
    expect(() => studyJournal(at('file'), {})).toThrow(`${at('file')}: it cannot be written: `);
  });
});

test('a scenario gets the contents of the files that it names', () => {
  const scenario = `network: { matrix: m.csv }
config: { topology: { file: g.txt } }
churn: [{ trace: t.csv }, { trace: { file: none.csv } }]
`;
  for (const name of ['m.csv', 'g.txt', 't.csv', 'other.csv']) writeFileSync(at(name), `in ${name}\n`);
  const dataIn = (text: string, ...overrides: readonly string[]) =>
    (parse(withDataFiles(text, at('a.yaml'), overrides, {})) as { data?: unknown }).data;
  expect(dataIn(scenario)).toEqual({ 'm.csv': 'in m.csv\n', 'g.txt': 'in g.txt\n', 't.csv': 'in t.csv\n' });
  expect(dataIn('nodes: 3\n', 'network.matrix=other.csv')).toEqual({ 'other.csv': 'in other.csv\n' });
  expect(dataIn(`${scenario}data: { m.csv: mine }\n`)).toEqual({ 'm.csv': 'mine' });
  expect(dataIn('nodes: 3\n')).toBeUndefined();
});

test('the dashboard replaces files only if the user agrees', async () => {
  const recorder = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP));
  await inShell(async (shell) => {
    const { scenario, seed, overrides } = originOf(GOSSIP);
    const outputs = new Outputs({ 'the scenario itself': at('a.yaml') }, {}, shell);
    const files = dashboardFiles({ scenario, seed, overrides }, undefined, null, outputs, shell);
    expect(files.save(at('branch.yaml'), 'one', false)).toBe(true);
    expect(files.save(at('branch.yaml'), 'two', false)).toBe(false);
    expect(readFileSync(at('branch.yaml'), 'utf8')).toBe('one');
    expect(files.save(at('branch.yaml'), 'two', true)).toBe(true);
    expect(() => files.save(at('a.yaml'), '', true)).toThrow(`${at('a.yaml')} is the scenario itself`);
    expect(() => files.save(at('none/a.yaml'), '', true)).toThrow(`${at('none/a.yaml')}: there is no such directory`);
    const { exists, open } = files.recordings;
    expect([exists(at('branch.yaml')), exists(at('new.recording'))]).toEqual([true, false]);
    expect(open(at('branch.yaml'), false)).toBeNull();
    open(at('new.recording'), false)?.write(recorder.recording('stopped'));
    expect([existsSync(at('new.recording')), files.incomplete()]).toEqual([true, []]);
    expect(() => files.save(at('new.recording'), '', true)).toThrow('is the recording of this run');
    const made = { path: 'new.recording', line: 'trunk', recording: recorder.recording('stopped') };
    expect(() => reportRecorded({ made, problem: new Error('oh') } as never, shell)).toThrow('oh');
    reportRecorded({ made: null, problem: new InputError('in the report') } as never, shell);
    reportRecorded({ made, problem: null } as never, shell);
    return 0;
  }).then(({ out }) =>
    expect(out).toMatch(
      /^\nRecorded the trunk in new\.recording: 6 events to 0us, 0 injections, 0 bookmarks, fingerprint \w+\n {2}npm run sim -- replay new\.recording\n$/,
    ),
  );
});

test('a process listens to the first signal, and then for a second to no other', () => {
  const listeners = () => process.listeners('SIGINT') as ((signal: string) => void)[];
  const before = listeners();
  const received: string[] = [];
  const stop = processShell().onSignal((signal) => received.push(signal));
  const [listener] = listeners().filter((each) => !before.includes(each));
  listener('SIGINT');
  listener('SIGTERM');
  stop();
  expect([received, listeners().includes(listener)]).toEqual([['SIGINT'], true]);
  process.off('SIGINT', listener);
  process.off('SIGTERM', listener);
  processShell().onSignal(() => {})();
  expect(listeners()).toEqual(before);
});
