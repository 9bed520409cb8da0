/** The labels of a large ring, checked against the processes and the judge's list of members. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { plainText } from '../../../../player/wording/rich-text.ts';
import { nodeGlyph } from '../../../../tui/picture/glyphs.ts';
import { arrangePicture } from '../../../../tui/picture/picture.ts';
import { isFull } from '../../../support/long.ts';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

const churn = (seed: number, nodes: number) => `
system: chord
variant: paper
seed: ${seed}
nodes: ${nodes}
duration: 20s
config: { idBits: 12, stabilize: 2s, fixFingers: 10s, rpcTimeout: 1s, verify: true, files: { perPeer: 1 } }
network: { latency: 40ms, loss: 1% }
churn: { joins: 0.6/s, leaves: 0.2/s, crashes: 0.4/s }
workload: [ { lookup: { rate: 2/s } }, { upload: { rate: 0.5/s, size: 1kB } } ]
`;

/** The sizes of the picture on the two screens, and how many labels have room: two in each row of the ring. */
const PICTURES = [
  { room: { columns: 49, rows: 18 }, places: 24 },
  { room: { columns: 76, rows: 34 }, places: 44 },
];

type Harness = ReturnType<typeof openScenario>;

/** For each labelled process: its symbol, and its words from outside and inside the ring. */
function readLabels({ view, dashboard, picture }: Harness, room: typeof SMALL): Map<number, string> {
  const [layout, drawn] = [arrangePicture(view(), dashboard.getSnapshot().ui, room), picture(room).plain()];
  const labels = new Map<number, string>();
  for (const { of, words } of layout.texts) {
    const text = plainText(words).trim();
    expect(drawn).toContain(text);
    if (of !== undefined)
      labels.set(of.node.process ?? -1, `${labels.get(of.node.process ?? -1) ?? nodeGlyph(of.node)} ${text}`);
  }
  return labels;
}

function readTruth({ session }: Harness) {
  const { world, judged } = session.player.simulation;
  const members: { address: number; id: number }[] = judged.timeline.members;
  const successorOf = (address: number): number | undefined => world.process(address).state.successors[0]?.address;
  const wrong = members
    .filter(({ address }, index) => successorOf(address) !== members[(index + 1) % members.length].address)
    .map(({ address }) => address);
  return { world, members, successorOf, wrong };
}

/** @returns the words that it has checked. */
function checkLabel(address: number, label: string, harness: Harness): readonly string[] {
  const { world, members, successorOf, wrong } = readTruth(harness);
  const { name, status, boot } = world.process(address);
  const isMember = members.some((each) => each.address === address);
  const key = Number(
    harness
      .view()
      .scene.marks.find(({ label }) => label.startsWith('key '))
      ?.label.slice(4),
  );
  const owner = members.find(({ id }) => id >= key) ?? members[0];
  const [, own, identifier = boot.me.id, target] = /^\S (n\d+)(?: \((\d+)\))?(?:→(n\d+))?/.exec(label) ?? [];
  expect([own, Number(identifier)], label).toEqual([name, boot.me.id]);
  if (target !== undefined) expect(target, label).toBe(world.process(successorOf(address)).name);
  expect(/ crashed|✕/.test(label), label).toBe(status === 'down');
  expect(/→.* wrong|no successor|^!/.test(label), label).toBe(wrong.includes(address));
  const claims = {
    fixed: isMember && !wrong.includes(address),
    joined: isMember,
    unlinked: isMember,
    joining: status === 'up' && !isMember,
    left: status === 'gone',
    'owns it': owner.address === address,
    asks: harness.view().followed?.issuer === address,
  };
  const made = Object.keys(claims).filter((word) => label.includes(` ${word}`));
  for (const word of made) expect(claims[word], label).toBe(true);
  return [...made, ...(status === 'down' ? ['crashed'] : []), ...(wrong.includes(address) ? ['wrong'] : [])];
}

it('labels each peer of a step or of a wrong pointer as far as the rows allow, and each label is true', async () => {
  const seen = new Set<string>();
  const pauses = fc.array(fc.integer({ min: 50, max: 1500 }), { minLength: 12, maxLength: 12 });
  const property = fc.property(fc.nat(999), fc.integer({ min: 18, max: 70 }), pauses, (seed, nodes, pausesMs) => {
    const harness = openScenario(churn(seed, nodes), { isDetailed: true });
    let nowMs = 0;
    for (const pauseMs of pausesMs) {
      nowMs += pauseMs;
      harness.session.act({ kind: 'goTo', timeUs: 1000 * nowMs });
      harness.clock.passUntil(() => !harness.session.player.isSeeking);
      const { wrong, successorOf } = readTruth(harness);
      const inSteps = (harness.view().scene.steps ?? []).flatMap(({ from, to }) => [from, to]);
      const needed = [...inSteps, ...wrong, ...wrong.flatMap((each) => successorOf(each) ?? [])];
      for (const { room, places } of PICTURES) {
        const labels = readLabels(harness, room);
        if (labels.size < places) expect([...labels.keys()]).toEqual(expect.arrayContaining(needed));
        for (const [address, label] of labels)
          for (const word of address < 0 ? [] : checkLabel(address, label, harness)) seen.add(word);
      }
    }
  });
  await fc.assert(property, { numRuns: isFull ? 30 : 2, endOnFailure: true });
  expect([...seen]).toEqual(expect.arrayContaining(['crashed', 'wrong', 'fixed', 'unlinked', 'asks', 'owns it']));
});

const ring = (nodes: number, rest = '') => `
system: chord
seed: 1
nodes: ${nodes}
duration: 1m
config: { idBits: 8, stabilize: 2s }
network: { latency: 40ms }
${rest}`;

function drawAt(source: string, time: string, room = PICTURES[0].room) {
  const harness = openScenario(source);
  harness.press(...at(time));
  return { ...harness, labels: [...readLabels(harness, room).values()] };
}

it.each([20, 24])('names all peers of a quiet ring of %i on a small screen', (nodes) => {
  expect(drawAt(ring(nodes), '1s').labels).toHaveLength(nodes);
});

it('tells the side of each labelled peer in a partition with too many sides for regions', () => {
  const partition = 'faults: [ { at: 2s, isolate: [n1, n2, n3, n4, n5, n6] } ]';
  const { labels, picture } = drawAt(ring(20, partition), '20s');
  const fenced = picture(PICTURES[0].room)
    .plain()
    .matchAll(/⊘ ?(n\d+)|(n\d+)(?: \(\d+\))? ⊘/g);
  const names = [...fenced].map(([, after, before]) => after ?? before);
  expect(labels.join()).toMatch(/⊘n\d.*(wrong|unlinked|no successor)/);
  expect(names.sort()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5', 'n6']);
});

it('gives a crashed peer the number of a step only if that step came after the crash', () => {
  const lookup = '{ at: 1s, lookup: { node: n1, key: 100 } }';
  const { view } = drawAt(ring(40, `script: [ ${lookup} ]`), '2s');
  const name = view().texts.name(view().scene.steps[0].to);
  const crashAt = (time: string) =>
    drawAt(ring(40, `script: [ ${lookup}, { at: ${time}, crash: ${name} } ]`), '2.5s').labels;
  expect(crashAt('2.4s')).toContain(`✕ ${name} crashed`);
  expect(crashAt('0.9s')).toContain(`1 ${name} crashed`);
});

it('calls a new member unlinked until its predecessor points to it', () => {
  const harness = drawAt(ring(40, 'script: [ { at: 1s, join: { id: 100 } } ]'), '1s');
  const read = () => [...readLabels(harness, PICTURES[0].room).values()].join('\n');
  harness.skipUntil(() => readTruth(harness).members.length === 41);
  expect(read()).toContain('○ 100 unlinked');
  harness.skipUntil(() => readTruth(harness).wrong.length === 0);
  expect(read()).toMatch(/→100 fixed/);
  expect(read()).not.toContain('unlinked');
});

it('has the identifiers of the route at 120 × 40', () => {
  const harness = drawAt(ring(64, 'script: [ { at: 1s, lookup: { node: n1, key: 100 } } ]'), '2.5s', PICTURES[1].room);
  const route = [...readLabels(harness, PICTURES[1].room)].filter(([address]) => address >= 0);
  expect(route.length).toBeGreaterThan(2);
  for (const [address, label] of route)
    expect(label).toContain(`(${readTruth(harness).world.process(address).boot.me.id})`);
});

it('gives unrelated repairs no label while a wrong result is shown', () => {
  // Beside a close-up, the scene has no unrelated callouts.
  const harness = openScenario(`${churn(8, 64)}expect: [ { lookups correct: { at least: 50% } } ]`, {
    isDetailed: true,
  });
  harness.press('!');
  const { callouts, steps } = harness.view().scene;
  const unrelated = callouts.filter(({ kind, process }) => kind === 'fixed' && !steps.some(({ to }) => to === process));
  expect(callouts.map(({ kind }) => kind)).toContain('misled');
  expect(unrelated).not.toEqual([]);
  const labels = readLabels(harness, PICTURES[1].room);
  for (const { process } of unrelated) expect(labels.get(process) ?? '').not.toContain('fixed');
});

it.each([
  ['nodes: 8', /n6 \(14\)/],
  ['participants: { alice-laptop: {}, bob: {}, carol-server: {}, frank-phone: {} }', /carol-server.{0,4}\(\d+\)/],
])('names each identifier of the finger tables at 80 × 24, with %s', (nodes, label) => {
  const text = `system: chord\nseed: 42\nduration: 9s\n${nodes}\nconfig: { idBits: 6 }`;
  const screen = openScenario(text, { size: SMALL }).screen();
  const successors = new Set(screen.matchAll(/\d→ ?(\d+)/g).map(([, identifier]) => identifier));
  expect(successors.size).toBeGreaterThan(2);
  for (const identifier of successors) expect(screen).toContain(`(${identifier})`);
  expect(screen).toMatch(label);
});

it('explains the symbol of a paused peer in the help, since not each has a label', () => {
  const { press, screen } = drawAt(ring(60, 'faults: [ { at: 1s, pause: { nodes: any 30, for: 9s } } ]'), '1.1s');
  press('?', 'down');
  expect(screen()).toMatch(/◐ {2}paused/);
});
