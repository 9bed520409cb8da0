/** Hop by hop, a step in the background is followed if it changes the picture, and is idle time otherwise. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { HOPS } from '../../../player/pacing/speed.ts';
import { StepList } from '../../../player/step-by-step/step-list.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { Simulation } from '../../../sim/index.ts';
import { circle } from '../../../sim/protocol.ts';
import { loaded, open, playerOf } from '../open.ts';

const ring = (nodes: number) => `system: chord
duration: 20s
nodes: ${nodes}
faults: { at: 2s, crash: [n1, n2] }
`;

function watch(text: string, parts = {}, options = {}) {
  const { plan } = loaded(text);
  const run = open(text, { speed: HOPS, plan: { ...plan, system: { ...plan.system, ...parts } }, ...options });
  const views = [];
  for (let state = run.act({ kind: 'play' }); state.pace.playing; state = run.wait(250)) views.push(state.view);
  const steps = (run.state().view.scene.steps ?? []).filter(({ isSummary }) => !isSummary);
  return { ...run, views, steps, results: steps.map(({ result }) => result) };
}

/** Each new value of a pointer, from a plain run: `[node, its new target]`. */
function listNewPointers(text: string, read: (state) => { address: number } | null) {
  const run = new Simulation(loaded(text).plan);
  const name = (address) => (address === undefined ? 'none' : run.world.process(address).name);
  const readAll = () =>
    Array.from({ length: run.world.size }, (_, each) => read(run.world.process(each).state)?.address);
  const found = [];
  for (let before = readAll(); run.step(); before = readAll())
    found.push(...readAll().flatMap((to, from) => (to === before[from] ? [] : [[name(from), name(to)]])));
  expect(found.length).toBeGreaterThan(0);
  return { found, fingerprint: run.fingerprint };
}

test('a small network lists each change in order, and its run stays the same', () => {
  const { found, fingerprint } = listNewPointers(ring(5), ({ successors }) => successors[0]);
  const { results, state } = watch(ring(5));
  const told = results.filter((text) => text.includes('successor')).map((text) => text.match(/n\d+/g).slice(0, 2));
  expect(told).toEqual(found);
  expect(state().view.fingerprint).toBe(fingerprint);
});

test('the message of a change is seen in flight before its effect', () => {
  const { views, steps } = watch(ring(5));
  const messages = steps.filter(({ message }) => message !== undefined);
  expect(messages.length).toBeGreaterThan(0);
  for (const { sequence } of messages) {
    const flying = views.filter(({ flights }) => flights.some((each) => each.sequence === sequence && each.isFollowed));
    expect(flying.length).toBeGreaterThanOrEqual(2);
  }
});

test("a user's scene needs no words of its own, and a text that follows the clock is no change", () => {
  const scene = circle(({ state: { predecessor } }, world) => ({
    note: `after ${predecessor === null ? 'none' : world.process(predecessor.address).name}`,
    lines: [[`${world.nowUs}`]],
  }));
  const { found } = listNewPointers(ring(5), ({ predecessor }) => predecessor);
  expect(watch(ring(5), { scene, describeChange: undefined, describe: {} }).results).toEqual(
    found.map(([node, to]) => `${node} now shows after ${to}`),
  );
});

test('without `describeChange`, the steps have the words of `describe.changes`', () => {
  const changes = (before, { predecessor: now }) =>
    before.predecessor?.address === now?.address
      ? []
      : [{ phrase: 'follows {}', subject: 0, object: now?.address ?? 'none' }];
  const { found } = listNewPointers(ring(5), ({ predecessor }) => predecessor);
  const scene = circle(() => ({}));
  expect(watch(ring(5), { scene, describeChange: undefined, describe: { changes } }).results).toEqual(
    found.map(([node, to]) => `${node} follows ${to}`),
  );
});

test('without a scene, the fields of the state are followed', () => {
  const describe = { traceState: ({ predecessor }) => ({ before: predecessor?.address ?? -1 }) };
  const { found } = listNewPointers(ring(5), ({ predecessor }) => predecessor);
  expect(watch(ring(5), { scene: undefined, describeChange: undefined, describe }).results).toEqual(
    found.map(([node, to]) => `${node} sets before to ${to === 'none' ? -1 : to.slice(1)}`),
  );
});

test('after ten crashes in an idle ring of 30, the UIs\' panel "Steps" lists every change of a successor', () => {
  const text = ring(30).replace('[n1, n2]', 'any 10').replace('20s', '8s');
  const { steps } = open(text, { speed: HOPS }).goTo(8).view.scene;
  const told = steps.flatMap(({ result = '' }) =>
    /its successor/.test(result) ? [result.match(/n\d+/g).slice(0, 2)] : [],
  );
  expect(told).toEqual(listNewPointers(text, ({ successors }) => successors[0]).found);
});

test('after crashes in a large ring, the panel "Steps" lists each pointer change or counts it as omitted', () => {
  const text = ring(50).replace('[n1, n2]', 'any 20').replace('20s', '8s');
  const { steps, detail } = open(text, { speed: HOPS }).goTo(8).view.scene;
  const omitted = Number(/(\d+) steps omitted/.exec(plainText(detail))[1]);
  const all = [({ successors }) => successors[0], ({ predecessor }) => predecessor].flatMap(
    (read) => listNewPointers(text, read).found,
  );
  expect(steps.filter(({ isSummary }) => !isSummary).length + omitted).toBe(all.length);
});

test('the UIs\' line "Repaired after …" gives the time from a crash until the ring is ideal again', () => {
  const text = `${ring(5).replace('20s', '2m')}config: { idBits: 6 }\nexpect: { ideal ring: eventually by 2m }`;
  const { sentence, chapters } = open(text, { speed: HOPS }).goTo(120).view;
  const { timeUs } = chapters.findLast(({ kind }) => kind === 'restored');
  expect(Number(/^Repaired after ([\d.]+)s/.exec(sentence)[1])).toBeCloseTo(timeUs / 1e6 - 2, 1);
});

test.each([
  ['nodes have lost their supernode', 'supernode', 'crash: south'],
  ['peers have shut down', 'superpeer', 'crash: south'],
  ['a partition lasts', 'supernode', 'isolate: zoe'],
  ['the database is down', 'news', 'crash: database'],
])('the UIs do not say "Repaired" after a fault if %s', (_, system, fault) => {
  const demo = readFileSync(`scenarios/demo/${system}.yaml`, 'utf8')
    .replace('hardened', 'described')
    .replace('12s', '30s');
  const { views } = watch(`${demo}faults: { at: 11s, ${fault} }`, {}, { speed: { ...HOPS, factor: 4 } });
  const sentences = views.map(({ sentence }) => sentence).join('\n');
  expect(sentences).toContain('Fault: ');
  expect(sentences).not.toContain('Repaired');
});

test('stabilization of an ideal ring is idle time', () => {
  const { steps, clock } = watch(ring(5).replace(/faults.*/, ''));
  expect(steps).toEqual([]);
  expect(clock.now()).toBeLessThan(7500);
});

test('the panel "Steps" is the same after a seek as after playing to that time, and empty before the fault', () => {
  const { state, goTo } = watch(ring(5));
  expect(open(ring(5), { speed: HOPS }).goTo(20).view.scene.steps).toEqual(state().view.scene.steps);
  expect(goTo(1).view.scene.steps).toEqual([]);
});

/** Each look at the clock takes longer than a slice of work may. */
function pressSlowly(run: ReturnType<typeof open>, direction: 1 | -1) {
  const progress: number[] = [];
  const unsubscribe = run.session.subscribe(() => progress.push(run.state().seekProgress ?? -1));
  run.clock.costMs = 10;
  run.session.act({ kind: 'playStep', direction });
  run.clock.passUntil(() => !run.session.driver.isBusy);
  run.clock.costMs = 0;
  unsubscribe();
  return { progress: progress.filter((share) => share >= 0), nowUs: run.wait(100).view.nowUs };
}

const TWO_LOOKUPS = `system: chord
duration: 60s
nodes: 48
network: { latency: 40ms }
script: [{ at: 2s, lookup: { node: n1, key: 16 } }, { at: 20s, lookup: { node: n2, key: 30000 } }]
`;

test.each([
  [1, 20_000_000, 20_000_000],
  [-1, 2_000_000, 3_000_000],
] as const)('the first step in the direction %d shows its progress, and then arrives', (direction, fromUs, untilUs) => {
  const run = open(TWO_LOOKUPS);
  run.goTo(19);
  const { progress, nowUs } = pressSlowly(run, direction);
  expect(new Set(progress).size).toBeGreaterThan(10);
  expect(progress).toEqual(progress.toSorted((a, b) => a - b));
  expect(Math.max(...progress)).toBeLessThan(1);
  expect(nowUs).toBeGreaterThanOrEqual(fromUs);
  expect(nowUs).toBeLessThanOrEqual(untilUs);
  expect(run.state()).toMatchObject({ seekProgress: null, pace: { playing: false, direction: 1 } });
});

test('after a jump at the pace hops, frames show the progress until the steps are known', () => {
  const { session, clock, state } = open(TWO_LOOKUPS, { speed: HOPS });
  const progress = new Set<number | null>();
  session.subscribe(() => session.player.isSeeking || progress.add(state().seekProgress));
  clock.costMs = 10;
  session.act({ kind: 'goTo', timeUs: 19e6 });
  clock.passUntil(() => clock.isIdle);
  expect(progress.size).toBeGreaterThan(10);
  expect(state().seekProgress).toBeNull();
});

test('in a large network, steps back from the latest request lead to the request before it', () => {
  const run = open(TWO_LOOKUPS);
  run.goTo(21);
  let nowUs = Infinity;
  while (nowUs >= 20e6) ({ nowUs } = pressSlowly(run, -1));
  expect(run.state().view.followed).toMatchObject({ startUs: 2e6, endUs: nowUs });
});

test('the list of a large, busy network begins shortly before now', () => {
  const player = playerOf(`${ring(48).replace(/faults.*/, '')}workload: { lookup: { rate: 5/s } }`, 15e6);
  const list = new StepList(player, () => null);
  expect(list.firstEvent).toBeGreaterThan(player.simulation.events / 2);
});

test('playing in real time executes no hidden run', () => {
  const runUntil = vi.spyOn(Simulation.prototype, 'runUntil');
  onTestFinished(() => runUntil.mockRestore());
  const run = open(TWO_LOOKUPS);
  run.act({ kind: 'play', speed: { kind: 'time', factor: 30 } });
  expect(run.wait(500).view.events).toBeGreaterThan(2000);
  expect(new Set(runUntil.mock.contexts).size).toBe(1);
});
