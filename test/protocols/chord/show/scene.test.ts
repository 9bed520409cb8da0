// The view and the scene of given rings, in full. `-u` writes the new text.

import { describe, expect, test } from 'vitest';
import { plainText } from '../../../../player/wording/rich-text.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { viewRing } from '../../../../protocols/chord/show/view.ts';
import type { ChordTypes, Operation } from '../../../../protocols/chord/types.ts';
import type { Arrow, Scene, SceneFocus, ViewFocus } from '../../../../sim/protocol.ts';
import { sections } from '../../../support/protocols/words.ts';
import { at, openScenario } from '../../../support/ui/open-scenario.ts';
import { files } from '../peers.ts';
import { DOWN, found, type Moment, recordOf, routeTo, worldOf } from '../stub-world.ts';

const GIVEN_IDS = [0, 16, 17, 32, 48];
const LOOKUP: Operation = { kind: 'lookup', key: 40 };
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);

function sceneOf(moment: Moment, focus: Partial<SceneFocus<ChordTypes>> = {}, ids = GIVEN_IDS): Scene {
  const { world, judged } = worldOf(ids, moment);
  const shown = ids.map((id) => world.process(id)).reverse();
  const usual = {
    selected: null,
    followed: null,
    isHeld: false,
    arrows: [],
    answers: [],
    named: new Set<number>(),
    shown,
  };
  return chord.scene?.(world, judged, { ...usual, ...focus }) as Scene;
}

function viewOf(moment: Moment, focus: Partial<ViewFocus> = {}, ids = GIVEN_IDS) {
  const { world, judged } = worldOf(ids, moment);
  return viewRing(world, judged, { selected: null, ...focus });
}

function arrow(to: number, kind = 'nextHop', fate: Arrow['fate'] = 'arrived'): Arrow {
  return { from: 48, to, message: { kind }, reply: null, step: 1, fate, isWrong: false, words: [] };
}

/** A line for each field, and for each item of a long list. */
function linesOf(picture: object): string[] {
  return Object.entries(picture).flatMap(([key, value]) => {
    const text = JSON.stringify(value);
    return Array.isArray(value) && text.length > 100
      ? [`${key}:`, ...value.map((item) => `  ${JSON.stringify(item)}`)]
      : [`${key}: ${text}`];
  });
}

const TROUBLE: Moment = {
  placed: [5, 40, 60],
  peers: {
    0: {
      name: 'ana',
      list: [17, 32, -33],
      fingers: [17, 17, null, null, 16, 32],
      before: null,
      directory: { shared: files(5), downloaded: files(7) },
    },
    17: { phase: 'leaving' },
    32: DOWN,
  },
};

test('the scenes and views of given rings', async () => {
  const answers = [recordOf(48, LOOKUP, found(40, 48), 'correct', 3), recordOf(0, LOOKUP, null, 'aborted', 4)];
  const text = sections({
    'scene: an ideal ring': linesOf(sceneOf({ placed: [8] }, { selected: 16, answers })),
    'scene: a crash, a leaver and a peer that is skipped': linesOf(sceneOf(TROUBLE, { selected: 0 })),
    'view: the same': linesOf(viewOf(TROUBLE, { selected: 0 })),
    'scene: a newcomer, a peer that left, and padding': linesOf(
      sceneOf(
        {
          peers: {
            0: { list: [-1] },
            16: { phase: 'joining', list: [], fingers: [], before: null },
            17: { status: 'gone' },
          },
        },
        { selected: 16 },
      ),
    ),
    'view: no member': linesOf(viewOf({ peers: { 0: DOWN, 16: DOWN } }, { selected: 16 }, [0, 16])),
    'scene: a right answer': linesOf(
      sceneOf(
        {},
        {
          followed: recordOf(48, LOOKUP, found(40, 48, 16, 32), 'correct'),
          arrows: [arrow(16), arrow(17, 'nextHop', 'lost'), arrow(0, 'ping'), arrow(32, 'findSuccessor'), arrow(16)],
        },
      ),
    ),
  });
  await expect(text).toMatchFileSnapshot('testdata/scenes-and-views.txt');
});

describe('a scene', () => {
  const asker = ['48', 'followed'];
  const sought = ['key 40', 'sought'];
  const keysIn = ({ marks }: Scene) => marks.filter(({ word }) => word === 'key').length;

  test('counts the rings', () => {
    expect(sceneOf({ peers: { 0: { list: [0] }, 16: { list: [16] } } }, {}, [0, 16]).facts?.[1]).toEqual([
      ['2 rings', 'wrong'],
    ]);
  });

  test('says who asks, until there is a verdict', () => {
    const scenes = [
      recordOf(48, LOOKUP),
      recordOf(48, LOOKUP, { kind: 'notFound', route: routeTo(40) }, 'failed'),
      recordOf(48, { kind: 'download', key: 40, name: 'f40' }),
      recordOf(48, { kind: 'info' }),
    ].map((followed) => sceneOf({}, { followed }));
    expect(scenes.map(({ now }) => now)).toEqual([[asker, ' looks up ', sought, '.'], undefined, undefined, undefined]);
    expect(scenes.map(({ bars, hint }) => [bars?.length, hint !== undefined])).toEqual([
      [1, true],
      [1, true],
      [1, true],
      [undefined, false],
    ]);
  });

  test('blames the last hop for a wrong answer', () => {
    const { now, arrows } = sceneOf(
      {},
      {
        followed: recordOf(48, LOOKUP, found(40, 0), 'wrong'),
        arrows: [arrow(16), arrow(17), arrow(32), arrow(0, 'ping')],
      },
    );
    expect(now).toEqual([asker, ' looked up ', sought, ': 0 is the ', ['wrong', 'wrong'], ' node.']);
    expect(arrows?.map(({ isWrong }) => isWrong)).toEqual([false, false, true, false]);
  });

  test('draws all keys of up to 32 keys and members, and otherwise those of the selected peer', () => {
    expect([32, 33].map((count) => keysIn(sceneOf({ placed: upTo(count) })))).toEqual([32, 0]);
    expect([32, 33].map((count) => keysIn(sceneOf({ placed: [0] }, {}, upTo(count))))).toEqual([1, 0]);
    expect(keysIn(sceneOf({ placed: upTo(33) }, { selected: 16 }))).toBe(16);
  });
});

test('a member without a successor counts as wrong, and a newcomer does not', () => {
  const factsOf = (peers: Moment['peers']) => sceneOf({ peers }).facts?.join();
  expect(factsOf({ 16: { list: [] } })).toContain('1 wrong successor');
  expect(factsOf({ 0: { list: [17] }, 16: { phase: 'joining', list: [] } })).not.toContain('wrong successor');
});

describe('after a fault', () => {
  function openRing(keys: string, time: string) {
    const run = openScenario(`{ system: chord, duration: 5m, ${keys},
      config: { idBits: 6, ids: [2, 9, 16, 23, 30, 36, 45, 52, 57, 61], routeBy: fingers } }`);
    run.press(...at(time));
    return run;
  }
  const listUsed = (run) => run.view().scene.tables[0].rows.flatMap(({ isUsed, cells }) => (isUsed ? cells[0] : []));

  test('a repaired finger is not marked as used by an earlier lookup', () => {
    // Peer 2 finds its finger 36 dead, and takes 45 from its successor list. Later, 45 replaces that finger.
    const run = openRing('script: { at: 2s, lookup: { node: 2, key: 50 } }, faults: { at: 1.9s, crash: 36 }', '4s');
    expect(listUsed(run)).toEqual([]);
    run.press(...at('4m'));
    expect(run.view().scene.tables[0].rows[5].cells[2]).toBe('45');
    expect(listUsed(run)).toEqual([]);
  });

  test('a peer that has restarted and is joining is not called failed', () => {
    const run = openRing('faults: { at: 1s, crash: { nodes: 9, restart: after 10ms } }', '1005ms');
    run.select('2');
    const readSuccessor = () => plainText(Object.fromEntries(run.view().scene.card).Successor);
    expect(readSuccessor()).toBe('9 (failed)');
    run.press(...at('1020ms'));
    expect(readSuccessor()).toBe('9 (joining)');
  });

  test('each wrong successor that the heading counts has a link between two drawn nodes', () => {
    const run = openScenario(`{ system: chord, nodes: 48, duration: 1m, config: { idBits: 10, stabilize: 30s },
      faults: { at: 1s, crash: any 6 } }`);
    run.press(...at('5s'));
    const { facts, links, marks } = run.view().scene;
    const drawn = links.filter(({ kind, to }) => kind === 'wrong' && marks.some(({ process }) => process === to));
    expect(facts.map(plainText)).toContain(`${drawn.length} wrong successors`);
  });
});
