// What gossip's reasons claim, in terms of the peers' stores and the log of their publications.

import { expect } from 'vitest';
import { parseDuration } from '../../../sim/index.ts';
import type { Claims, Failure, Trace } from './trace.ts';

const formatVersion = (metadata) => metadata && `${metadata.incarnation || ''}.${metadata.version}`.replace(/^\./, '');

/** The metadata of the origin that the holder has now, if any. */
const findStored = (trace: Trace, holder: string, origin: string) =>
  trace.process(holder).state.store.find((entry) => trace.nameOf(entry.origin) === origin)?.metadata;

const listPublications = (trace: Trace, origin: string) =>
  trace.notes.filter(({ name, note }) => name === origin && note.kind === 'updated');

/** The failure must be about this peer: the violation names it, or the result is wrong about it. */
function expectRelevant(trace: Trace, { record, violators }: Failure, origin: string): void {
  const { address, boot, state } = trace.process(origin);
  if (record === undefined) expect(violators).toContain(origin);
  else if (record.operation.kind === 'filesOf') expect(record.operation.origin, 'the subject').toBe(address);
  else {
    const { members, holders } = record.outcome;
    const isListed = (members ?? holders).some((each) => each.origin === address);
    const qualifies = members
      ? boot.publishes || address === record.issuer
      : state.folder.includes(record.operation.file);
    expect(isListed, 'the result lists it').not.toBe(trace.isAlive(origin) && qualifies);
  }
}

export const claims: Claims = {
  'NAME stopped AGO, without notifying the others'(trace, failure, origin, ago) {
    expectRelevant(trace, failure, origin);
    trace.expectStop(origin, ago);
    expect(trace.isAlive(origin), 'it is alive').toBe(false);
  },

  'NAME still had version (\\S+) of NAME'(trace, _, holder, version, origin) {
    expect(formatVersion(findStored(trace, holder, origin))).toBe(version);
  },

  'NAME (?:had no metadata|still had version (\\S+)) of NAME, which published version (\\S+) AGO'(
    trace,
    failure,
    holder,
    old,
    origin,
    latest,
    ago,
  ) {
    expectRelevant(trace, failure, origin);
    const { us, note } = listPublications(trace, origin).at(-1);
    expect([formatVersion(findStored(trace, holder, origin)), formatVersion(note.own)]).toEqual([old, latest]);
    expect(old).not.toBe(latest);
    trace.expectTime(ago, us);
  },

  'NAME had not scanned its folder yet, so no peer could know its files'(trace, failure, origin) {
    expectRelevant(trace, failure, origin);
    expect(trace.process(origin).boot.publishes, 'it will scan it').toBe(true);
    expect(listPublications(trace, origin)).toEqual([]);
  },

  'NAME had not scanned its folder since its restart'(trace, failure, origin) {
    expectRelevant(trace, failure, origin);
    const { startedAtUs, incarnation } = trace.process(origin);
    expect(incarnation).toBeGreaterThan(1);
    expect(listPublications(trace, origin).filter(({ us }) => us >= startedAtUs)).toEqual([]);
  },

  'NAME is not a publisher, so it does not scan its folder'(trace, failure, origin) {
    expectRelevant(trace, failure, origin);
    expect(trace.process(origin).boot.publishes).toBe(false);
  },

  'NAME had not published its latest files yet'(trace, failure, origin) {
    expectRelevant(trace, failure, origin);
    const { file } = failure.record.operation;
    const select = (files: string[]) => files.filter((each) => each === (file ?? each));
    const published = listPublications(trace, origin).at(-1).note.own.files;
    expect(select(published)).not.toEqual(select(trace.process(origin).state.folder));
  },

  'Peers scan their folders (?:only once|every (\\S+))'(trace, _, period) {
    const { updates, t1 } = trace.run.plan.rawScenario.config;
    expect(period && parseDuration(period)).toBe(updates === 'once' ? undefined : parseDuration(t1));
  },

  'NAME restarted AGO'(trace, failure, origin, ago) {
    expectRelevant(trace, failure, origin);
    expect(trace.lastStop(origin)).toBeDefined();
    trace.expectTime(ago, trace.process(origin).startedAtUs);
  },

  'NAME still has version (\\d+) from before the restart, so it rejects version (\\d+) as older'(
    trace,
    { sentences },
    holder,
    old,
    latest,
  ) {
    const [origin] = sentences[0].split(' ');
    const [stored, publications] = [findStored(trace, holder, origin), listPublications(trace, origin)];
    expect([stored.version, publications.at(-1).note.own.version]).toEqual([Number(old), Number(latest)]);
    expect(Number(old)).toBeGreaterThan(Number(latest));
    expect(publications.find(({ note }) => note.own === stored).us).toBeLessThanOrEqual(trace.lastStop(origin).us);
  },

  'A partition separated NAME from NAME'(trace, _, ...names) {
    const [one, other] = names.map((name) => trace.process(name).address);
    const separates = ({ sides }) => {
      const [first, second] = [one, other].map((address) => sides.find((side) => side.includes(address)));
      return first !== undefined && second !== undefined && first !== second;
    };
    expect(trace.run.partitions().some(separates)).toBe(true);
  },
};

export const needsReason = (_: Trace, { record }: Failure) =>
  record === undefined || ['ghost', 'missing'].includes(record.judgement.verdict);
