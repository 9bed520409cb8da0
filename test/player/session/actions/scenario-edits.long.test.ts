/** Branches with another scenario, in random scenarios of all five systems. */
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { SessionAction } from '../../../../player/session/action.ts';
import { indices } from '../../../../sim/base/collections.ts';
import { listBranches } from '../../../../sim/recording/lecture.ts';
import { playEvents } from '../../../../sim/recording/rerecord.ts';
import { createDraw, type Draw, drawCase, type LawCase } from '../../../support/laws/scenarios.ts';
import { runText } from '../../../support/load-text.ts';
import { CASE_FACTOR, runs } from '../../../support/long.ts';
import { diskWith } from '../../../support/ui/memory-disk.ts';
import { bookmark, crashOf, loaded, open } from '../../open.ts';
import { loadPlan, replaying } from '../../recorded.ts';

type Opened = ReturnType<typeof open>;

/** Five seeds in a row are the five systems. */
const listCases = (count: number) =>
  indices(runs(count) * CASE_FACTOR)
    .map((seed) => drawCase(seed))
    .map((drawn) => ({ ...drawn, text: stringify({ ...drawn.scenario, duration: '60s' }) }));

function perform({ session, clock }: Opened, action: SessionAction) {
  const refusal = session.act(action);
  clock.passUntil(() => !session.driver.isBusy);
  return refusal;
}

function drawSetting(r: Draw, { system }: LawCase): SessionAction {
  const settings = Object.entries(system.others).map(([key, value]) => `${key}=${value}`);
  return { kind: 'withSettings', settings: r.pick([...settings, 'variant=described', 'nodes=10 loss=2%']) };
}

function drawRemoval(r: Draw, { state }: Opened): SessionAction {
  const faults = state().view.listPastFaults();
  return { kind: 'withoutFault', fault: faults.length === 0 ? '' : r.pick(faults).text };
}

const drawCrash = (r: Draw, { state }: Opened): SessionAction => ({
  kind: 'whatIf',
  action: crashOf(r.pick(state().view.peers).name),
});

it.each(listCases(15))(
  'a branch of $scenario.system, seed $seed, is the run of its saved file',
  ({ text, ...drawn }) => {
    const r = createDraw(drawn.seed);
    let saved = '';
    const save = (_: string, content: string) => {
      saved = content;
      return true;
    };
    const opened = open(text, { save });
    const { player } = opened.session;
    perform(opened, { kind: 'goTo', timeUs: r.int(15, 45) * 1e6 });
    perform(opened, drawCrash(r, opened));
    perform(opened, { kind: 'goTo', timeUs: r.int(46, 50) * 1e6 });
    const questions = [() => drawRemoval(r, opened), () => drawSetting(r, drawn)];
    for (const ask of r.chance(0.5) ? questions : questions.toReversed()) {
      const { nowUs } = player.simulation;
      if (perform(opened, ask()) !== null) continue;
      expect(player.simulation.nowUs).toBe(nowUs);
      perform(opened, { kind: 'save', path: 'a.yaml', mayReplace: true });
      perform(opened, { kind: 'goTo', timeUs: player.limitUs });
      expect(player.simulation.fingerprint).toBe(runText(saved).fingerprint);
      // The file has nothing in the place of a fault that is left out.
      const { faults, churn, script = [] } = parse(saved);
      const removals = player.timeline.edited.changes.filter(({ without }) => without !== undefined).length;
      const before = drawn.scenario.faults.length + drawn.scenario.churn.length;
      expect(faults.length + churn.length + script.length).toBeLessThanOrEqual(before + 1 - removals);
      perform(opened, { kind: 'goTo', timeUs: nowUs });
    }
    expect(player.timeline.edited).toBeDefined();
  },
);

it.each(listCases(15))('a random session of $scenario.system, seed $seed, replays the same', ({ text, ...drawn }) => {
  const r = createDraw(`session ${drawn.seed}`);
  const disk = diskWith({ scenario: loaded(text).scenario, record: 'a' });
  const opened = open(text, { recordings: disk });
  const { player } = opened.session;
  const draws: readonly (() => SessionAction)[] = [
    () => ({ kind: 'goTo', timeUs: r.int(20, 40) * 1e6 }),
    () => ({ kind: 'step', events: r.int(-3, 3) }),
    () => ({ kind: 'switchTo', timeline: r.pick(player.timelines).id }),
    () => bookmark(`at ${player.simulation.events}`),
    () => drawCrash(r, opened),
    () => drawRemoval(r, opened),
    () => drawSetting(r, drawn),
  ];
  for (const draw of [draws[0], ...indices(9).map(() => r.pick(draws)), draws[6], r.pick(draws)])
    perform(opened, draw());
  /** The changes and the fingerprint at 45s of each edited timeline. */
  const listRuns = ({ session: { player } }: Opened) =>
    player.timelines
      .filter(({ id, edited }) => id === 0 || edited !== undefined)
      .map((timeline) => {
        player.goTo({ timeline, event: null, timeUs: 45e6 });
        player.finishSeek();
        return [timeline.edited?.changes, player.simulation.fingerprint];
      });
  const { timeline } = player;
  const shown = listRuns(opened);
  perform(opened, { kind: 'switchTo', timeline: timeline.id });
  expect(opened.session.finish('stopped').recordingError).toBeNull();

  const recording = disk.read('a');
  for (const part of listBranches(recording, loadPlan(recording)))
    expect(playEvents(part.recording, part.plan, part.recording.ended.observed).divergence).toBeNull();
  expect(listRuns(replaying(recording))).toEqual(shown);
  expect(shown.length).toBeGreaterThan(1);
});
