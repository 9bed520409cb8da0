/** What each action of a user does to a session. `open.ts` lists the events of the run. */
import { describe, expect, it } from 'vitest';
import { type SessionAction, toRefusal } from '../../../player/session/action.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { loadText } from '../../support/load-text.ts';
import { isLong } from '../../support/long.ts';
import { diskWith } from '../../support/ui/memory-disk.ts';
import { BEATS, bookmark, crashOf, GREETINGS, glance, open, QUIET } from '../open.ts';

const PLAY = { kind: 'play' } as const;
const CRASH = { kind: 'whatIf', action: crashOf('greeter-1') } as const;
const marker = (direction: 1 | -1, which: 'all' | 'chapters' | 'faults' | 'wrong' = 'chapters') =>
  ({ kind: 'goToMarker', direction, which }) as const;
const greet = (peer: string): SessionAction => ({
  kind: 'operate',
  peer,
  operation: 'greet',
  arguments: { target: 0 },
});

it.runIf(isLong)('a wrong result is still found and explained after 4,500 further operations', () => {
  const failing = 'script: [{ at: 1s, crash: greeter-2 }, { at: 1s, greet: { node: greeter-0, target: 2 } }]';
  const busy = 'workload: { greet: { rate: 900/s, from: 2s, until: 7s, by: greeter-0, target: 1 } }';
  const { session, clock, act, state } = open(`${QUIET}${failing}\n${busy}\n`);
  for (const action of [{ kind: 'goTo', timeUs: 10e6 }, { kind: 'goToEvent', event: 0 }, marker(1, 'wrong')] as const) {
    act(action);
    clock.passUntil(() => !session.driver.isBusy);
  }
  expect(Math.floor(state().view.nowUs / 1e6)).toBe(1);
  act({ kind: 'goTo', timeUs: 10e6 }, { kind: 'why' });
  expect(Math.floor(state().view.nowUs / 1e6)).toBe(1);
});

describe('a run that plays', () => {
  const AT_ONCE: readonly SessionAction[] = [
    { kind: 'pause' },
    { kind: 'step', events: 1 },
    { kind: 'goTo', timeUs: 0 },
    { kind: 'goToEvent', event: 5 },
    marker(-1),
    { kind: 'hold', answer: 0 },
    { kind: 'playStep', direction: -1 },
    { kind: 'why' },
    { kind: 'switchTo', timeline: 0 },
    { kind: 'compare', timeline: 0 },
  ];
  const GOING_ON: readonly SessionAction[] = [
    { kind: 'setSpeed', speed: { kind: 'time', factor: 2 } },
    { kind: 'halt' },
    { kind: 'select', peer: 1 },
    { kind: 'follow' },
    { kind: 'hold', answer: null },
    { kind: 'dismiss' },
    { kind: 'without' },
    { kind: 'whatIf', action: crashOf('greeter-0') },
    greet('greeter-0'),
    { kind: 'switchTo', timeline: 1 },
    { kind: 'compare', timeline: 9 },
    bookmark('Here'),
    { kind: 'lesson', step: { kind: 'next' } },
  ];

  it.each([...AT_ONCE.map((each) => [each, false] as const), ...GOING_ON.map((each) => [each, true] as const)])(
    'after %j plays: %s',
    (action, playing) => {
      const { session, state, act, goTo } = open(GREETINGS);
      goTo(2.5);
      act(CRASH, PLAY);
      expect(session.act(action)).toBeNull();
      expect(state().pace.playing).toBe(playing);
    },
  );
});

describe('a running seek to the next event marker', () => {
  it.each<[SessionAction, boolean]>([
    [{ kind: 'halt' }, false],
    [{ kind: 'step', events: 1 }, false],
    [{ kind: 'goTo', timeUs: 0 }, false],
    [{ kind: 'goToEvent', event: 5 }, false],
    [{ kind: 'hold', answer: 0 }, false],
    [{ kind: 'playStep', direction: 1 }, false],
    [{ kind: 'why' }, false],
    [{ kind: 'whatIf', action: crashOf('greeter-0') }, false],
    [{ kind: 'switchTo', timeline: 0 }, false],
    [{ kind: 'compare', timeline: 0 }, false],
    [marker(-1, 'faults'), false],
    [{ kind: 'select', peer: 0 }, true],
  ])('continues after the action %j: %s', (action, searching) => {
    const { session, state, act, goTo } = open(GREETINGS);
    goTo(2.5);
    act(CRASH);
    session.act(marker(1));
    session.act(action);
    expect(state().searching).toBe(searching);
  });

  it('is cancelled by a step key even if the run has no request, and by a jump to a bookmark', () => {
    for (const action of [{ kind: 'playStep', direction: 1 } as const, marker(-1)]) {
      const { session, state, act, goTo } = open(QUIET);
      act(bookmark('Start'));
      goTo(1);
      session.act(marker(1));
      session.act(action);
      expect(state().searching).toBe(false);
    }
  });
});

describe('bookmarks', () => {
  function marked() {
    const opened = open(GREETINGS);
    for (const seconds of [1.7, 1.3, 1.5, 2.5]) {
      opened.goTo(seconds);
      opened.act(bookmark(`at ${seconds}`));
    }
    return opened;
  }

  it('between the same two events are visited in the order of their times', () => {
    const { act, goTo } = marked();
    goTo(1.2);
    const notices = ([1, 1, 1, 1, 1, -1, -1] as const).map((direction) => glance(act(marker(direction))));
    expect(notices).toEqual([
      'trunk 8 at 1.3 | #0 | info: at 1.3',
      'trunk 8 at 1.5 | #0 | info: at 1.5',
      'trunk 8 at 1.7 | #0 | info: at 1.7',
      'trunk 13 at 2.5 | #1 | info: at 2.5',
      'trunk 14 at 3 | #1 | info: crash greeter-2',
      'trunk 13 at 2.5 | #1 | info: at 2.5',
      'trunk 8 at 1.7 | #0 | info: at 1.7',
    ]);
    expect(glance(act(marker(-1, 'all')))).toBe('trunk 8 at 1.5 | #0 | info: at 1.5');
  });

  it('are skipped by a search for faults', () => {
    const { act, goTo } = marked();
    goTo(1.2);
    expect(glance(act(marker(1, 'faults')))).toBe('trunk 14 at 3 | #1 | info: crash greeter-2');
  });

  it('are looked for from where a jump will end', () => {
    const { session, act, goTo } = marked();
    goTo(1.2);
    session.act({ kind: 'goToEvent', event: 12 });
    expect(glance(act(marker(1)))).toBe('trunk 13 at 2.5 | #1 | info: at 2.5');
  });

  it('keep the selected process and the panel, and stand among the chapters', () => {
    const { act, goTo } = open(GREETINGS);
    goTo(3.5);
    act(bookmark(''));
    goTo(1.5);
    const { view } = act({ kind: 'select', peer: 1 }, bookmark('Early', 'log'));
    const text = { title: 'Early', note: 'A note.', ask: null, look: 'greeter-1', panel: 'log' };
    expect(view.bookmarks).toMatchObject([
      { kind: 'bookmark', event: 8, injections: 0, timeUs: 1_500_000, label: 'Early', text },
      { label: 'bookmark', text: { title: 'bookmark', look: null } },
    ]);
    expect(view.chapters.map((each) => 'label' in each && each.label)).toEqual([
      'Early',
      'crash greeter-2',
      'bookmark',
    ]);
  });
});

describe('saving', () => {
  const SAVE = { kind: 'save', path: 'a.yaml', mayReplace: false } as const;

  it('needs a place for files, and so does recording', () => {
    const { session } = open(QUIET);
    expect(session.act(SAVE)).toEqual({ why: 'saving is not possible here' });
    expect(session.act({ ...SAVE, kind: 'record' })).toEqual({ why: 'recording is not possible here' });
  });

  it('says why a file cannot be written', () => {
    const save = () => {
      throw new Error('the disk is full');
    };
    const { session, state } = open(QUIET, { save });
    expect(session.act(SAVE)).toEqual({ why: 'the disk is full' });
    expect(state().notice).toBeNull();
    expect(toRefusal('a plain text')).toEqual({ why: 'a plain text' });
  });
});

describe('a UI', () => {
  it('gets a frame for each action until it unsubscribes', () => {
    const { session, act } = open(QUIET);
    let frames = 0;
    const unsubscribe = session.subscribe(() => frames++);
    act({ kind: 'select', peer: 0 }, { kind: 'dismiss' });
    unsubscribe();
    act({ kind: 'select', peer: 1 });
    expect(frames).toBe(2);
  });

  it('gets the same view model until the run or the view changes', () => {
    const { act, goTo } = open(GREETINGS);
    const { view } = goTo(1.5);
    expect(act({ kind: 'setSpeed', speed: { kind: 'max' } }).view).toBe(view);
  });

  it('is told of a jump forward, but not of one while the run is set to play back', () => {
    const { session, state, act } = open(GREETINGS);
    session.act({ kind: 'goTo', timeUs: 5e6 });
    expect(state().seekProgress).toBe(0);
    act({ kind: 'play', direction: -1 });
    session.act({ kind: 'goTo', timeUs: 9e6 });
    expect(state().seekProgress).toBeNull();
  });

  it('has a log again after a long jump was stopped', () => {
    const { session, state } = open(BEATS);
    session.act({ kind: 'goToEvent', event: 6_000 });
    session.player.continueSeek(100);
    session.act({ kind: 'halt' });
    expect(state().view.entries.at(-1)?.event).toBe(103);
  });

  it('is told when a search has found an answer, and follows that one', () => {
    const { act, goTo } = open(GREETINGS);
    goTo(7);
    expect(glance(act(marker(-1, 'wrong')))).toBe('trunk 17 at 4.04 | #2 | bad: greeter-0: greet 2 → wrong (in vain)');
  });

  it('follows the first of two answers that one event has', () => {
    const text = `${QUIET}faults: [ { at: 1.03s, crash: greeter-0 } ]
script: [ { at: 1s, greet: { node: greeter-0, target: 1 } }, { at: 1s, greet: { node: greeter-0, target: 2 } } ]`;
    const { act, goTo } = open(text);
    goTo(1.025);
    expect(act(marker(1, 'all')).view.followed?.id).toBe(0);
  });

  it.each<SessionAction>([{ kind: 'goTo', timeUs: 3e6 }, marker(1, 'faults')])(
    'does not keep a request that it saw on the way: %j',
    (action) => {
      const { session, state, wait } = open(GREETINGS);
      session.act(action);
      session.player.forward(1.5e6);
      expect(state().view.followed?.id).toBe(0);
      expect(wait(100).view.followed?.id).toBe(1);
    },
  );

  it('is told of a change that changes nothing, also without a reason', () => {
    const { notice } = open(QUIET).act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 0 } });
    expect(notice).toEqual({ text: 'Nothing changed: join 0.', tone: 'warn' });
  });

  it('is told once where the code of a system has thrown', () => {
    const { plan } = loadText(GREETINGS);
    const { greeter } = plan.system.roles;
    const handle = () => {
      throw new Error('it broke');
    };
    const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle } } };
    const { act, goTo } = open(GREETINGS, { plan: { ...plan, system: { ...plan.system, roles } } });
    const { alert, notice } = goTo(2);
    expect(alert).toHaveProperty('lines.0', expect.stringContaining('it broke'));
    expect(alert).toHaveProperty('lines.1', expect.stringMatching(/^ {4}at \S/));
    expect(act({ kind: 'dismiss' })).toMatchObject({ alert: null, notice: null });
    expect(goTo(0).notice).toBeNull();
    expect(goTo(2)).toMatchObject({ alert: null, notice });
  });

  it('stays where it is for a timeline that does not exist', () => {
    expect(glance(open(QUIET).act({ kind: 'switchTo', timeline: 4 }))).toBe(
      'trunk 3 at 0 | info: You are already on the trunk.',
    );
  });
});

describe('a visit of an author', () => {
  it('is there at once, paused, and draws a frame', () => {
    const { session, state, act, goTo, wait } = open(GREETINGS);
    goTo(7);
    act({ kind: 'hold', answer: 3 });
    let frames = 0;
    session.subscribe(() => frames++);
    session.jumpTo(TRUNK, { event: 8, injections: 0 }, 1_500_000);
    expect(glance(state())).toBe('trunk 8 at 1.5 | #0');
    expect(state().seekProgress).toBeNull();
    wait(100);
    expect(frames).toBe(1);
    session.act(marker(1));
    session.act(PLAY);
    session.jumpTo(TRUNK, { event: 13, injections: 0 }, 0);
    expect(glance(wait(100))).toBe('trunk 13 at 2.08 | #1');
  });
});

describe('the end of a session', () => {
  it('returns to the furthest event of the branch on the screen, and draws no more', () => {
    const { session, clock, act, goTo } = open(GREETINGS);
    goTo(4.5);
    goTo(2.5);
    act(CRASH, PLAY);
    const { simulation, reported, ...rest } = session.finish('stopped');
    expect([reported.name, simulation.events, simulation.injections.length]).toEqual(['branch 1', 13, 1]);
    expect(clock.isIdle).toBe(true);
    expect(rest).toEqual({
      unreported: [],
      omitted: [],
      recorded: null,
      recordingError: null,
      replay: null,
      lesson: null,
    });
  });

  it('has the recording and its timeline, or why there is none', () => {
    const results = [null, 'the disk is full'].map((refusal) => {
      const recordings = diskWith({ scenario: loadText(GREETINGS).scenario, record: 'a.recording' });
      const { session, act, goTo } = open(GREETINGS, { recordings });
      goTo(2.5);
      act(CRASH);
      recordings.refuse(refusal);
      return session.finish('stopped');
    });
    expect(results).toMatchObject([
      {
        recorded: { path: 'a.recording', timeline: 'branch 1', recording: { ended: { event: 13 } } },
        recordingError: null,
      },
      { recorded: null, recordingError: new Error('a.recording: the disk is full') },
    ]);
  });
});
