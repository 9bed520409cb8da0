/** Sessions on a clock that the test moves, and runs so small that each event can be counted. */

import { Pacer } from '../../player/pacing/pacer.ts';
import type { SessionAction } from '../../player/session/action.ts';
import { Session, type SessionOptions } from '../../player/session/session.ts';
import type { SessionState } from '../../player/session/state.ts';
import { Follower } from '../../player/step-by-step/follower.ts';
import { Player } from '../../player/time-travel/player.ts';
import type { Injection } from '../../player/timeline/timeline.ts';
import type { Action, System } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';
import { TestClock } from '../support/ui/clock.ts';

/** Three starts, and then nothing. */
export const QUIET = `system: greeters
duration: 10s
nodes: 3
config: { beat: 1h }
network: { latency: 20ms }
`;

/**
 * A greeting has five events, 20 ms apart: question, connect, accept, request and reply.
 * The greetings are 4–8, 9–13, 15–17 (refused) and 20–24. The crash is 14, the restart 18 and 19.
 */
export const GREETINGS = `${QUIET}script:
  - { at: 1s, greet: { node: greeter-0, target: 1 } }
  - { at: 2s, greet: { node: greeter-1, target: 2 } }
  - { at: 4s, greet: { node: greeter-0, target: 2 } }
  - { at: 6s, greet: { node: greeter-2, target: 0 } }
faults: [ { at: 3s, crash: greeter-2 }, { at: 5s, restart: greeter-2 } ]
`;

/** The same with an invariant, which the crash violates. */
export const EXPECTING = `${GREETINGS}expect: [ all are up: always ]\n`;

/** A scenario with these greetings. */
export const greetings = (...all: readonly (readonly [at: string, from: number, to: number])[]) =>
  `${QUIET}script:\n${all.map(([at, from, to]) => `  - { at: ${at}, greet: { node: greeter-${from}, target: ${to} } }\n`).join('')}`;

/** At each full second: three timers, and then nine beats. */
export const BEATS = 'system: greeters\nduration: 1000s\nnodes: 3\nnetwork: { latency: 20ms }\n';

const cache = new Map<string, ReturnType<typeof loadText>>();

/** To read a scenario takes longer than to run these, so each is read once. Plans are immutable. */
export function loaded(text: string) {
  const found = cache.get(text) ?? loadText(text);
  cache.set(text, found);
  return found;
}

export const crashOf = (name: string): Action => ({
  kind: 'crash',
  who: [{ kind: 'name', name }],
  restartAfterUs: null,
  guard: false,
});

export const crashAfter = (afterEvent: number, name: string, atUs?: number): Injection => ({
  afterEvent,
  action: crashOf(name),
  label: `crash ${name}`,
  entry: {},
  ...(atUs !== undefined && { atUs }),
});

export const bookmark = (title: string, panel: string | null = null): SessionAction => ({
  kind: 'bookmark',
  title,
  note: 'A note.',
  ask: null,
  panel,
});

export function playerOf(text: string, untilUs?: number): Player {
  const player = new Player(loaded(text).plan);
  if (untilUs !== undefined) player.forward(untilUs);
  return player;
}

/** Completes the seek. @returns timeline, event, injections and time, on one line. */
export function arrive(player: Player): string {
  player.finishSeek();
  const { timeline, position, simulation } = player;
  return `${timeline.name} ${position.event}+${position.injections} at ${simulation.nowUs / 1e6}`;
}

export function open(text: string, changes: Partial<SessionOptions> = {}) {
  const clock = new TestClock();
  const { plan, scenario } = loaded(text);
  const session = new Session({
    plan,
    scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    fail(error) {
      throw error;
    },
    ...changes,
  });
  const state = session.getSnapshot;
  let shown = state();
  session.subscribe(() => {
    shown = state();
  });
  /** @returns the state of the last frame, so a change without a frame is not seen. */
  const wait = (ms: number) => {
    clock.pass(ms);
    return shown;
  };
  /** Does each action, and waits for its frame. */
  const act = (...actions: readonly SessionAction[]) => {
    for (const action of actions) {
      session.act(action);
      wait(100);
    }
    return shown;
  };
  const goTo = (seconds: number) => act({ kind: 'goTo', timeUs: Math.round(seconds * 1e6) });
  return { session, clock, state, wait, act, goTo };
}

/** A session whose system has other parts. */
export function openWith(text: string, changes: Partial<System>, options: Partial<SessionOptions> = {}) {
  const { plan } = loaded(text);
  return open(text, { plan: { ...plan, system: { ...plan.system, ...changes } }, ...options });
}

export const viewAt = (text: string, seconds: number) => open(text).goTo(seconds).view;

/** Where the run is and what it follows, on one line. */
export function glance({ view, pace, notice }: SessionState): string {
  return [
    `${view.timeline.name} ${view.events} at ${view.nowUs / 1e6}`,
    ...(pace.playing ? ['plays'] : []),
    ...(view.followed === null ? [] : [`#${view.followed.id}`]),
    ...(view.held === null ? [] : [`held: ${view.held}`]),
    ...(notice === null ? [] : [`${notice.tone}: ${notice.text}`]),
  ].join(' | ');
}

export function pacerOf(player: Player, clock: ConstructorParameters<typeof Follower>[1]): Pacer {
  return new Pacer({ player, follower: new Follower(player, clock), pacesInjections: true });
}
