// Files: where they are put, found, copied, handed over and lost.

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import {
  ALONE,
  answer,
  asked,
  conversations,
  file,
  files,
  fire,
  type Given,
  LOST,
  ownerIs,
  p,
  REFUSED,
  request,
  SILENCE,
  timer,
} from '../conversation.ts';
import { Script } from '../script.ts';

const IDS = [5, 15, 25, 35, 45, 55];
const fileArgs = (key: number) => ({ file: `K${key}`, key });

function ring(settings: Readonly<Record<string, unknown>> = {}, variant = 'paper'): Script {
  return Script.still(variant, 6, IDS, { successors: 3, replicas: 3, ...settings });
}

/** The peers that hold the key. */
function holders(script: Script, key: number): readonly number[] {
  const { world } = script.simulation;
  const ids: number[] = [];
  for (let address = 0; address < world.size; address++) {
    const { state, boot } = world.process(address);
    if (world.alive(address) && state.store.some((one) => one.key === key)) ids.push(boot.me.id);
  }
  return ids.sort((a, b) => a - b);
}

describe('upload and download', () => {
  test('a file goes to the successor of its key and to those that follow', () => {
    const script = ring().at(5, 'upload', fileArgs(20));
    expect(script.outcome).toBe('stored K20 at 25, 3 holders, through 15');
    expect(holders(script, 20)).toEqual([25, 35, 45]);
    expect(script.at(55, 'download', fileArgs(20)).outcome).toBe('fetched K20 from 25, through 15');
  });

  test('the owner itself uploads without a transfer, and the copies are made all the same', () => {
    const script = ring().at(25, 'upload', fileArgs(20));
    expect(script.last.outcome).toMatchObject({ kind: 'stored', at: { id: 25 }, holders: 3 });
    expect(holders(script, 20)).toEqual([25, 35, 45]);
  });

  test('a ring smaller than the number of copies holds one on each', () => {
    const script = Script.still('paper', 6, [5, 25], { successors: 3, replicas: 3 }).at(5, 'upload', fileArgs(20));
    expect(script.last.outcome).toMatchObject({ kind: 'stored', holders: 2 });
    expect(holders(script, 20)).toEqual([5, 25]);
  });

  test('a reader goes on to the copies when the owner is dead', () => {
    const script = ring().at(5, 'upload', fileArgs(20));
    script.fail(25);
    expect(script.at(5, 'download', fileArgs(20)).outcome).toBe('fetched K20 from 35, through 15');
    expect(script.verdict).toBe('correct');
  });

  test('a writer goes on to the peer behind a dead owner', () => {
    const script = ring();
    script.fail(25);
    expect(script.at(5, 'upload', fileArgs(20)).outcome).toBe('stored K20 at 35, 3 holders, through 15');
    expect(holders(script, 20)).toEqual([35, 45, 55]);
  });

  test('what was never stored is rightly not found', () => {
    const script = ring().at(5, 'download', fileArgs(20));
    expect(script.outcome).toBe('no such file K20, through 15');
    expect(script.verdict).toBe('correct');
  });

  test('a file whose holders are all dead is lost', () => {
    const script = ring({ replicas: 2 }).at(5, 'upload', fileArgs(20));
    expect(script.violation('no stored key lost')).toBe(null);
    script.fail(25);
    expect(script.violation('no stored key lost')).toBe(null);
    script.fail(35);
    expect(script.violation('no stored key lost')).toBe('no live member has K20 (key 20)');
    script.at(5, 'download', fileArgs(20));
    expect(script.verdict).toBe('lost');
  });

  test('a transfer takes size over bandwidth', () => {
    const script = ring({ bandwidth: '8Mbit/s', replicas: 1 });
    const took = () => (script.last.endUs ?? 0) - script.last.startUs;
    script.at(5, 'upload', { ...fileArgs(20), size: 250_000 });
    expect(took()).toBe(SECOND / 4);
    script.at(55, 'download', fileArgs(20));
    expect(took()).toBe(SECOND / 4);
  });

  test('a holder that crashes in the middle of a transfer is none', () => {
    const script = ring({ bandwidth: '8Mbit/s' });
    const { simulation } = script;
    const ask = (name: string, size = {}) =>
      simulation.inject(
        { kind: 'operation', name, node: [{ kind: 'name', name: '55' }], arguments: { ...fileArgs(20), ...size } },
        name,
      );
    ask('upload', { size: 250_000 });
    simulation.runUntil(simulation.nowUs + 5 * SECOND);
    ask('download');
    simulation.runUntil(simulation.nowUs + SECOND / 8);
    expect(simulation.world.pending()).toHaveLength(1);
    script.fail(25);
    expect(script.outcome).toBe('fetched K20 from 35, through 15');
  });
});

describe('what a peer shares', () => {
  test('comes back with it after a crash, and is published again', () => {
    const script = new Script({
      settings: { idBits: 6, ids: IDS, successors: 3, replicas: 1, stabilize: '1s', repair: 'off' },
      network: { latency: { kind: 'constant', us: 1000 } },
    });
    script.at(5, 'upload', fileArgs(20));
    script.fail(5);
    script.fail(25);
    expect(script.violation('no stored key lost')).not.toBe(null);
    script.simulation.runUntil(script.simulation.nowUs + 20 * SECOND);
    script.restart(5);
    script.simulation.runUntil(script.simulation.nowUs + 20 * SECOND);
    expect(script.state(5).directory.shared.map(({ name }) => name)).toEqual(['K20']);
    expect(holders(script, 20)).toEqual([35]);
    expect(script.violation('no stored key lost')).toBe(null);
  });

  test('is in place from the start of an ideal ring', () => {
    const script = ring({ files: { perPeer: 5 } });
    expect(script.violation('keys in place')).toBe(null);
    expect(script.violation('no stored key lost')).toBe(null);
    const copies = IDS.reduce((sum, id) => sum + script.keys(id).length, 0);
    expect(copies).toBe(IDS.length * 5 * 3);
  });

  test('is published by a newcomer when it has joined', () => {
    const script = ring({ files: { perPeer: 5 } })
      .join(30, 5)
      .at(30, 'stabilize')
      .at(25, 'stabilize');
    const own = script.state(30).directory.shared;
    expect(own).toHaveLength(5);
    for (const { key, name } of own) {
      expect(script.at(5, 'download', { file: name, key }).outcome).toMatch(new RegExp(`^fetched ${name} from`));
    }
  });
});

const upload = (key: number) => asked({ kind: 'upload', file: file(key) });
const download = (key: number) => asked({ kind: 'download', key, name: `f${key}` });
const store = (key: number, copies: number, first: number, forOwner = true) =>
  request({ kind: 'store', files: files(key), copies, first, forOwner });
const fetch = (key: number) => request({ kind: 'fetch', key, name: `f${key}` });
const stored = (holders: number) => answer({ kind: 'stored', holders });
const elsewhere = (id: number) => answer({ kind: 'elsewhere', peer: p(id) });
const NO_FILE = answer({ kind: 'noFile' });
/** A file of 1000 bytes takes a second. */
const SLOW: Given = { settings: { bandwidth: '8kbit/s' } };

test('a file is stored along the chain of successors', async () => {
  const text = conversations({
    'an upload is saved, and sent to the owner': [SLOW, upload(30), stored(2), upload(30)],
    'the uploader is the owner': [{}, upload(20), ownerIs(21), stored(1)],
    'its copy fails': [{}, upload(20), ownerIs(21), REFUSED],
    'there is no peer for a copy': [ALONE, upload(20)],
    'the owner is not found': [LOST, upload(30)],
    'four redirects are followed': [
      {},
      upload(23),
      elsewhere(30),
      elsewhere(29),
      elsewhere(28),
      elsewhere(27),
      elsewhere(32),
    ],
    'the next candidate replaces a dead owner': [{}, upload(30), SILENCE, REFUSED, REFUSED],
    'four times at most': [{ list: [32, 33, 34, 35, 36, 37] }, upload(30), REFUSED, REFUSED, REFUSED, REFUSED, REFUSED],
    'a dead peer that is no candidate has no heir': [{}, upload(23), elsewhere(30), REFUSED],
    'by upload, a peer shares only what it has': [
      {
        ...ALONE,
        settings: { files: { shared: 'by upload' } },
        directory: { shared: [], downloaded: files(3), unshared: files(1, 2) },
      },
      upload(4),
      upload(1),
      upload(1),
      upload(3),
    ],
    'a file that is not published is tried again': [
      { ...LOST, directory: { shared: files(3, 30), downloaded: [] } },
      timer({ kind: 'publish', index: 0 }),
      timer({ kind: 'publish', index: 1 }),
    ],
    'the owner keeps it, and answers at the end of the chain': [
      { list: [-30, 32] },
      store(20, 3, 21),
      stored(2),
      store(20, 2, 21),
      SILENCE,
    ],
    'the chain ends with the last copy, or at its first peer': [{}, store(10, 1, 14, false), store(11, 2, 32, false)],
    'a key up to the predecessor belongs elsewhere': [{}, store(14, 1, 21), store(21, 1, 21)],
    'without a predecessor, any key is taken': [{ before: null }, store(14, 1, 21)],
    'a transfer takes its time': [SLOW, store(20, 2, 21), fire('transferred')],
  });
  await expect(text).toMatchFileSnapshot('testdata/upload.txt');
});

test('a file is fetched from its owner, or from the peers around it', async () => {
  const has = (key: number) => answer({ kind: 'file', file: file(key) });
  const text = conversations({
    'a download is saved once': [SLOW, download(30), has(30), download(30), has(30)],
    'an own file is no download': [{ directory: { shared: files(30), downloaded: [] } }, download(30), has(30)],
    'the peer has it in its store': [{ ...ALONE, store: [30] }, download(30), download(31)],
    'it is the owner, and asks the next peer': [{}, download(20), ownerIs(21, [14, 21, 32]), NO_FILE],
    'the holders of copies are asked, and one more': [
      { list: [32, 38, 42, 48] },
      download(30),
      NO_FILE,
      NO_FILE,
      NO_FILE,
    ],
    'a silent peer might have had it': [{ list: [32, -33, 38] }, download(30), SILENCE, NO_FILE],
    'so might one that is gone, or no member': [
      { list: [32] },
      download(30),
      REFUSED,
      download(30),
      answer({ kind: 'notMember' }),
    ],
    'the owner is not found': [LOST, download(30)],
    'four redirects are followed': [
      {},
      download(23),
      elsewhere(30),
      elsewhere(29),
      elsewhere(28),
      elsewhere(27),
      elsewhere(26),
    ],
    'no peer is asked twice': [{}, download(30), NO_FILE, elsewhere(32)],
    'a holder answers with the file, with its predecessor, or with no': [
      { store: [10] },
      fetch(10),
      fetch(14),
      fetch(15),
    ],
    'the file takes its time': [{ ...SLOW, store: [20] }, fetch(20), fire('transferred')],
  });
  await expect(text).toMatchFileSnapshot('testdata/download.txt');
});
