// What Chord should tell its clients. The model is a sorted list of identifiers and a list of uploads.
// It uses no code of the protocol or its judge, and no state of a peer.

import { expect } from 'vitest';
import type { ChordTypes } from '../../../protocols/chord/types.ts';
import { type Call, describeCall } from '../../support/protocols/model-based.ts';
import { ID_BITS } from './cases.ts';

type Calls = readonly Call<ChordTypes>[];

/** All members in clockwise order, beginning with the owner of the key. */
function clockwiseFrom(key: number, members: readonly number[]): number[] {
  return [...members.filter((id) => id >= key), ...members.filter((id) => id < key)];
}

export const callsOf = (kind: string, calls: Calls) => calls.filter(({ operation }) => operation.kind === kind);

/** Each member reports its true neighbours and fingers, and finds the owner of any key. */
export function expectIdealRing(calls: Calls, members: readonly number[], listLength: number): void {
  const owner = (key: number) => clockwiseFrom(key % (1 << ID_BITS), members)[0];
  const fingersOf = (id: number) => Array.from({ length: ID_BITS }, (_, i) => owner(id + (1 << i)));
  const responders = callsOf('fingerTable', calls).map(({ node }) => Number(node));
  expect(new Set(responders), 'members').toEqual(new Set(members));
  for (const call of calls) {
    const { operation, outcome } = call;
    const id = Number(call.node);
    const expectIds = (peers, ids) =>
      expect(peers?.map((peer) => peer?.id).join(), describeCall(call)).toBe(ids.join());
    if (operation.kind === 'lookup') {
      expectIds([outcome?.owner], [owner(operation.key)]);
      // Each hop gets at least as close to the key as the best finger does.
      const rank = (member: number) => clockwiseFrom(operation.key, members).indexOf(member);
      const path = [id, ...outcome.route.path.map((peer) => peer.id)];
      const shortHops = path.slice(1).filter((to, i) => fingersOf(path[i]).some((finger) => rank(finger) > rank(to)));
      expect(shortHops, describeCall(call)).toEqual([]);
    }
    if (operation.kind === 'info') {
      expectIds(outcome?.successors, clockwiseFrom(id + 1, members).slice(0, listLength));
      if (members.length > 1) expectIds([outcome.predecessor], clockwiseFrom(id, members).slice(-1));
    }
    if (operation.kind === 'fingerTable') {
      const reported = outcome?.fingers.map(({ peer }) => peer);
      expectIds(reported, fingersOf(id));
    }
  }
}

/** For rings with hashed identifiers: all peers report their true neighbours, and lookups are correct. */
export function expectOneRing(calls: Calls, size: number): void {
  const infos = callsOf('info', calls);
  const members = infos.map(({ outcome }) => outcome?.me.id).sort((a, b) => a - b);
  expect(members, 'members').toHaveLength(size);
  for (const call of infos) {
    const { me, successors, predecessor } = call.outcome;
    const others = clockwiseFrom(me.id + 1, members);
    expect([successors[0]?.id, predecessor?.id], describeCall(call)).toEqual([others[0], others.at(-2)]);
  }
  for (const call of callsOf('lookup', calls))
    expect(call.outcome?.owner?.id, describeCall(call)).toBe(clockwiseFrom(call.operation.key, members)[0]);
}

/**
 * The sizes that a download may return. An acknowledged upload replaces the uploads that were
 * acknowledged before it began. An upload without an acknowledgement may take effect at any time.
 */
export function currentSizes(download: Call<ChordTypes>, history: Calls): number[] {
  const uploads = callsOf('upload', history).filter(
    ({ operation, startUs }) => operation.file.name === download.operation.name && startUs < download.startUs,
  );
  const acknowledged = uploads.filter(({ outcome }) => outcome?.kind === 'stored');
  const replaced = acknowledged.filter(({ endUs }) => acknowledged.some(({ startUs }) => endUs < startUs));
  return uploads.filter((upload) => !replaced.includes(upload)).map(({ operation }) => operation.file.bytes);
}

/** Downloads return current contents, which exactly the owner and its next successors store. */
export function expectFilesInPlace(calls: Calls, history: Calls, members: readonly number[], replicas: number): void {
  for (const download of callsOf('download', calls)) {
    const { key, name } = download.operation;
    const bytes = download.outcome?.file?.bytes;
    expect(currentSizes(download, history), describeCall(download)).toContain(bytes);
    const copies = callsOf('info', calls).flatMap(({ node, outcome }) =>
      outcome.files.filter((file) => file.name === name).map((file) => `${file.bytes} bytes at ${node}`),
    );
    const holders = clockwiseFrom(key, members).slice(0, replicas);
    expect(copies.sort(), `replicas of ${name}`).toEqual(holders.map((id) => `${bytes} bytes at ${id}`).sort());
  }
}
