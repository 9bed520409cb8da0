/** A recorded session replays as the lecture that the teacher gave. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HOPS, initialSpeed, REAL_TIME, type Speed } from '../../../player/pacing/speed.ts';
import type { SessionAction } from '../../../player/session/action.ts';
import type { SessionOptions } from '../../../player/session/session.ts';
import type { SessionState } from '../../../player/session/state.ts';
import type { Injection } from '../../../player/timeline/timeline.ts';
import { parseOperation } from '../../../player/view-model/operation-arguments.ts';
import { listBranches } from '../../../sim/recording/lecture.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { runs } from '../../support/long.ts';
import { diskWith, playing } from '../../support/ui/memory-disk.ts';
import { BEATS, bookmark, crashOf, GREETINGS, loaded, open } from '../open.ts';
import { loadPlan } from '../recorded.ts';

const FILE = 'a.recording';
const NEXT = { kind: 'playStep', direction: 1 } as const;
const BACK = { kind: 'playStep', direction: -1 } as const;
const PLAY = { kind: 'play' } as const;
const FAST: Speed = { kind: 'time', factor: 100 };
const REWIND = { kind: 'play', direction: -1, speed: FAST } as const;
const TO_TRUNK = { kind: 'switchTo', timeline: 0 } as const;
const goTo = (seconds: number) => ({ kind: 'goTo', timeUs: seconds * 1e6 }) as const;
const crash = (name: string) => ({ kind: 'whatIf', action: crashOf(name) }) as const;
const switchTo = (timeline: number) => ({ kind: 'switchTo', timeline }) as const;
const deleteBranch = (timeline: number) => ({ kind: 'deleteBranch', timeline }) as const;
const remark = (title: string, note: string, ask: string | null = null) =>
  ({ kind: 'bookmark', title, note, ask, panel: null }) as const;

function openPatiently(text: string, changes: Partial<SessionOptions>) {
  const opened = open(text, changes);
  const { session, wait } = opened;
  /** Does each action, and waits until the run stands still. */
  const act = (...actions: readonly SessionAction[]) => {
    for (const action of actions) {
      session.act(action);
      do wait(500);
      while (session.driver.isBusy);
    }
    return opened.state();
  };
  return { ...opened, act };
}

function teach(text: string, changes: Partial<SessionOptions> = {}) {
  const disk = diskWith({ scenario: loaded(text).scenario, record: FILE });
  const opened = openPatiently(text, { recordings: disk, ...changes });
  if (changes.atUs) opened.goTo(changes.atUs / 1e6);
  const quit = () => {
    expect(opened.session.finish('stopped').recordingError).toBeNull();
    return disk.read(FILE);
  };
  return { ...opened, disk, quit };
}

function record(actions: readonly SessionAction[], changes: Partial<SessionOptions> = {}, text = GREETINGS): Recording {
  const { act, quit } = teach(text, changes);
  act(...actions);
  return quit();
}

function replay(recording: Recording, speed: Speed = REAL_TIME, changes: Partial<SessionOptions> = {}) {
  const { text } = recording.scenario;
  return openPatiently(text, {
    plan: loadPlan(recording),
    recordings: playing(recording, loaded(text).scenario),
    speed,
    ...changes,
  });
}

/** The state now, and at each pause up to the end of the lecture. */
function walk({ act, state }: ReturnType<typeof replay>, key: SessionAction) {
  const pauses = [state()];
  while (state().lecture?.boundary !== 'end of lecture' && pauses.length < 400) pauses.push(act(key));
  expect(state()).toMatchObject({ differs: false, lecture: { boundary: 'end of lecture' } });
  return pauses;
}

/** The same backwards, until the run is at the given opening. */
function walkBack({ act, state }: ReturnType<typeof replay>, key: SessionAction, opening: SessionState) {
  const locate = (each: SessionState) => `${summarize(each)} #${each.view.events}`;
  const pauses = [state()];
  while (locate(state()) !== locate(opening) && pauses.length < 400) pauses.push(act(key));
  expect(locate(state())).toBe(locate(opening));
  return pauses;
}

const listPauses = (recording: Recording, key: SessionAction, speed = FAST) => walk(replay(recording, speed), key);

const listNotes = (pauses: readonly SessionState[]) =>
  pauses.flatMap(({ lecture }) => lecture?.bookmarks.map(({ note }) => note) ?? []);

/** Part, time, bookmarks and boundary. */
const summarize = ({ lecture, view }: SessionState) =>
  [
    lecture?.part,
    `${view.nowUs / 1e6}s`,
    ...(lecture?.bookmarks.map(({ title }) => title) ?? []),
    lecture?.boundary ?? [],
  ]
    .flat()
    .join(' ');

const TWO_PARTS = [
  ...[goTo(1.5), bookmark('Predict'), crash('greeter-1'), goTo(2.5), bookmark('Refused'), goTo(3.5)],
  ...[TO_TRUNK, bookmark('Again'), crash('greeter-0'), goTo(4.5)],
];

describe('the replay of a lecture', () => {
  it.each([REAL_TIME, HOPS, { kind: 'max' } as const])('pauses at each bookmark once, at the speed $kind', (speed) => {
    expect(listPauses(record(TWO_PARTS), PLAY, speed).map(summarize)).toEqual([
      '1 0s start of lecture',
      '1 1.5s Predict',
      '1 2.5s Refused',
      '1 3.5s end of part',
      '2 1.5s Again start of part',
      '2 4.5s end of lecture',
    ]);
  });

  it('keeps the order of the branches, whichever is on the screen at the end', () => {
    const last = [TO_TRUNK, { kind: 'switchTo', timeline: 1 }] as const;
    const [expected, ...others] = [[], ...last.map((action) => [action])].map((end) =>
      listPauses(record([...TWO_PARTS, ...end]), PLAY).map(summarize),
    );
    expect(others).toEqual([expected, expected]);
  });

  it('shows the trunk where the teacher did', () => {
    const actions = [
      goTo(1.5),
      crash('greeter-1'),
      TO_TRUNK,
      goTo(5),
      bookmark('Unharmed'),
      goTo(2),
      crash('greeter-0'),
    ];
    const parts = listPauses(record(actions), PLAY).map(({ view }) => view.timeline.injections[0]?.label ?? 'trunk');
    expect([...new Set(parts)]).toEqual(['crash greeter-1', 'trunk', 'crash greeter-0']);
  });

  it.each([
    ['before an injection of that instant', [crash('greeter-1'), goTo(5)], 4.5],
    ['although the first injection is later', [goTo(5), crash('greeter-1'), goTo(6)], 4.5],
    ['although nothing was injected', [goTo(6)], 4.5],
    ['or at an earlier injection', [goTo(2.5), crash('greeter-1'), goTo(6)], 2.5],
  ])('opens where the teacher began, %s', (_, actions, seconds) => {
    const { state, session } = replay(record(actions, { atUs: 4.5e6 }));
    expect(summarize(state())).toBe(`1 ${seconds}s start of lecture`);
    expect(session.player.position.injections).toBe(0);
  });

  it('has the speed with which the teacher began', () => {
    expect(initialSpeed(loaded(GREETINGS).scenario, record(TWO_PARTS, { speed: HOPS }))).toEqual(HOPS);
  });

  it('goes back from the start of a part to the end of the previous one', () => {
    const { act } = replay(record(TWO_PARTS));
    expect(summarize(act(PLAY, PLAY, PLAY, PLAY, BACK))).toBe('1 3.5s end of part');
  });

  it('has the same pauses backwards', () => {
    const lecture = replay(record(TWO_PARTS, { atUs: 0.5e6 }));
    const pauses = walk(lecture, PLAY);
    expect(walkBack(lecture, REWIND, pauses[0]).map(summarize).reverse()).toEqual(pauses.map(summarize));
  });

  it('shows its bookmarks after a step there and back', () => {
    const { act } = replay(record(TWO_PARTS), REAL_TIME);
    expect(act(PLAY, NEXT, BACK).lecture?.bookmarks.map(({ title }) => title)).toEqual(['Predict']);
  });

  it('has the same selection whether or not a UI has read its state', () => {
    const recording = record([goTo(1.5), { kind: 'select', peer: 1 }, bookmark('Look'), goTo(3)]);
    const selections = [true, false].map((reads) => {
      const { session } = replay(recording);
      session.act(PLAY);
      while (session.driver.isBusy) session.driver.elapse(100, () => false);
      if (reads) session.getSnapshot();
      session.act({ kind: 'select', peer: 2 });
      return session.getSnapshot().selected;
    });
    expect(selections).toEqual([2, 2]);
  });

  it('goes to the start of a part that the user chooses', () => {
    const { act } = replay(record(TWO_PARTS, { atUs: 1e6 }));
    const starts = [2, 1].map((timeline) => summarize(act({ kind: 'switchTo', timeline })));
    expect(starts).toEqual(['2 1.5s Again start of part', '1 1s start of lecture']);
  });

  it('goes to a bookmark in the part that shows it', () => {
    const { act } = replay(record(TWO_PARTS));
    expect(summarize(act(switchTo(2), { kind: 'goToBookmark', index: 0 }))).toBe('1 1.5s Predict');
  });

  it('shows in a later part what happened before its fork', () => {
    const { view } = listPauses(record(TWO_PARTS), PLAY)[4];
    expect(view.answers.map(({ startUs }) => startUs)).toEqual([1e6]);
  });

  it('does not give away the result of an injection that follows a bookmark at once', () => {
    const { act } = replay(record([goTo(1.03), bookmark('Predict'), crash('greeter-0'), goTo(2)]));
    expect(act(PLAY).view.answers).toEqual([]);
  });

  it('returns from any branch of the class to the moment at which the class left', () => {
    const { act } = replay(record(TWO_PARTS));
    const left = act(PLAY);
    expect(act(crash('greeter-2'), goTo(4), goTo(2), crash('greeter-0')).lecture?.part).toBeNull();
    expect(act(TO_TRUNK)).toMatchObject({ lecture: left.lecture, view: { fingerprint: left.view.fingerprint } });
    expect(summarize(act(PLAY))).toBe('1 2.5s Refused');
  });

  it('seeks a distant moment in slices, and no key cuts the seek short', () => {
    const { act, session } = replay(record([crash('greeter-1'), goTo(901)], { atUs: 900e6 }, BEATS));
    expect(session.player.isSeeking).toBe(true);
    expect(summarize(act(NEXT))).toBe('1 900s start of lecture');
  });

  it('is saved again as a whole, also before its parts were played', () => {
    const recording = record(TWO_PARTS);
    const saved = replay(recording).session.recordings?.lectureSoFar() as Recording;
    const listRuns = (each: Recording) =>
      listBranches(each, loadPlan(each)).map(({ recording: { moments, ended } }) => [moments, ended.fingerprint]);
    expect(listRuns(saved)).toEqual(listRuns(recording));
  });
});

describe('the notes of a lecture', () => {
  const [one, two] = [crash('greeter-1'), crash('greeter-0')];
  const [a, b] = [remark('Predict', 'a'), remark('Predict', 'b')];
  const erase = { kind: 'deleteBookmark', index: 0 } as const;

  it.each([
    ['a retyped note', [a, b], 'b'],
    ['a note that is retyped after a fork', [a, one, TO_TRUNK, two, TO_TRUNK, b], 'b'],
    [
      'a note that is retyped after its branch grew',
      [one, a, goTo(2), two, { kind: 'goToBookmark', index: 0 }, b],
      'b',
    ],
    ['another question', [a, remark('Predict', 'b', 'Why?')], 'ab'],
    ['two notes without a title', [remark('', 'a'), remark('', 'b')], 'ab'],
    ['one title after two different crashes', [one, a, TO_TRUNK, two, b], 'ab'],
    ['one title in the common past of two timelines', [one, goTo(1.2), a, TO_TRUNK, goTo(1.2), b], 'ab'],
    ['a deleted bookmark', [a, one, b, erase], 'b'],
    ['a deleted branch', [one, a, TO_TRUNK, two, b, deleteBranch(1)], 'b'],
    ['the deletion of the branch on the screen', [one, a, deleteBranch(1), two, b], 'b'],
    ['a deleted branch with a note before its fork', [one, a, goTo(1.2), b, deleteBranch(1)], 'b'],
    ['the deleted parent of a branch', [one, a, goTo(4), b, goTo(1.7), two, deleteBranch(1)], 'a'],
  ] as const)('after %s', (_, actions, notes) => {
    expect(listNotes(listPauses(record([goTo(1.5), ...actions]), PLAY)).join('')).toBe(notes);
  });

  it('are replaced with a notice', () => {
    expect(teach(GREETINGS).act(a, b).notice?.text).toMatch(/^Replaced/);
  });

  it('can be corrected during a replay, in which any part but the last can be deleted', () => {
    const lecture = replay(record(TWO_PARTS));
    lecture.act(PLAY, a, deleteBranch(1), deleteBranch(2));
    for (const each of [lecture, replay(lecture.session.recordings?.lectureSoFar() as Recording)]) {
      const pauses = walk(each, PLAY);
      expect(pauses.map(summarize)).toEqual(['1 0s start of lecture', '1 1.5s Predict Again', '1 4.5s end of lecture']);
      expect(listNotes(pauses)[0]).toBe('a');
    }
  });
});

describe('a recording', () => {
  it('has what the teacher added to a branch on a second visit', () => {
    const recording = record([...TWO_PARTS, switchTo(1), goTo(5), bookmark('Later'), goTo(6), switchTo(2)]);
    expect(listPauses(recording, PLAY).map(summarize).slice(3, 5)).toEqual(['1 5s Later', '1 6s end of part']);
  });

  it('loses a deleted branch at once, also if the process is killed', () => {
    const { act, wait, disk } = teach(GREETINGS);
    act(...TWO_PARTS);
    wait(3_000);
    act(deleteBranch(1));
    expect(disk.read(FILE).lecture?.earlier).toEqual([]);
  });

  it('has a branch that the teacher has left, also if the process is killed', () => {
    const { act, wait, disk } = teach(GREETINGS);
    act(goTo(1.5), crash('greeter-1'), TO_TRUNK);
    wait(2_000);
    expect(disk.read(FILE).lecture?.earlier).toMatchObject([{ moments: [{ label: 'crash greeter-1' }] }]);
  });

  it('is no lecture if the user has only watched', () => {
    expect(record([goTo(5)]).lecture).toBeUndefined();
  });
});

describe('a random lecture in a demonstration', () => {
  const demo = fc.constantFrom('chord', 'supernode', 'superpeer', 'news', 'gossip');
  const kind = fc.constantFrom(
    ...['crash', 'crash', 'request', 'request', 'select', 'switch', 'switch', 'back', 'back', 'delete'],
    ...['next', 'next', 'next', 'next', 'next', 'bookmark', 'bookmark', 'bookmark', 'bookmark', 'bookmark'],
  );
  const moves = fc.array(fc.tuple(kind, fc.nat(20)), { minLength: 12, maxLength: 24, size: 'max' });
  const keyAndSpeed = fc.constantFrom<[SessionAction, Speed]>([NEXT, HOPS], [PLAY, HOPS], [PLAY, { kind: 'max' }]);

  function toAction([kind, n]: readonly [string, number], note: string, { view }: SessionState): SessionAction {
    const peer = view.peers[n % view.peers.length];
    if (kind === 'crash') return crash(peer.name);
    if (kind === 'select') return { kind: 'select', peer: n % 2 === 0 ? null : peer.address };
    const { id } = view.timelines[n % view.timelines.length].timeline;
    if (kind === 'switch') return switchTo(id);
    if (kind === 'delete') return deleteBranch(id);
    // Titles repeat. The questions differ, so no bookmark replaces another.
    if (kind === 'bookmark') return remark(n % 4 === 0 ? 'Look' : 'Predict', note, `${note}?`);
    const typed = kind === 'request' && parseOperation(view.suggestions.proposeOperation(peer.address));
    if (typeof typed === 'object') return { kind: 'operate', peer: peer.name, ...typed };
    return kind === 'back' ? BACK : NEXT;
  }

  const toScreen = ({ view, selected }: SessionState) => ({
    fingerprint: view.fingerprint,
    us: view.nowUs,
    headline: view.sentence,
    isOwn: view.isOwn,
    selected,
  });

  /** The notes that the teacher finds on the timelines that are left. */
  function listRemainingNotes({ act, state }: ReturnType<typeof teach>): readonly string[] {
    const bookmarks = state().view.timelines.flatMap(({ timeline }) => act(switchTo(timeline.id)).view.bookmarks);
    return [...new Set(bookmarks.map(({ text }) => text.note))];
  }

  it('shows each injection, and each remaining note once in either direction, with the live screen', async () => {
    await fc.assert(
      fc.property(
        demo,
        fc.nat(12),
        moves,
        keyAndSpeed,
        fc.constantFrom(HOPS, REAL_TIME),
        (name, startS, moves, [key, speed], liveSpeed) => {
          const live = teach(readFileSync(`scenarios/demo/${name}.yaml`, 'utf8'), {
            speed: liveSpeed,
            atUs: startS * 1e6,
          });
          const marked = new Map<string, { timeline: number; screen: unknown }>();
          for (const [index, move] of moves.entries()) {
            const action = toAction(move, `mark ${index}`, live.state());
            const state = live.act(action);
            if (action.kind === 'bookmark')
              marked.set(action.note, { timeline: state.view.timeline.id, screen: toScreen(state) });
          }
          const { timelines, timeline: last } = live.session.player;
          const injected = timelines.flatMap(({ injections }) => injections);
          const remaining = listRemainingNotes(live).toSorted();
          for (const [note, { timeline }] of marked)
            if (timelines.some(({ id }) => id === timeline)) expect(remaining).toContain(note);
          live.act(switchTo(last.id));
          const recording = live.quit();
          fc.pre(remaining.length > 0);

          const lecture = replay(recording, speed);
          const pauses = walk(lecture, key);
          const backwards = walkBack(lecture, speed === HOPS ? BACK : REWIND, pauses[0]).reverse();
          expect(listNotes(pauses).toSorted()).toEqual(remaining);
          expect(listNotes(backwards)).toEqual(listNotes(pauses));
          // Of several bookmarks at one moment, the last one decides the selection.
          for (const state of [...pauses, ...backwards]) {
            const note = state.lecture?.bookmarks.at(-1)?.note;
            if (note !== undefined) expect(toScreen(state), note).toEqual(marked.get(note)?.screen);
          }
          const toKey = ({ label, atUs }: Injection) => `${label} at ${atUs}`;
          const played = pauses.flatMap(({ view }) =>
            view.timeline.injections.filter(({ atUs = 0 }) => atUs <= view.nowUs),
          );
          expect(new Set(played.map(toKey))).toEqual(new Set(injected.map(toKey)));
        },
      ),
      { numRuns: runs(9), endOnFailure: true },
    );
  });
});
