/** The five scripts of the guide for teachers, and random keys in the five tours. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';
import { isFull } from '../support/long.ts';
import { keysOf } from '../support/ui/dashboard.ts';
import { at, finishExplaining } from '../support/ui/open-scenario.ts';
import { openTour } from './lecture.ts';

const ASK = ['o', 'enter', 'enter'];

/** `sees`: the headline before the crash, right after it, and after the repair. */
const SCRIPTS = [
  {
    system: 'supernode',
    from: '10s',
    victim: 'node-3',
    sees: [/found film.avi at node-3/, /wrong result/, /not found \(correct/],
    why: /node-3 stopped/,
  },
  {
    system: 'chord',
    set: ['variant=paper'],
    from: '50s',
    victim: 'ana',
    sees: [/from ana \(correct/, /from carla \(correct/, /from carla \(correct/],
    why: /request to ana fails/,
  },
  {
    system: 'superpeer',
    set: ['variant=hardened', 'expect='],
    from: '28s',
    victim: 'ana',
    sees: [/at ana.*correct/, /at ana.*stale/, /not found.*correct/],
    why: /ana stopped/,
  },
  {
    system: 'news',
    from: '16s',
    victim: 'commission1',
    typed: 'commission1',
    sees: [/2 items \(correct/, /gave up/, /2 items \(correct/],
    why: /does not fail over/,
  },
  {
    system: 'gossip',
    from: '2m50s',
    victim: 'Z',
    sees: [/→ Z \(version/, /→ Z.*ghost/, /no peer \(fresh/],
    why: /Z stopped/,
  },
];

test.each(SCRIPTS)('the demonstration of $system', ({ system, set, from, victim, typed = '', sees, why }) => {
  const tour = openTour(system, set);
  const { play, headline, view, dashboard } = tour;
  play(...at(from), ...ASK);
  expect(headline()).toMatch(sees[0]);
  play('x', 'c', ...keysOf(typed), 'enter');
  expect(view().timeline.injections.at(-1)?.label).toBe(`crash ${victim}`);
  play(...ASK);
  expect(headline()).toMatch(sees[1]);

  play('y');
  finishExplaining(tour);
  const { question, sentences, steps } = dashboard.ui.explanation;
  expect(question).toContain(`#${view().followed.id} `);
  expect([...sentences, ...steps].map(({ text }) => text).join('\n')).toMatch(why);

  play('escape', 'space');
  play(...ASK);
  expect(headline()).toMatch(sees[2]);
  const { fingerprint, events } = view();
  play('(', 'left');
  expect(view().events).toBeLessThan(events);
  const { divergence, simulation } = tour.recordAndReplay();
  expect([divergence, simulation.fingerprint]).toEqual([null, fingerprint]);
  expect(tour.clock.now()).toBeLessThan(60_000);
});

const tabs = fc.nat(5).map((count) => Array(count).fill('tab'));
const anyKeys = fc.oneof(
  fc.tuple(tabs, tabs).map(([node, value]) => ['o', ...node, 'enter', ...value, 'enter']),
  fc.tuple(tabs, tabs).map(([node, name]) => ['x', 'o', ...node, 'enter', ...name, 'enter']),
  fc.tuple(fc.constantFrom(...'crzigjlh'), tabs).map(([fault, node]) => ['x', fault, ...node, 'enter']),
  {
    weight: 3,
    arbitrary: fc
      .constantFrom(...'space end home left right ( ) [ ] } ! t h r n l escape'.split(' '))
      .map((key) => [key]),
  },
  fc.integer({ min: 60, max: 75 }).map((column) => [`click ${column} 1`]),
);

test.each(SCRIPTS)('with any keys in the tour of $system, actions are on time, answered and recorded', ({ system }) => {
  let operations = 0;
  const property = fc.property(fc.array(anyKeys, { minLength: 8, maxLength: 16 }), (groups) => {
    const tour = openTour(system);
    const { press, view, dashboard, session } = tour;
    const known = new Set();
    function pressAndCheck(key: string) {
      const { nowUs } = view();
      press(key);
      const injection = view().timeline.injections.at(-1);
      if (injection === undefined || known.has(injection)) return;
      known.add(injection);
      expect([injection.atUs, view().nowUs]).toEqual([nowUs, nowUs]);
      const { kind, name } = injection.action;
      if (kind !== 'operation' || tour.plan.system.operations[name].step) return;
      operations++;
      const id = session.player.simulation.begun - 1;
      press(...at('+20s'));
      const { followed, sentence } = view();
      expect(followed.id).toBe(id);
      expect(tour.headline()).toContain(sentence.slice(0, 12));
      if (followed.endUs !== null) return;
      press('y');
      expect(dashboard.ui.explanation.question).toMatch(new RegExp(`#${id} .* wait for`));
      press('escape');
    }
    for (const keys of groups) {
      for (const key of keys) pressAndCheck(key);
      if (dashboard.ui.overlay !== null) press('escape');
      tour.clock.pass(300);
    }
    press('end');
    const { fingerprint, timeline } = view();
    if (timeline.id > 0) {
      press('w', 'b', 'enter');
      const saved = new Simulation(loadText(tour.written.get('b')).plan);
      saved.run();
      expect(saved.fingerprint).toBe(fingerprint);
    }
    const { divergence, simulation } = tour.recordAndReplay();
    expect([divergence, simulation.fingerprint]).toEqual([null, fingerprint]);
  });
  fc.assert(property, { numRuns: isFull ? 20 : 2, endOnFailure: true });
  expect(operations).toBeGreaterThan(0);
});
