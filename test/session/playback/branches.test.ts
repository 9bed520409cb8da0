/** The player on the lines of a small run: exact moments, and changes by hand. */
import { describe, expect, it, test } from 'vitest';
import { Player } from '../../../session/playback/player.ts';
import { type Injection, TRUNK } from '../../../session/playback/timeline.ts';
import { loadText } from '../../support/load-text.ts';
import { BEATS, crashOf, GREETINGS, playerOf, QUIET } from '../open.ts';

const crash = (afterEvent: number, name: string, atUs?: number): Injection => ({
  afterEvent,
  action: crashOf(name),
  label: `crash ${name}`,
  entry: {},
  ...(atUs !== undefined && { atUs }),
});

/** After the jump that is under way: line, event, injections and time. */
function arrived(player: Player): string {
  player.finishSeek();
  const { timeline, position, simulation } = player;
  return `${timeline.name} ${position.event}+${position.injections} at ${simulation.nowUs / 1e6}`;
}

const inject = (player: Player, name: string) => player.inject(crashOf(name), `crash ${name}`, {});

describe('a jump', () => {
  it('says how much of it is done', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    const progress = (jump: () => void, events: number) => {
      jump();
      const before = player.progress;
      player.continueSeek(events);
      return [before, player.progress];
    };
    expect(player.progress).toBe(1);
    expect(progress(() => player.goToEvent(16), 2)).toEqual([0, 0.25]);
    expect(progress(() => player.goToEvent(10), 0)).toEqual([1, 1]);
    expect(progress(() => player.goToTime(8e6), 5)).toEqual([2.02 / 8, 0.5]);
    expect(progress(() => player.goToTime(0), 9)).toEqual([1, 1]);
  });

  it.each([
    [1_999_999, 'trunk 8+0 at 1.999999'],
    [2_000_000, 'trunk 8+0 at 1.08'],
    [1_000_000, 'trunk 8+0 at 1.08'],
  ])('to event 8 and then to %i us passes no other event', (us, expected) => {
    const player = playerOf(GREETINGS);
    player.goToPosition(TRUNK, { event: 8, injections: 0 }, us);
    expect(arrived(player)).toBe(expected);
  });

  it.each([
    [24, 10e6, 'trunk 24+0 at 10'],
    [24, 10e6 + 1, 'trunk 24+0 at 6.08'],
    [0, 0.5e6, 'trunk 3+0 at 0.5'],
  ])('to event %i and then to %i us stays within the run', (event, us, expected) => {
    const player = playerOf(GREETINGS);
    player.goToPosition(TRUNK, { event, injections: 0 }, us);
    expect(arrived(player)).toBe(expected);
  });

  it('goes to a whole microsecond', () => {
    const player = playerOf(GREETINGS);
    player.goToTime(1_500_000.9);
    expect(arrived(player)).toBe('trunk 8+0 at 1.5');
  });

  it('beyond the end has a log there, and one that is stopped logs again', () => {
    const player = playerOf(GREETINGS);
    player.goToEvent(9_000);
    player.continueSeek(1);
    expect(player.log.isMuted).toBe(true);
    player.cancelSeek();
    expect([player.log.isMuted, player.isSeeking]).toEqual([false, false]);
    player.goToEvent(9_000);
    expect([arrived(player), player.log.entries.at(-1)?.event]).toEqual(['trunk 24+0 at 10', 24]);
  });

  it.each([
    [100, false],
    [100_000, true],
  ])('to event %i mutes the log: %s', (event, isMuted) => {
    const player = playerOf(BEATS);
    player.goToEvent(event);
    player.continueSeek(1);
    expect(player.log.isMuted).toBe(isMuted);
  });

  it('needs a line of this run', () => {
    const other = { id: 7, name: 'other', parent: 0, injections: [] };
    expect(() => playerOf(QUIET).switchTo(other)).toThrow('the line other has no markers');
  });
});

describe('the line of a recording', () => {
  /** Two crashes follow event 8, the second one later. */
  function recorded() {
    const player = playerOf(GREETINGS);
    const injections = [crash(8, 'greeter-0', 1_080_000), crash(8, 'greeter-2', 1_500_000)];
    return { player, injections, line: player.addRecording('recording', injections) };
  }

  it('has a moment before, between and after its changes', () => {
    const { player, line: timeline, injections } = recorded();
    expect([arrived(player), player.frontierOf(timeline), timeline.id]).toEqual(['recording 3+0 at 0', 3, 1]);
    const visit = (count: number) => {
      player.goToPosition(timeline, { event: 8, injections: count }, 1_200_000);
      return arrived(player);
    };
    expect([0, 1, 2, 1, 0].map(visit)).toEqual([
      'recording 8+0 at 1.2',
      'recording 8+1 at 1.2',
      'recording 8+2 at 1.5',
      'recording 8+1 at 1.2',
      'recording 8+0 at 1.2',
    ]);
    expect([...player.betweenEvents]).toEqual([injections[1]]);
  });

  it('applies changes that waited when the run goes on', () => {
    const { player, line: timeline } = recorded();
    player.goToPosition(timeline, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    player.forward(1_600_000);
    expect(arrived(player)).toBe('recording 8+2 at 1.6');
  });

  it('is found again where the user left it', () => {
    const { player, line: timeline } = recorded();
    player.goToPosition(timeline, { event: 8, injections: 1 }, 1_200_000);
    player.finishSeek();
    player.goToPosition(TRUNK, { event: 13, injections: 0 }, 2_500_000);
    player.finishSeek();
    const visit = (other: typeof timeline) => {
      player.switchTo(other);
      return arrived(player);
    };
    expect([timeline, timeline, TRUNK].map(visit)).toEqual([
      'recording 8+1 at 1.2',
      'recording 8+1 at 1.2',
      'trunk 13+0 at 2.5',
    ]);
  });

  it('has its change at its time, although the trunk has passed that time', () => {
    const { player, line: timeline } = recorded();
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
    player.addRecording('recording', [crash(event, 'greeter-0')]);
    player.forward(3e6);
    expect([player.simulation.nowUs, player.simulation.fingerprint]).toEqual([3e6, first.simulation.fingerprint]);
    expect(player.log.markers.all()).toEqual(first.log.markers.all());
  });
});

describe('what was seen of a line', () => {
  it('has a time only where the run is, or at the end', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    expect(player.furthestPosition(TRUNK)).toEqual({ event: 8, injections: 0, us: 1.5e6 });
    player.goToEvent(5);
    player.finishSeek();
    expect([player.furthestPosition(TRUNK).us, player.hasRunToEnd(TRUNK)]).toEqual([0, false]);
    player.forward(Infinity);
    player.goToEvent(5);
    player.finishSeek();
    expect([player.furthestPosition(TRUNK), player.hasRunToEnd(TRUNK)]).toEqual([
      { event: 24, injections: 0, us: 10e6 },
      true,
    ]);
    player.goToFrontier(TRUNK);
    expect(arrived(player)).toBe('trunk 24+0 at 10');
    const unknown = { ...TRUNK, id: 9 };
    expect([player.frontierOf(unknown), player.furthestPosition(unknown)]).toEqual([
      0,
      { event: 0, injections: 0, us: 0 },
    ]);
  });

  it('is not the whole run if the session ends earlier, or the branch has become longer', () => {
    const short = new Player(loadText(GREETINGS).plan, 5e6);
    short.forward(Infinity);
    expect([short.isAtEnd, short.hasRunToEnd(TRUNK)]).toEqual([true, false]);
    const player = playerOf(GREETINGS, 7e6);
    inject(player, 'greeter-0');
    player.forward(Infinity);
    expect(player.hasRunToEnd(player.timeline)).toBe(true);
    inject(player, 'greeter-1');
    expect([arrived(player), player.hasRunToEnd(player.timeline)]).toEqual(['branch 1 24+2 at 6.08', false]);
  });
});

describe('a new branch', () => {
  it('leaves its parent where it branched off', () => {
    const player = playerOf(GREETINGS, 2.5e6);
    inject(player, 'greeter-0');
    player.goToPosition(TRUNK, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    inject(player, 'greeter-1');
    player.switchTo(TRUNK);
    expect(arrived(player)).toBe('trunk 8+0 at 1.08');
  });

  it('is after its change, also from a moment before a change of the parent', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    inject(player, 'greeter-0');
    player.forward(2.5e6);
    player.goToPosition(player.timeline, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    inject(player, 'greeter-1');
    player.goTo(player.currentTarget());
    expect(arrived(player)).toBe('branch 2 8+1 at 1.08');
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

it('a change that changes nothing leaves no marker, and the markers of the line go on', () => {
  const player = playerOf(GREETINGS, 3.5e6);
  expect(inject(player, 'greeter-2').isKept).toBe(false);
  player.forward(Infinity);
  player.goToEvent(5);
  expect(player.log.markers.chapters.map(({ event }) => event)).toEqual([14, 19]);
});

test('what was seen of another line has no time', () => {
  const player = playerOf(GREETINGS, 2.5e6);
  player.inject(crashOf('greeter-0'), 'crash', {});
  expect([player.furthestPosition(TRUNK), player.furthestPosition(player.timeline)]).toEqual([
    { event: 13, injections: 0, us: 0 },
    { event: 13, injections: 1, us: 2_080_000 },
  ]);
});
