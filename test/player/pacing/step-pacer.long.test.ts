/** However a user moves through a run, it has the same steps. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HOPS, nextSpeed } from '../../../player/pacing/speed.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { isFull } from '../../support/long.ts';
import { diskWith, playing } from '../../support/ui/memory-disk.ts';
import { crashOf, loaded, open } from '../open.ts';

type Run = ReturnType<typeof open>;

/** What an audience sees, and the fingerprint of the run there. */
function look({ state }: Run): string {
  const { nowUs, fingerprint, sentence, scene } = state().view;
  const rows = (scene.steps ?? []).map(({ from, to, words, result }) => `${from} ${to} ${words[0]} ${result}`);
  return [nowUs, fingerprint, sentence, ...(scene.showsChanges ? [plainText(scene.detail), ...rows] : [])].join('|');
}

function pressStep({ session }: Run, direction: 1 | -1): void {
  session.act({ kind: 'playStep', direction });
  while (session.driver.isBusy) session.driver.elapse(200, () => false);
}

function stepToEnd(run: Run): string[] {
  const seen = [];
  for (pressStep(run, 1); !run.session.player.isAtEnd; pressStep(run, 1)) seen.push(look(run));
  return seen;
}

/** Plays to the end. @returns the frames at which the clock stands still for a second. */
function listRests(run: Run): string[] {
  const { driver, player } = run.session;
  const rests = [];
  run.session.act({ kind: 'play' });
  for (let still = 0; driver.isBusy;) {
    const before = JSON.stringify([player.position, player.simulation.nowUs]);
    driver.elapse(250, () => false);
    still = before === JSON.stringify([player.position, player.simulation.nowUs]) ? still + 1 : 0;
    if (still === 4) rests.push(look(run));
  }
  return rests;
}

const isOfRepair = (frame: string) => frame.split('|').length > 3;

const OPERATIONS = { chord: 'lookup', supernode: 'find', superpeer: 'search', news: 'read', gossip: 'whoHas' };
const anyFault = fc.record({
  ms: fc.integer({ min: 1000, max: 6000 }),
  action: fc.constantFrom(
    'crash: any',
    'crash: any 2',
    'leave: any',
    'isolate: any',
    'pause: any',
    'restart: any',
    'join: 1',
  ),
});
const anyCase = fc.record({
  nodes: fc.integer({ min: 6, max: 30 }),
  seed: fc.nat(99),
  faults: fc.array(anyFault, { maxLength: 3 }),
  victim: fc.nat(),
});

test.each(Object.entries(OPERATIONS))(
  'in %s, playing, stepping forward, stepping back and replaying show the same steps',
  async (system, operation) => {
    let repairs = 0;
    const property = fc.property(anyCase, ({ nodes, seed, faults, victim }) => {
      const script = faults.map(({ ms, action }) => `{ at: ${ms}ms, ${action} }`);
      // A branch grows until its ending, which in gossip takes minutes of virtual time.
      const size = system === 'gossip' ? Math.min(nodes, isFull ? 12 : 6) : nodes;
      const text = `{ system: ${system}, nodes: ${size}, seed: ${seed}, duration: 7s, workload: { ${operation}: { rate: 1/s } }, script: [${script}] }`;
      const disk = diskWith({ scenario: loaded(text).scenario });
      const run = open(text, { speed: HOPS, recordings: disk });
      const live = run.goTo(3.0005).view.peers.filter(({ status }) => status === 'up');
      run.act({ kind: 'whatIf', action: crashOf(live[victim % live.length].name) }, { kind: 'goToEvent', event: 0 });

      const forward = stepToEnd(run);
      const { fingerprint } = run.state().view;
      const back = forward.map(() => {
        pressStep(run, -1);
        return look(run);
      });
      expect(back.reverse()).toEqual(forward);

      run.act({ kind: 'goToEvent', event: 0 });
      const rests = listRests(run);
      expect(rests.filter(isOfRepair)).toEqual(forward.filter(isOfRepair));
      expect(forward).toEqual(expect.arrayContaining(rests));
      expect(run.state().view.fingerprint).toBe(fingerprint);

      run.act({ kind: 'record', path: 'a', mayReplace: false });
      run.session.finish('stopped');
      const recording = disk.read('a');
      const { plan, scenario } = loadText(text, { overrides: recording.overrides });
      const replay = open(text, { plan, speed: HOPS, recordings: playing(recording, scenario) });
      expect(stepToEnd(replay)).toEqual(forward);
      expect(replay.state().view.fingerprint).toBe(fingerprint);
      repairs += forward.filter(isOfRepair).length - 1 - faults.length;
    });
    await fc.assert(property, { numRuns: isFull ? 6 : 1, endOnFailure: true });
    expect(repairs).toBeGreaterThan(0);
  },
);

const BUSY_RING =
  'system: chord\nnodes: 8\nduration: 45s\nconfig: { idBits: 6 }\nworkload: { lookup: { rate: 3/s } }\n';

test('after a scripted crash, the step key shows the whole recovery before the next lookups of the workload', () => {
  const text = `${BUSY_RING}faults: { at: 2s, crash: n3 }`;
  const run = open(text);
  const kinds = stepToEnd(run).map((frame) => (/Repaired/.test(frame) ? '!' : isOfRepair(frame) ? 'c' : 'r'));
  expect(kinds.join('')).toMatch(/^r+c{4,}!r+$/);
  const plain = new Simulation(loaded(text).plan);
  plain.run();
  expect(run.state()).toMatchObject({ view: { fingerprint: plain.fingerprint }, pace: { speed: { kind: 'time' } } });
});

test('under churn, the step key alternates between showing requests and showing the repair of the ring', () => {
  const frames = stepToEnd(open(`${BUSY_RING}churn: { joins: 0.3/s, crashes: 0.1/s }`, { speed: HOPS }));
  expect(frames.map((frame) => (isOfRepair(frame) ? 'c' : 'r')).join('')).toMatch(/(r+c+){6}/);
  expect(frames.join()).toMatch(/\d steps? omitted/);
});

test('three presses of the step key advance equally far, whether or not each step has finished playing', () => {
  const [slow, quick] = [open(BUSY_RING), open(BUSY_RING)];
  for (let i = 0; i < 3; i++) {
    pressStep(slow, 1);
    quick.session.act({ kind: 'playStep', direction: 1 });
  }
  expect(quick.wait(5000).pace.playing).toBe(false);
  expect(look(quick)).toBe(look(slow));
});

test('the key "slower" doubles the playback time of the recovery from a crash, and "faster" halves it', () => {
  const [usual, slower, faster] = [HOPS, nextSpeed(HOPS, -1), nextSpeed(HOPS, 1)].map((speed) => {
    const { driver } = open('{ system: chord, nodes: 5, duration: 9s, faults: { at: 1s, crash: n3 } }', {
      speed,
      playing: true,
    }).session;
    let frames = 0;
    for (; driver.isBusy; frames++) driver.elapse(10, () => false);
    return frames;
  });
  expect([slower / usual, faster / usual]).toEqual([expect.closeTo(2, 1), expect.closeTo(0.5, 1)]);
});
