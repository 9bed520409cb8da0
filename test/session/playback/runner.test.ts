import { expect, test } from 'vitest';
import { Player } from '../../../session/playback/player.ts';
import { StartupError } from '../../../session/playback/runner.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { BEATS, GREETINGS, QUIET } from '../open.ts';

test('a system that breaks a rule at its start cannot be played', () => {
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
  expect([player.forward(Infinity, 2), player.forward(Infinity), player.simulation.nowUs]).toEqual([2, 4, 2e6]);
  player.bound = { timeline: 1, us: 2e6 };
  expect(player.forward(Infinity)).toBe(14);
  const alone = new Simulation(plan);
  alone.run();
  expect(player.simulation.fingerprint).toBe(alone.fingerprint);
});
