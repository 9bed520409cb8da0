import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { systems } from '../../../protocols/registry.ts';
import { SECOND } from '../../../sim/base/time.ts';
import { isLong } from '../../support/long.ts';
import { CHURN_AND_LOSS, openLargeRing } from '../../support/ui/large-ring.ts';
import { openScenario, SMALL } from '../../support/ui/open-scenario.ts';
import { readCloseUp } from '../../tui/picture/ring/read-close-up.ts';

const CRASH = 'faults={ at: 5s, crash: n7 }';

test.runIf(isLong)(
  'a moment has the same picture, whether the run plays to it, or jumps to it from either side',
  () => {
    const [played, jumped] = [openLargeRing(CHURN_AND_LOSS), openLargeRing(CHURN_AND_LOSS)];
    // The rows between the timeline and the lists.
    const readPicture = ({ screen }) => [screen().split('\n')[2], ...screen().split('\n').slice(4, 18)].join('\n');
    const frames = Array.from({ length: 30 }, () => {
      played.play(1700);
      const { nowUs, closeUp, followed } = played.view();
      played.session.act({ kind: 'pause' });
      expect([played.view().closeUp, played.view().followed]).toEqual([closeUp, followed]);
      return { nowUs, kind: closeUp.kind, picture: readPicture(played) };
    });
    for (const index of frames.keys()) {
      // 13 and 30 are coprime, so this visits all frames.
      const { nowUs, picture } = frames[(13 * index) % frames.length];
      jumped.jumpTo(nowUs);
      expect(readPicture(jumped)).toBe(picture);
    }
    expect(new Set(frames.map(({ kind }) => kind))).toEqual(new Set(['peer', 'key', 'wrong result']));
  },
);

test('the close-up stays with a crash beyond its repair, and the headline tells its story', () => {
  const run = openLargeRing([CRASH]);
  const readCaption = () => readCloseUp(run.screen()).caption;
  run.jumpTo(5 * SECOND);
  expect(run.screen().split('\n')[2]).toMatch(/^ n7 crashed just now/);
  while ([...run.readPointers().values()].some(({ isWrong }) => isWrong)) {
    expect(readCaption()).toMatch(/^n7 crashed/);
    run.play(200);
  }
  run.play(1800);
  expect(readCaption()).toMatch(/^n7 crashed/);
  expect(readCloseUp(run.screen()).text).toContain('✓');
});

test('a crash of the churn has both panes and the headline for its turn, and then a request has them', () => {
  const run = openLargeRing(['churn={ crashes: 1/s, from: 4s, until: 6s }', 'config.fixFingers=1m']);
  const readSubjects = (seconds: number) => {
    run.jumpTo(seconds * SECOND);
    return [run.screen().split('\n')[2], readCloseUp(run.screen()).caption];
  };
  for (const seconds of [6, 15])
    expect(readSubjects(seconds)).toEqual(Array(2).fill(expect.stringMatching(/^ ?n\d+ crashed/)));
  expect(readSubjects(19)).toEqual([expect.stringContaining('up key'), expect.stringMatching(/^around key/)]);
});

test("the user's own crash takes the close-up from the damage of churn, although its peer is selected", () => {
  const run = openLargeRing(['churn={ crashes: 1/s, from: 4s, until: 6s }']);
  run.jumpTo(6 * SECOND);
  expect(readCloseUp(run.screen()).caption).toMatch(/crashed/);
  const { name } = run.view().peers.findLast(({ status }) => status === 'up');
  run.select(name);
  run.press('x', 'c');
  expect(readCloseUp(run.screen()).caption).toBe(`${name} crashed just now`);
});

test('the next step continues the request that is drawn, although later ones are pending', () => {
  const run = openLargeRing(['workload={ lookup: { rate: 30/s } }']);
  run.jumpTo(6.1 * SECOND);
  const { id, endUs } = run.view().followed;
  expect([endUs, run.session.player.simulation.world.pending().at(-1).id > id]).toEqual([null, true]);
  run.press(')');
  expect(run.view().followed.id).toBe(id);
});

test.runIf(isLong)('a wrong lookup takes both panes, with the pointers of its result and its cause', () => {
  const run = openScenario('chord-churn', { size: SMALL });
  // By then, n35 has learned of n65.
  run.session.act({ kind: 'goTo', timeUs: 81.5 * SECOND });
  run.clock.passUntil(() => !run.session.player.isSeeking);
  const { pointers, text } = readCloseUp(run.screen());
  expect(run.screen().split('\n')[2]).toContain('n55 looked up key 22272: n51 is the wrong node.');
  expect(pointers).toContainEqual({ from: 'n35', kind: 'successor', to: 'n51', isMarkedWrong: true });
  expect(text).toContain('n65 had just joined.');
});

test('the close-up of a wrong lookup marks the returned peer, also if that has crashed or has a wrong pointer', () => {
  const run = openLargeRing([
    ...CHURN_AND_LOSS,
    'faults={ at: 10s, partition: { between: [any 50%, rest], for: 10s } }',
  ]);
  run.press('G');
  const found = run.view().wrongResults.filter(({ record }) => record.outcome?.kind === 'found');
  const statuses = found
    .filter((_, index) => index % 5 === 0 || index > found.length - 5)
    .flatMap(({ timeUs, record }) => {
      run.jumpTo(timeUs);
      const { name, address, status } = run.session.player.simulation.world.process(record.outcome.owner.address);
      const { peers, notes } = run.view().closeUp;
      const box = peers.find(({ process }) => process === address);
      if (box === undefined) return [];
      expect(box.word).toBe('result');
      if (status === 'down') expect(notes.map(plainText)).toContain(`${name} had crashed.`);
      return status;
    });
  expect(new Set(statuses)).toEqual(new Set(['up', 'down']));
});

test('beside finger tables, which name the peers that have joined, only the returned peer is the result', () => {
  const run = openLargeRing(['config.idBits=8', 'config.routeBy=fingers', 'churn={ joins: 1/s }', 'duration=30s']);
  run.press('G');
  const found = run.view().wrongResults.filter(({ record }) => record.outcome?.kind === 'found');
  const marked = found.slice(0, 4).flatMap(({ timeUs, record }) => {
    run.jumpTo(timeUs);
    const results = run.view().closeUp.peers.filter(({ word }) => word === 'result');
    return results.map(({ process }) => process === record.outcome.owner.address);
  });
  expect(marked).toEqual([true, true, true, true]);
});

test('a key that equals the identifier of a peer belongs to that peer', () => {
  const { id } = openLargeRing().session.player.simulation.world.named('n5').boot.me;
  const run = openLargeRing(['workload=', `script={ at: 1s, lookup: { node: n1, key: ${id} } }`]);
  run.jumpTo(1.1 * SECOND);
  expect(readCloseUp(run.screen()).text).toContain(`key ${id} belongs to n5.`);
});

test('a ring of your own gets the close-up from the pointers in its scene', () => {
  const scene = (world, _judged, { shown }) => ({
    form: 'ring',
    marks: shown.map(({ address, state }) => ({
      process: address,
      at: state.me.id / world.config.ringSize,
      successor: state.successors[0]?.address ?? null,
    })),
  });
  const run = openLargeRing([CRASH], {}, { systems: new Map([['chord', { ...systems.get('chord'), scene }]]) });
  run.jumpTo(5 * SECOND);
  const { caption, pointers } = readCloseUp(run.screen());
  expect(caption).toBe('n7 crashed just now');
  expect(pointers).toContainEqual({ from: expect.any(String), kind: 'successor', to: 'n7', isMarkedWrong: true });
  expect(pointers.map(({ kind }) => kind)).not.toContain('predecessor');
});

test.each([
  ['a large ring', [], {}, true],
  ['a ring of 24', ['nodes=24'], {}, false],
  ['a narrow screen', [], { size: { columns: 70, rows: 24 } }, false],
  ['a low screen', [], { size: { columns: 80, rows: 22 } }, false],
  ['the detailed screen', [], { isDetailed: true }, false],
  ['a demonstration', ['pace=demonstration'], {}, false],
])('whether there are two panes: %s', (_, overrides, options, hasPanes) => {
  const run = openLargeRing(overrides, options);
  expect([run.view().closeUp !== null, run.screen().includes('Close-up')]).toEqual([hasPanes, hasPanes]);
});

test('a ring that has lost all its peers keeps its panes', () => {
  const run = openLargeRing(['faults={ at: 1s, crash: all }']);
  for (const seconds of [1, 40]) {
    run.jumpTo(seconds * SECOND);
    expect(run.screen()).toContain('Close-up');
  }
});

test.runIf(isLong)('while the user steps, the close-up has the peer that joins or crashes in that step', () => {
  const run = openLargeRing([...CHURN_AND_LOSS, 'workload=']);
  run.jumpTo(10 * SECOND);
  const names = Array.from({ length: 25 }, () => {
    run.press(')');
    const [, name] = /^ (?:Fault: )?(n\d+) (?:crashed|joined)$/.exec(run.screen().split('\n')[2]) ?? [];
    if (name !== undefined) expect(readCloseUp(run.screen()).names).toContain(name);
    return name ?? [];
  });
  expect(names.flat().length).toBeGreaterThan(2);
});
