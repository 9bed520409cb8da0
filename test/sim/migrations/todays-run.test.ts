/** A recording whose scenario was swapped stands for one whose run a new release has changed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems as builtInSystems } from '../../../protocols/registry.ts';
import { withTodaysRun } from '../../../sim/migrations/todays-run.ts';
import { recordRun } from '../../../sim/recording/recorder.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { CRASH, SCENARIO } from '../../support/cli/small-course.ts';
import { plainDraft, recordDraft, withScenario } from '../../support/sim/drafts.ts';
import { systems } from '../../support/systems/greeters.ts';

const QUESTION = '{ bookmark: After, at: 3s, note: A note., ask: Why?, look: greeter-1 }';
const TODAYS = recordDraft(plainDraft(SCENARIO, '', `[{ bookmark: Before, at: 1s }, ${CRASH}, ${QUESTION}]`));
const SAME = { ...TODAYS, engine: '0.13.0' };
const OTHER = withScenario(SAME, SCENARIO.replace('1500ms', '1700ms'));

function open(stored) {
  const { plan } = loadScenario(stored.scenario.text, { file: 'a.yaml', systems });
  return { plan, opened: withTodaysRun(stored, plan, (branch) => branch) };
}

const withoutRun = ({ moments }) => moments.map(({ event: _, fingerprint: __, ...rest }) => rest);

test('an earlier recording whose run is the same stays as it is', () => {
  expect(open(SAME).opened).toBe(SAME);
});

test('a recording of this release stays as it is, so that its replay shows the difference', () => {
  const differing = withScenario(TODAYS, OTHER.scenario.text);
  expect(open(differing).opened).toBe(differing);
});

test.each([
  ['begins later', { us: 4_000_000 }, 1_500_000],
  ['begins earlier', { us: 1_000_000 }, 1_000_000],
  ['ends', { us: 1_500_000, untilUs: 2_500_000 }, 2_500_000],
])('a run with the same events differs from where a recorded violation %s', (_, violation, sameUntilUs) => {
  const scenario = `{ system: chord, nodes: 3, duration: 5s, config: { maintenance: off }, workload: { lookup: 9/s },
    faults: { at: 1500ms, crash: n1 }, expect: { ideal ring: violated } }`;
  const { plan } = loadScenario(scenario, { file: 'a.yaml', systems: builtInSystems });
  const origin = { engine: '0.20.0', scenario: { file: 'a.yaml', text: scenario }, seed: null, overrides: [] };
  const todays = recordRun(plan, origin, [], { event: Infinity, us: plan.durationUs }, 'complete');
  const observed = { ...todays.ended.observed, violations: { 'ideal ring': violation } };
  const opened = withTodaysRun({ ...todays, ended: { ...todays.ended, observed } }, plan, (branch) => branch);
  expect(opened.earlier.sameUntilUs).toBe(sameUntilUs);
});

describe('an earlier recording whose run differs', () => {
  test('keeps each change, bookmark, note and question at its time, and replays', () => {
    const { opened, plan } = open(OTHER);
    expect(withoutRun(opened)).toEqual(withoutRun(OTHER));
    const replay = new Replay(opened, plan);
    replay.play();
    expect(replay.divergence).toBeNull();
  });

  test('has its release, and a time before the first event that differs', () => {
    const { earlier } = open(OTHER).opened;
    expect(earlier).toMatchObject({ release: '0.13.0', skipped: [] });
    expect(earlier.sameUntilUs).toBeLessThanOrEqual(1_500_000);
  });

  test('replays if the recorded contract violation is gone', () => {
    const { opened, plan } = open({ ...SAME, ended: { ...SAME.ended, how: 'broken' } });
    const replay = new Replay(opened, plan);
    replay.play();
    expect([opened.earlier.release, opened.ended.how, replay.divergence]).toEqual(['0.13.0', 'stopped', null]);
  });

  test('keeps the place of a change that has no effect now, and names it', () => {
    const { opened } = open(withScenario(SAME, `${SCENARIO}faults: [{ at: 1200ms, crash: greeter-1 }]\n`));
    expect(opened.moments[1]).toMatchObject({ label: 'crash (not repeated)', us: 2_000_000 });
    expect(opened.earlier.skipped).toEqual(['crash at 2s']);
  });
});

describe('replay', () => {
  const folder = temporaryFolder();
  const replay = (...args: string[]) => sim(['replay', ...args], { env: { INIT_CWD: folder } });

  test('says nothing about an earlier recording whose run is the same', async () => {
    writeFiles(folder, { 'same.recording': recordingText(SAME) });
    const { out, err, code } = await replay('same.recording', '--quiet');
    expect([code, err]).toEqual([0, '']);
    expect(out).toContain('The same run');
  });

  test('gives one notice about another run, and leaves the file until --rewrite', async () => {
    writeFiles(folder, { 'other.recording': recordingText(OTHER) });
    const before = await replay('other.recording', '--json', '--quiet');
    expect(before.err).toMatch(/^warning: other\.recording: Made with release 0\.13\.0\. Today's run differs.*\n$/);
    expect(JSON.parse(before.out)).toMatchObject({ same: false, recordedBy: '0.13.0' });
    expect(readFileSync(join(folder, 'other.recording'), 'utf8')).toBe(recordingText(OTHER));

    expect((await replay('other.recording', '--rewrite')).out).toContain('the run has changed');
    const after = await replay('other.recording', '--json', '--quiet');
    expect([after.code, after.err, JSON.parse(after.out).same]).toEqual([0, '', true]);
  });
});
