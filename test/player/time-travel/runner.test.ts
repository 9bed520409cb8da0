/** The timelines of a small run: its end, branches, and the timeline of a recording. */

import { describe, expect, it, test } from 'vitest';
import { Player } from '../../../player/time-travel/player.ts';
import { StartupError } from '../../../player/time-travel/runner.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { quietPlan } from '../../support/ui/plans.ts';
import { arrive, BEATS, crashAfter, crashOf, GREETINGS, playerOf, QUIET } from '../open.ts';

const inject = (player: Player, name: string) => player.inject(crashOf(name), `crash ${name}`, {});

test('a system that violates the contract at its start cannot be played', () => {
  const { plan } = loadText(QUIET);
  const broken = { ...plan, config: { ...(plan.config as object), beatUs: -1 } };
  expect(() => new Player(broken)).toThrow(StartupError);
});

test('a run is at its end only after the last event of that instant', () => {
  const player = new Player(loadText(BEATS).plan, 1e6);
  const ends = [1, 1, 1].map((events) => player.forward(Infinity, events) === 1 && player.isAtEnd);
  expect(ends).toEqual([false, false, true]);
});

test('a run that is played in pieces is the run itself', () => {
  const { plan } = loadText(GREETINGS);
  const player = new Player(plan);
  player.bound = { timeline: 0, us: 2e6 };
  expect(player.forward(Infinity, 2)).toBe(2);
  expect(player.forward(Infinity)).toBe(4);
  expect(player.simulation.nowUs).toBe(2e6);
  player.bound = { timeline: 1, us: 2e6 };
  expect(player.forward(Infinity)).toBe(14);
  const alone = new Simulation(plan);
  alone.run();
  expect(player.simulation.fingerprint).toBe(alone.fingerprint);
});

describe('the timeline of a recording', () => {
  /** Two crashes follow event 8, the second one later. */
  function recorded() {
    const player = playerOf(GREETINGS);
    const injections = [crashAfter(8, 'greeter-0', 1_080_000), crashAfter(8, 'greeter-2', 1_500_000)];
    return { player, injections, timeline: player.addRecording('recording', injections) };
  }

  it('has a moment before, between and after its changes', () => {
    const { player, timeline } = recorded();
    expect(arrive(player)).toBe('recording 3+0 at 0');
    expect(player.frontierOf(timeline)).toBe(3);
    expect(timeline.id).toBe(1);
    const visit = (count: number) => {
      player.goToPosition(timeline, { event: 8, injections: count }, 1_200_000);
      return arrive(player);
    };
    expect([0, 1, 2, 1, 0].map(visit)).toEqual([
      'recording 8+0 at 1.2',
      'recording 8+1 at 1.2',
      'recording 8+2 at 1.5',
      'recording 8+1 at 1.2',
      'recording 8+0 at 1.2',
    ]);
  });

  it('reaches a change between two events only at its time, from either side', () => {
    const { player } = recorded();
    const visit = (us: number) => {
      player.goToTime(us);
      return arrive(player);
    };
    expect([1.3e6, 1.5e6, 1.4e6].map(visit)).toEqual([
      'recording 8+1 at 1.3',
      'recording 8+2 at 1.5',
      'recording 8+1 at 1.4',
    ]);
  });

  it('applies changes that waited when the run goes on', () => {
    const { player, timeline } = recorded();
    player.goToPosition(timeline, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    player.forward(1_600_000);
    expect(arrive(player)).toBe('recording 8+2 at 1.6');
  });

  it('is found again where the user left it', () => {
    const { player, timeline } = recorded();
    player.goToPosition(timeline, { event: 8, injections: 1 }, 1_200_000);
    player.finishSeek();
    player.goToPosition(TRUNK, { event: 13, injections: 0 }, 2_500_000);
    player.finishSeek();
    const visit = (other: typeof timeline) => {
      player.switchTo(other);
      return arrive(player);
    };
    expect([timeline, timeline, TRUNK].map(visit)).toEqual([
      'recording 8+1 at 1.2',
      'recording 8+1 at 1.2',
      'trunk 13+0 at 2.5',
    ]);
  });

  it('has its change at its time, although the trunk has passed that time', () => {
    const { player, timeline } = recorded();
    const straight = recorded().player;
    straight.forward(3e6);
    player.goTo({ timeline: TRUNK, event: null, timeUs: 1_900_000 });
    player.finishSeek();
    player.goTo({ timeline, event: null, timeUs: 3e6 });
    player.finishSeek();
    expect(player.simulation.injections).toEqual(straight.simulation.injections);
    expect(player.simulation.fingerprint).toBe(straight.simulation.fingerprint);
  });

  it('never becomes longer', () => {
    const { player } = recorded();
    player.forward(2.5e6);
    inject(player, 'greeter-1');
    expect(player.timelines.map(({ name, parent }) => `${name} of ${parent}`)).toEqual([
      'trunk of null',
      'recording of 0',
      'branch 2 of 1',
    ]);
  });

  it('has a change right after a crowd has joined', () => {
    const text = `${BEATS}faults: [ { at: 2.5s, join: { count: 40 } } ]`;
    const first = playerOf(text, 2.5e6);
    const { event } = first.position;
    inject(first, 'greeter-0');
    first.forward(3e6);
    const player = playerOf(text);
    player.addRecording('recording', [crashAfter(event, 'greeter-0')]);
    player.forward(3e6);
    expect(player.simulation.nowUs).toBe(3e6);
    expect(player.simulation.fingerprint).toEqual(first.simulation.fingerprint);
    expect(player.log.markers.all()).toEqual(first.log.markers.all());
  });
});

describe('what was seen of a timeline', () => {
  it('has a time only where the run is, or at the end', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    expect(player.furthestPosition(TRUNK)).toEqual({ event: 8, injections: 0, us: 1.5e6 });
    player.goToEvent(5);
    player.finishSeek();
    expect(player.furthestPosition(TRUNK).us).toBe(0);
    expect(player.hasRunToEnd(TRUNK)).toBe(false);
    player.forward(Infinity);
    player.goToEvent(5);
    player.finishSeek();
    expect(player.furthestPosition(TRUNK)).toEqual({ event: 24, injections: 0, us: 10e6 });
    expect(player.hasRunToEnd(TRUNK)).toBe(true);
    player.goToFrontier(TRUNK);
    expect(arrive(player)).toBe('trunk 24+0 at 10');
    const unknown = { ...TRUNK, id: 9 };
    expect(player.frontierOf(unknown)).toBe(0);
    expect(player.furthestPosition(unknown)).toEqual({ event: 0, injections: 0, us: 0 });
  });

  it('is not the whole run if the session ends earlier, or the branch has become longer', () => {
    const short = new Player(loadText(GREETINGS).plan, 5e6);
    short.forward(Infinity);
    expect(short.isAtEnd).toBe(true);
    expect(short.hasRunToEnd(TRUNK)).toBe(false);
    const player = playerOf(GREETINGS, 7e6);
    inject(player, 'greeter-0');
    player.forward(Infinity);
    expect(player.hasRunToEnd(player.timeline)).toBe(true);
    player.inject(crashOf('greeter-1'), 'crash', {}, 12e6);
    expect(arrive(player)).toBe('branch 1 24+2 at 10');
    expect(player.hasRunToEnd(player.timeline)).toBe(false);
  });
});

describe('a new branch', () => {
  it('becomes longer by a change at its end, and gets a branch by one before', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    const labels = () => player.timelines.map(({ injections }) => injections.map(({ label }) => label).join(', '));
    inject(player, 'greeter-0');
    player.forward(2.5e6);
    inject(player, 'greeter-1');
    expect(labels()).toEqual(['', 'crash greeter-0, crash greeter-1']);
    player.goToEvent(10);
    player.finishSeek();
    inject(player, 'greeter-2');
    expect(labels()).toEqual(['', 'crash greeter-0, crash greeter-1', 'crash greeter-0, crash greeter-2']);
    expect(player.timeline).toBe(player.timelines[2]);
  });

  it('is the run of a scenario that has its changes after the same events', () => {
    const plan = quietPlan();
    const player = new Player(plan);
    player.forward(1_234_567);
    player.inject({ kind: 'join', arguments: {}, count: 3 }, 'join 3', {});
    player.forward(Infinity, 40);
    inject(player, 'n6');
    player.forward(Infinity);
    const actions = player.timeline.injections.map((each) => ({ ...each, place: null }));
    const headless = new Simulation({ ...plan, actions });
    headless.run();
    expect(player.simulation.fingerprint).toBe(headless.fingerprint);
  });

  it('leaves its parent where it branched off', () => {
    const player = playerOf(GREETINGS, 2.5e6);
    inject(player, 'greeter-0');
    player.goToPosition(TRUNK, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    inject(player, 'greeter-1');
    player.switchTo(TRUNK);
    expect(arrive(player)).toBe('trunk 8+0 at 1.08');
  });

  it('is after its change, also from a moment before a change of the parent', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    inject(player, 'greeter-0');
    player.forward(2.5e6);
    player.goToPosition(player.timeline, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    inject(player, 'greeter-1');
    player.goTo(player.currentTarget());
    expect(arrive(player)).toBe('branch 2 8+1 at 1.08');
  });

  it('has the chapters of its parent in order', () => {
    const player = playerOf(GREETINGS, 7e6);
    inject(player, 'greeter-0');
    expect(player.log.markers.chapters.map(({ event }) => event)).toEqual([14, 19, 24]);
  });
});

it('a missed deadline stays known when the run goes back', () => {
  const player = playerOf(`${GREETINGS}expect: [ all are up: eventually within 500ms of 3s ]`, 3.2e6);
  const wrong = (seconds: number) => {
    player.goToTime(seconds * 1e6);
    player.finishSeek();
    return player.log.markers.chapters.flatMap((marker) => ('meaning' in marker ? marker.meaning : []));
  };
  expect([3.3, 3.6, 3.3].map(wrong)).toEqual([['allowed'], ['wrong'], ['wrong']]);
});

it('a change without an effect is undone: it leaves no branch and no marker', () => {
  const player = playerOf(GREETINGS, 3.5e6);
  const { fingerprint } = player.simulation;
  expect(inject(player, 'greeter-2')).toMatchObject({ isKept: false, tally: { why: 'greeter-2 was not running' } });
  expect(player.simulation.fingerprint).toBe(fingerprint);
  expect(player.timelines).toHaveLength(1);
  player.forward(Infinity);
  player.goToEvent(5);
  expect(player.log.markers.chapters.map(({ event }) => event)).toEqual([14, 19]);
});

test('what was seen of another timeline has no time', () => {
  const player = playerOf(GREETINGS, 2.5e6);
  player.inject(crashOf('greeter-0'), 'crash', {});
  expect([player.furthestPosition(TRUNK), player.furthestPosition(player.timeline)]).toEqual([
    { event: 13, injections: 0, us: 0 },
    { event: 13, injections: 1, us: 2_500_000 },
  ]);
});
