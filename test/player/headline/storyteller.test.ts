import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listEventRows } from '../../../player/view-model/highlights.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { filesOf } from '../../../protocols/gossip/queries.ts';
import { Simulation } from '../../../sim/index.ts';
import { listLatestReactions } from '../../../sim/report/reactions.ts';
import { recoveriesReport } from '../../../sim/report/recoveries.ts';
import { loadText } from '../../support/load-text.ts';
import { isLong } from '../../support/long.ts';
import { CHURN_AND_LOSS, openLargeRing } from '../../support/ui/large-ring.ts';
import { at, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

/** A starter has a crash at 20 s: that of n7 in Chord, and that of a service in news. */
function open(overrides: readonly string[] = [], options = {}, system = 'chord') {
  const loaded = loadText(readFileSync(`scenarios/start/${system}.yaml`, 'utf8'), { overrides });
  const run = openScenario(loaded, { size: SMALL, ...options });
  const storyAt = (time: string) => {
    run.press(...at(time));
    return run.view().story?.sentences.map(plainText).join(' ');
  };
  return { ...run, storyAt };
}

test('a story begins with its fault, and ends soon after the recovery that the steps name', () => {
  const { storyAt, press, view, dashboard } = open();
  expect([storyAt('19.9s'), storyAt('40s')]).toEqual([undefined, undefined]);
  const [ending] = /Repaired after .*?: .*?\./.exec(storyAt('32s'));
  expect(storyAt('20.5s')).toMatch(/^n7 crashed just now/);
  for (let steps = 0; steps < 100 && !view().sentence.startsWith('Repaired'); steps++) press(')');
  expect([view().sentence, dashboard.ui.pace.playing]).toEqual([expect.stringContaining(ending), false]);
});

test('a story lasts as long as a partition, and then tells the repair', () => {
  const { storyAt } = open(['nodes=4', 'workload=', 'expect=', 'faults={ at: 1s, isolate: { nodes: n1, for: 200s } }']);
  expect(storyAt('190s')).toMatch(/^n1 was isolated 3m9s ago\./);
  expect(storyAt('202s')).toMatch(/^n1 was isolated 3m21s ago, and reconnected later\./);
});

test('a request that meets the fault goes on in the background', () => {
  const { storyAt, view } = open();
  expect(storyAt('21s')).toBeDefined();
  const { scene, texts } = view();
  expect(scene.isRequestDimmed).toBe(true);
  expect(scene.steps.filter(({ fate }) => fate === 'lost').map(({ to }) => texts.name(to))).toEqual(['n7']);
});

test('a scripted request, and one that the user has chosen, have the screen during a story', () => {
  const scripted = open(['workload=', 'script={ at: 21s, lookup: { node: n1, key: 5 } }']);
  expect([scripted.storyAt('21.1s'), scripted.storyAt('26s')]).toEqual([undefined, expect.stringContaining('n7')]);
  const { storyAt, press, view } = open();
  storyAt('21s');
  press('l');
  expect(view().story).toBeNull();
});

test('any other request is not drawn during a story', () => {
  const { storyAt, view } = open([]);
  expect(storyAt('32s')).toContain('Repaired');
  expect(view().followed).toBeNull();
});

function playChurn(size) {
  const { session, clock, view } = openLargeRing(CHURN_AND_LOSS, { size });
  session.act({ kind: 'play' });
  const frames = Array.from({ length: 100 }, () => {
    clock.pass(400);
    return view();
  });
  return (accepts) => frames.filter(accepts).length / frames.length;
}

test.runIf(isLong)('under churn, stories and requests take turns on a screen without a close-up', () => {
  const share = playChurn({ columns: 70, rows: 24 });
  expect(share(({ story }) => story !== null)).toBeGreaterThan(0.25);
  expect(share(({ story, scene }) => story === null && scene.arrows.length > 0)).toBeGreaterThan(0.25);
});

test("a branch whose request speeds up the failover has its own recovery, also after the trunk's was shown", () => {
  const { storyAt, session } = open(
    ['workload=', 'config.healthEvery=20s', 'config.retryAfter=1s', 'config.agents=1'],
    {},
    'news',
  );
  const findRecovery = () =>
    ['24s', '28s', '32s', '36s', '40s', '44s'].findIndex((time) => /Repaired/.test(storyAt(time)));
  const inTrunk = findRecovery();
  storyAt('20.5s');
  session.act({ kind: 'operate', peer: 'user1', operation: 'publish', arguments: { area: 'politics', text: 'x' } });
  session.act({ kind: 'hold', answer: null });
  expect([findRecovery(), inTrunk > 0]).toEqual([0, true]);
});

test('a story does not say that all is in order while requests wait for a silent replica', () => {
  const { storyAt } = open(['faults={ at: 5s, crashHost: commission1-3 }'], {}, 'news');
  expect(storyAt('6s')).toContain('Not repaired');
  expect(storyAt('12s')).toContain('Repaired after');
});

test('the story, the steps, the events and the report give one time for a crash', () => {
  const { storyAt, press, view, plan } = open([], {}, 'news');
  const run = new Simulation(plan);
  run.runUntil(40e6);
  const [{ startUs, recoveredUs }] = recoveriesReport(run).recoveries;
  const summary = `Repaired after ${Math.round((recoveredUs - startUs) / 1e3) / 1e3}s`;
  expect(storyAt(`${Math.ceil(recoveredUs / 1e6)}s`)).toContain(summary);
  storyAt('60s');
  expect(listEventRows(view()).find(({ kind }) => kind === 'repaired').timeUs).toBe(recoveredUs);
  storyAt('20.1s');
  for (let steps = 0; steps < 100 && !view().sentence.startsWith('Repaired'); steps++) press(')');
  expect(view().sentence).toContain(summary);
});

const QUIET = ['workload=', 'expect=', 'script='];

test('a harmless pause during a repair is not taken for its cause', () => {
  const faults = 'faults=[{ at: 20s, crash: n1 }, { at: 45s, pause: { nodes: n2, for: 1s } }]';
  const { storyAt } = open([...QUIET, faults, 'nodes=5'], {}, 'gossip');
  // The others use the list of the crashed peer until their first sweep after `expiry`, which is 40 s.
  const told = ['55s', '59s', '63s', '67s', '71s'].map(storyAt).join();
  expect(told).toMatch(/n1 crashed \d+s ago\. Then n2 was paused\. Repaired after (3\d|4\d)/);
});

test('a restart continues the story of its own crash, and not that of a later one', () => {
  const faults = 'faults=[{ at: 5s, crash: { nodes: n1, restart: after 55s } }, { at: 30s, crash: n2 }]';
  const { storyAt } = open([...QUIET, faults, 'nodes=6']);
  const told = ['60.5s', '64s', '68s', '72s', '76s'].flatMap((time) => storyAt(time) ?? []);
  expect(told.filter((story) => !/^n1 crashed \S+ ago, and restarted later\./.test(story))).toEqual([]);
  expect(told.join()).toMatch(/restart n1: repaired after \S+:/);
});

test('a story announces no recovery while links are degraded', () => {
  const { storyAt } = open([...QUIET, 'nodes=6', 'faults={ at: 5s, degrade: { nodes: n1, loss: 100%, for: 30s } }']);
  for (const time of ['5.1s', '7.3s', '20s', '34s']) expect(storyAt(time)).toMatch(/Not repaired|still lasts/);
});

test.runIf(isLong)('a story has a repair with 210 nodes', () => {
  const { storyAt } = open([...QUIET, 'nodes=210', 'config.fixFingers=100ms', 'faults={ at: 1s, crash: n1 }']);
  expect(['5s', '9s', '13s', '17s', '21s'].some((time) => /crashed.*Repaired after/.test(storyAt(time)))).toBe(true);
});

test.each([
  [2, true],
  [4, false],
])(
  'three neighbours crash: with %i successors, that the story and the report name a finger is %s',
  (successors, isNamed) => {
    const ring = `config={ idBits: 6, ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], successors: ${successors}, stabilize: 2s }`;
    const { storyAt, session } = open([
      ...QUIET,
      'nodes=',
      'network.loss=0%',
      ring,
      'faults=[{ at: 20s, crash: ["14", "21", "32"] }]',
    ]);
    const rescue = /no successor left, and falls back on its finger/;
    expect(rescue.test(storyAt('25s'))).toBe(isNamed);
    expect(listLatestReactions(session.player.simulation).some(({ what }) => rescue.test(what))).toBe(isNamed);
    // By then the peer has its successors again, so the sentence must not read as the present.
    expect(/now has 38 as its successor.* At 20\.\ds: 8 has no successor left/.test(storyAt('25s'))).toBe(isNamed);
  },
);

test('a peer of gossip is green only once its results leave out the dead peer', () => {
  const { storyAt, view, session } = open([...QUIET, 'config.suspicion=15s', 'config.maxAge=25s'], {}, 'gossip');
  const words = new Set();
  for (let seconds = 22; seconds < 64; seconds += 3) {
    storyAt(`${seconds}s`);
    const { world } = session.player.simulation;
    for (const { process, highlight, word } of view().scene.marks.filter((mark) => world.alive(mark.process))) {
      const ctx = { self: process, nowUs: world.nowUs, config: world.config };
      const isUsed = filesOf(world.process(process).state, 1, ctx).source !== null;
      if (isUsed) expect(highlight).not.toBe('right');
      if (isUsed || highlight === 'right') words.add(word);
    }
  }
  expect([...words]).toEqual(['trusts it', 'suspects it, but uses its list', 'suspects it', 'forgot it']);
});

test('the timeline hatches churn from its first change to its repair', () => {
  const churn = 'churn={ joins: 20/min, from: 5s, until: 30s }';
  const { storyAt, view, session } = open([
    ...QUIET,
    'faults=',
    'nodes=10',
    'config.idBits=8',
    'duration=90s',
    'cool-down=0s',
    churn,
  ]);
  storyAt('90s');
  const [{ recoveredUs }] = recoveriesReport(session.player.simulation).recoveries;
  const [firstJoin] = session.player.log.markers.faults;
  expect(view().repairs).toMatchObject([{ fromUs: firstJoin.timeUs, untilUs: recoveredUs }]);
});
