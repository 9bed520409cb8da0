import { describe, expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const ring = (more = '', config = '') => `
system: chord
duration: 4m
config: { idBits: 6, ids: [2, 9, 16, 23, 30, 36, 45, 52], replicas: 2, ${config} }
faults:
  - { at: 10s, partition: { between: [['2', '16', '30', '45'], rest], for: 60s } }
${more}`;

function open(text: string, time: string, size = SMALL) {
  const run = openScenario(text, { size });
  run.press(...at(time));
  const listRegions = () =>
    run
      .view()
      .scene.split?.regions.map(
        ({ name, members }) => `${name}: ${members.map((each) => run.view().texts.name(each)).join(' ')}`,
      );
  return { ...run, listRegions };
}

describe('a ring', () => {
  test('has a region for each side only from the cut until its rings have merged', () => {
    const { press, listRegions } = open(ring(), '9s');
    expect(listRegions()).toBeUndefined();
    press(...at('11s'));
    expect(listRegions()).toEqual(['side A: 2 16 30 45', 'side B: 9 23 36 52']);
    press(...at('4m'));
    expect(listRegions()).toBeUndefined();
  });

  test('stays two rings without a wall, if nothing merges them', () => {
    const { listRegions, picture } = open(ring('', 'reunite: off'), '3m');
    expect(listRegions()).toEqual(['ring 1: 2 16 30 45', 'ring 2: 9 23 36 52']);
    expect(picture().plain()).not.toContain('▒');
  });

  test('is not split again when later crashes take away all pointers between the former sides', () => {
    const text = ring("  - { at: 200s, crash: ['23', '52'] }").replace("'16', '30', '45'", "'9', '16', '23'");
    expect(open(text, '200.1s').listRegions()).toBeUndefined();
  });

  test('marks the pointers through the wall, and none that is right on its own side', () => {
    const { press, view } = open(ring(), '10.001s');
    const listWrong = () => view().scene.callouts.flatMap(({ kind, words }) => (kind === 'wrong' ? words : []));
    expect(listWrong()).toEqual(new Array(8).fill('cut off'));
    press(...at('60s'));
    expect(listWrong()).toEqual([]);
  });

  test('names a key and its owner on each side', () => {
    const { scene, texts } = open(ring(), '60s').view();
    const { key, owners } = scene.split.rings.disputed;
    const expected = [
      [2, 16, 30, 45],
      [9, 23, 36, 52],
    ].map((ids) => String(ids.find((id) => id >= key) ?? ids[0]));
    expect(owners.map((each) => texts.name(each))).toEqual(expected);
  });

  test('of many peers calls each of those its owner, and the key nothing else', () => {
    const text = "system: chord\nnodes: 16\nduration: 2m\nfaults: [{ at: 1s, partition: ['0-6', rest] }]";
    const picture = open(text, '90s').picture().plain();
    expect(picture.match(/owns( \d+)?/g)).toHaveLength(2);
    expect(picture).not.toContain('asks');
  });

  test('keeps its finger tables on a wide screen, and on a small one has those of the selected peer', () => {
    expect(open(ring(), '60s', MIDDLE).screen()).toMatch(/Finger tables.*Side A.*▒ Side B/s);
    const { screen, select } = open(ring(), '60s');
    expect(screen()).not.toContain('Finger');
    select('16');
    expect(screen()).toMatch(/Side A.*▒ Side B.*48 .*2/s);
    expect(screen()).toMatch(/finger/i);
  });

  test('has the version of each side in its table of files', () => {
    const upload = (time: string, node: number) => `{ at: ${time}, upload: { node: '${node}', file: notes.txt } }`;
    const script = `script: [${upload('2s', 2)}, ${upload('55s', 2)}, ${upload('60s', 9)}]`;
    const rows = open(ring(script), '61s')
      .screen()
      .matchAll(/(\d+) +(side .) +■(v\d)/g);
    // The key is 32.
    expect([...rows].map((row) => row.slice(1).join(' '))).toEqual([
      '45 side A v2',
      '2 side A v2',
      '36 side B v3',
      '52 side B v3',
    ]);
  });

  test('of many peers has a close-up within one side', () => {
    const text = "system: chord\nnodes: 40\nduration: 2m\nfaults: [{ at: 1s, partition: ['0-14', rest] }]";
    const { closeUp } = open(text, '90s', MIDDLE).view();
    expect(new Set(closeUp.peers.map(({ process }) => (process < 15 ? 'side A' : 'side B')))).toEqual(
      new Set([closeUp.side]),
    );
    expect(closeUp.peers.flatMap(({ pointers }) => pointers.flatMap(({ flaw }) => flaw ?? []))).toEqual([]);
  });
});

const greeters = (fault: string) => `system: greeters\nduration: 9s\nnodes: 6\nfaults: [{ at: 1s, ${fault} }]`;

test.each([
  ["partition: ['0-1', rest]", 2, '▒ no message passes'],
  ["partition: { between: ['0-1', rest], one-way: true }", 2, '▒ messages pass only from B to A'],
  ["isolate: '0-2'", 4, '▒ no message passes'],
  ["isolate: '0-3'", undefined, 'isolated: greeter-0, greeter-1, greeter-2, greeter-3'],
  ['partition: [greeter-0, greeter-1]', undefined, 'link down: greeter-0 | greeter-1'],
])('a system without a scene, after "%s", has %s regions', (fault, count, legend) => {
  const { listRegions, picture } = open(greeters(fault), '2s');
  expect(listRegions()?.length).toBe(count);
  expect(picture().plain()).toContain(legend);
});

describe('the card of the selected process', () => {
  const readBeliefs = (text: string, time: string, name: string) => {
    const { select, view } = open(text, time);
    select(name);
    const rows = view().scene.card?.filter(([title]) => /^(Thinks|Suspects)/.test(title)) ?? [];
    return rows.map(([title, words]) => `${title} ${plainText(words)}`);
  };
  const cut = (system: string, setup: string, side: string) =>
    `system: ${system}\nvariant: hardened\nduration: 2m\n${setup}\nfaults: [{ at: 20s, partition: [[${side}], rest] }]`;
  const gossip = cut(
    'gossip',
    'participants: { a: {}, b: {}, c: {} }\nconfig: { t1: 5s, t2: 1s, suspicion: 15s, expiry: 25s }',
    'a, b',
  );
  const servers = (role: string, key: string) =>
    cut(role, `participants: { s: { role: ${role} }, t: { role: ${role} }, a: { ${key}: s } }`, 's');

  test.each([
    ['gossip, at the cut', gossip, '20.001s', 'a', ['Thinks alive c ✗ up, but cut off', 'Thinks alive b ✓ up']],
    ['gossip, later', gossip, '90s', 'a', ['Thinks dead c ✗ up, but cut off', 'Thinks alive b ✓ up']],
    ['a supernode', servers('supernode', 'supernode'), '20.001s', 's', ['Thinks alive a ✗ up, but cut off']],
    ['a superpeer', servers('superpeer', 'via'), '90s', 's', ['Thinks dead t ✗ up, but cut off']],
    ['a user of news', cut('news', 'nodes: 1', 'user1'), '21s', 'user1', ['Thinks alive agent1 ✗ up, but cut off']],
    ['Chord, without a fault', ring(), '5s', '2', []],
    ['Chord, after a crash', ring("  - { at: 5s, crash: '9' }"), '5.001s', '2', ['Thinks alive 9 ✗ crashed']],
  ])('has its beliefs beside the truth: %s', (_, text, time, name, expected) => {
    expect(readBeliefs(text, time, name)).toEqual(expected);
  });
});

test('a side with little room says in words how many of its requests had no result', () => {
  const { screen } = open(
    `{ system: news, variant: hardened, nodes: 2, duration: 2m, faults: { at: 5s, partition: [[database, agent1, user1], rest] },
      config: { areas: [sport, science], agents: 2, services: 2, replicas: 1, standby: true },
      script: [{ at: 10s, read: { node: user1, area: sport } }, { at: 20s, read: { node: user2, area: sport } }] }`,
    '90s',
  );
  expect(screen()).toMatch(/Side A +1 no result +▒ Side B +1 correct/);
});

test('the scores of all sides have the same form', () => {
  const lookups = ['2', '9'].map((node) => `{ at: 50s, lookup: { node: '${node}', key: 1 } }`);
  // Key 1 belongs to 2, which is on side A.
  const { regions } = open(ring(`script: [${lookups}]`), '60s').view().scene.split;
  const [a, b] = regions.map(({ titles }) => titles.map(plainText));
  const named = a.flatMap((title, index) => (title.startsWith('Side') ? [[title, b[index]]] : []));
  expect(named.at(-1)).toEqual(['Side A  1 correct', 'Side B  1 wrong']);
});

test('each side of a matrix has its latest request, and says why that was wrong', () => {
  const { screen } = open(
    `{ system: gossip, duration: 1m, participants: { a: { files: [x] }, b: {}, c: {}, d: {}, e: {} },
      config: { t1: 1s, t2: 1s, t3: 1s, expiry: 10s }, faults: { at: 5s, partition: [[a], rest] },
      script: [{ at: 30s, whoHas: { node: a, file: x } }, { at: 31s, whoHas: { node: b, file: x } }] }`,
    '50s',
  );
  expect(screen()).toMatch(/Side A {2}1 correct {2}last: ✓ who has x\? → a/);
  expect(screen()).toMatch(/Side B {2}0 correct, 1 wrong {2}last: ✗ leaves out peers that have x: a/);
});

test('news says when its primary has lost acknowledged items', () => {
  const { screen } = open(
    `{ system: news, variant: hardened, nodes: 2, duration: 1m, config: { areas: [sport] },
      script: [{ at: 2s, publish: { node: user1, area: sport, text: goal } }],
      faults: [{ at: 1s, disk: { nodes: database, writes: lost } }, { at: 5s, crash: { nodes: database, restart: after 1s } },
        { at: 9s, partition: [[user1], rest] }] }`,
    '20s',
  );
  expect(screen()).toMatch(/Acknowledged items are lost/);
  expect(screen()).toContain('1 lost');
});

test('the legend of news names the ends of the lost message that is drawn', () => {
  const { screen } = open(
    `{ system: news, variant: hardened, nodes: 2, duration: 1m, config: { areas: [sport], agents: 1, standby: true },
      faults: { at: 5s, partition: [[user1], rest] }, workload: { read: { every: 2s, by: user1, area: sport } } }`,
    '40s',
  );
  expect(screen()).toMatch(/×▒.*× lost: user1 → agent/s);
});
