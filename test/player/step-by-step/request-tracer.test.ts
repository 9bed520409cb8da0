/** Steps and the stops of `)` agree with the run, in each system and under each kind of fault. */
import { describe, expect } from 'vitest';
import { buildScene } from '../../../player/scene/scene.ts';
import { Follower } from '../../../player/step-by-step/follower.ts';
import { Narrator } from '../../../player/step-by-step/narrator.ts';
import { Scout } from '../../../player/step-by-step/scout.ts';
import { Player } from '../../../player/time-travel/player.ts';
import { Texts } from '../../../player/wording/texts.ts';
import { indices } from '../../../sim/base/collections.ts';
import { loadText } from '../../support/load-text.ts';
import { isFull, isLong, sample } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { keyOf, observeRequests } from './message-oracle.ts';

const PEERS = 9;
/** The requests start in pairs, so that they overlap. */
const STARTS_US = indices(8).map((i) => 1000 * (3000 + Math.floor(i / 2) * 450 + (i % 2)));
const IDS = indices(PEERS).map((i) => Math.floor(((i + 0.3) * 2 ** 24) / PEERS));

const word = (i: number) => `zq${i}qz`;
const wordOf = ({ startUs }) => word(STARTS_US.indexOf(startUs));
const name = (prefix, count, define) => Object.fromEntries(indices(count).map((i) => [prefix + i, define(i)]));

const chord = (routing, variants) => ({
  scenario: {
    system: 'chord',
    config: { idBits: 24, routing },
    participants: name('p', PEERS, (i) => ({ id: IDS[i] })),
  },
  variants,
  victims: [['p4'], ['p1', 'p6']],
  request: (i) => ({ lookup: { node: `p${i % 3}`, key: IDS[(i * 3 + 5) % PEERS] + 1001 + i } }),
  marksOf: ({ operation }) => [`"key":${operation.key},`],
  purposes: ['lookups'],
});

const sharing = (system, operation) => ({
  scenario: {
    system,
    participants: {
      ...name('s', 3, () => ({ role: system })),
      ...name('p', PEERS, (i) => ({ ...(system === 'supernode' && { supernode: `s${i % 3}` }), files: [word(i)] })),
    },
  },
  victims: [['s2'], ['p1', 'p4']],
  request: (i) => ({ [operation]: { node: `p${(i + 1) % PEERS}`, resource: word(i) } }),
  marksOf: (record) => [wordOf(record), ...(JSON.stringify(record.operation).match(/[0-9a-f]{16,}/g) ?? [])],
  purposes: ['search', 'files'],
});

const WORKLOADS = {
  'iterative Chord': chord('iterative', ['described', 'paper', 'correct']),
  'recursive Chord': chord('recursive', ['paper']),
  supernodes: sharing('supernode', 'find'),
  superpeers: sharing('superpeer', 'download'),
  news: {
    scenario: {
      system: 'news',
      config: { areas: ['sport'] },
      participants: {
        ...name('p', 4, () => ({ subscriptions: ['sport'] })),
        ...name('r', 2, () => ({ role: 'node' })),
      },
    },
    victims: [['r0'], 'database'],
    request: (i) => ({ publish: { node: `p${i % 4}`, area: 'sport', text: word(i) } }),
    marksOf: (record) => [wordOf(record)],
    purposes: ['operations', 'transactions'],
  },
  gossip: {
    scenario: { system: 'gossip', nodes: 6 },
    victims: [['n4'], ['n1', 'n5']],
    request: (i) =>
      i % 3 ? { filesOf: { node: `n${i % 3}`, peer: 'n0', quorum: 5 } } : { publish: { node: 'n0', quorum: 5 } },
    marksOf: ({ id }) => [`"tag":${id}}`],
    purposes: ['quorum reads', 'quorum writes'],
  },
};

const network = { latency: { uniform: ['10ms', '40ms'] } };
const inject = (fault) => ({ faults: { at: '3050ms', ...fault } });
const FAULTS = {
  'a pause': (nodes) => inject({ pause: { nodes, for: '2.5s' } }),
  'a crash': (nodes) => inject({ crash: { nodes, restart: 'after 2.5s' } }),
  'a partition': (nodes) => inject({ partition: { between: [nodes, 'rest'], for: '2.5s' } }),
  'a slow link': (nodes) => inject({ degrade: { nodes, latency: { uniform: ['300ms', '1.5s'] }, for: '2.5s' } }),
  loss: () => ({ network: { ...network, loss: '12%' } }),
  duplicates: () => ({ network: { ...network, duplicate: '30%' } }),
  'no fault': () => ({}),
};

/** A message that is merely still in flight at the result may be left out from then on. */
const isSpare = ({ handled, dropped, failed, event }, { end, own }) =>
  ![handled?.event, dropped, failed?.event].some((at) => at <= end) &&
  !own.some((later) => later.isRetry && later.event > event);

function hasRightFate({ fate, result }, { handled, dropped, failed }, now, hasEnded) {
  if (failed?.event <= now && fate !== 'lost' && !result) return false;
  if (!failed && /no response|refused/.test(result ?? '')) return false;
  return handled?.event <= now ? fate === 'arrived' : fate !== 'lost' || dropped || failed || hasEnded;
}

/** Compares one frame with the oracle's messages. */
function* findErrors(request, scene, now) {
  const hasEnded = now >= request.end;
  // The picture of quorums has only arrows. There and on a ring, a reply is a part of its request.
  const rows = scene.steps ?? scene.arrows.map((arrow) => ({ ...arrow, number: arrow.step, result: '-' }));
  const foldsReplies = scene.form === 'ring' || !scene.steps;
  const isDue = ({ event, from, to, kind }) => event <= now && from !== to && !(foldsReplies && kind === 'reply');
  const steps = rows.filter(({ message }) => message).map((row, place) => ({ ...row, place, key: keyOf(row) }));
  const matches = new Map();
  for (const send of request.own.filter(isDue)) {
    if ((hasEnded || scene.stepsBack) && isSpare(send, request)) continue;
    const earlier = [...matches].filter(([, { event }]) => event < send.event);
    const isInOrder = ({ place }) => earlier.every(([step]) => step.place < place);
    const candidates = steps.filter((step) => step.key === send.key && !matches.has(step));
    const step = candidates.find(isInOrder) ?? candidates[0];
    // A call that waits for its connection has a row, but no arrow yet.
    if (!step && (scene.steps || send.handled?.event <= now || send.failed?.event <= now)) yield `missing: ${send.key}`;
    if (!step) continue;
    const [lastStep, lastSend] = [...matches].at(-1) ?? [];
    if (lastSend?.failed?.event <= send.event && lastStep.number === step.number) yield `merged: ${send.key}`;
    if (!isInOrder(step)) yield `out of order: ${send.key}`;
    if (!hasRightFate(step, send, now, hasEnded)) yield `not ${step.fate}: ${send.key}`;
    matches.set(step, send);
  }
  const count = (all, key) => all.filter((each) => each.key === key).length;
  for (const send of hasEnded ? request.leads : [])
    if (isDue(send) && send.event >= request.start && count(steps, send.key) === 0) yield `missing cause: ${send.key}`;
  const allowed = request.allowed.filter(({ event }) => event <= now);
  for (const { key } of steps) if (count(steps, key) > count(allowed, key)) yield `foreign or early: ${key}`;
}

const findRecord = ({ simulation }, { id }) =>
  [...simulation.world.pending(), ...simulation.history].find((each) => each.id === id);

function expectTrueFrame(player, follower, request, event) {
  player.forward(Infinity, event - player.simulation.events);
  const { simulation } = player;
  const followed = findRecord(player, request);
  const focus = { selected: null, followed, isHeld: follower.heldAt !== null, answers: [] };
  const trace = follower.messagesSoFar(followed, false);
  const options = { ...focus, trace, violation: [], explained: null, recentUs: 0 };
  const scene = buildScene(simulation, options, new Texts(simulation.plan.system, simulation.world));
  expect([...findErrors(request, scene, simulation.events)], `request ${request.id} at event ${event}`).toEqual([]);
}

/** The events of the first message, of each retry, of each third other message, and of the result. */
function listFrames({ own, id, end }) {
  const chosen = own.filter(({ isRetry }, i) => i === 0 || isRetry || i % 3 === id % 3);
  return [...new Set(chosen.map(({ event }) => event).concat(end ?? []))];
}

/** `)` stops where a message is handled or fails, but at most `limit` times for equal ones. */
function expectStops(plan, { id, start, end, hops }, limit) {
  const scout = new Scout(plan);
  scout.player.forward(plan.durationUs, start - 1 - scout.player.simulation.events);
  const narrator = new Narrator(scout.player.simulation, id);
  while (scout.player.simulation.events < end) narrator.read(scout.advance(plan.durationUs, null));
  const due = hops
    .flatMap(({ from, to, message, handled, failed }) => [
      { ...handled, hop: `${from}>${to} ${message.kind}` },
      { ...failed, hop: `${from}>${to} fails` },
    ])
    .filter(({ event }) => event <= end)
    .sort((a, b) => a.event - b.event)
    .filter(({ hop }, i, all) => all.slice(0, i).filter((each) => each.hop === hop).length < limit);
  expect(due.filter(({ us }) => !narrator.steps.some(({ timeUs }) => timeUs === us))).toEqual([]);
}

function expectTrueSteps(workload, fault, { variant, victims, seed }) {
  const script = STARTS_US.map((us, i) => ({ at: `${us}us`, ...workload.request(i) }));
  const scenario = { ...workload.scenario, variant, seed, duration: '23s', network, script, ...FAULTS[fault](victims) };
  const { plan } = loadText(JSON.stringify(scenario));
  const requests = observeRequests(plan, workload, STARTS_US.at(-1));
  expect(requests.flatMap(({ own }) => own)).not.toEqual([]);
  const player = new Player(plan);
  const followers = new Map(requests.map((request) => [request, new Follower(player, { now: () => 0 })]));
  const frames = requests.flatMap((request) => listFrames(request).map((event) => ({ request, event })));
  for (const { request, event } of frames.sort((a, b) => a.event - b.event))
    expectTrueFrame(player, followers.get(request), request, event);

  // The longest request is also rewound, once while it is held.
  const [longest] = requests.filter(({ end }) => end).sort((a, b) => b.end - b.start - (a.end - a.start));
  if (longest === undefined) return;
  for (const isHeld of [false, true]) {
    if (isHeld) followers.get(longest).hold(findRecord(player, longest), longest.end);
    player.goToEvent(longest.start);
    player.finishSeek();
    for (const event of listFrames(longest)) expectTrueFrame(player, followers.get(longest), longest, event);
  }
  expectStops(plan, longest, fault === 'duplicates' ? 1 : 2);
}

describe.each(Object.entries(WORKLOADS))('%s', (title, workload) => {
  const run = {
    variant: fc.constantFrom(...(workload.variants ?? ['described', 'hardened'])),
    victims: fc.constantFrom(...workload.victims),
    seed: fc.noShrink(fc.noBias(fc.nat(1e6))),
  };
  const faults = Object.keys(FAULTS);
  for (const fault of isLong ? faults : sample(faults, title, Object.keys(WORKLOADS)))
    test.prop(run, { numRuns: isFull ? 6 : 1 })(`Steps agrees with a run with ${fault}`, (drawn) =>
      expectTrueSteps(workload, fault, drawn),
    );
});

test("Steps has a supernode's repeated multicast under a slow link", () => {
  expectTrueSteps(WORKLOADS.supernodes, 'a slow link', { variant: 'hardened', victims: ['s2'], seed: 770413 });
});
