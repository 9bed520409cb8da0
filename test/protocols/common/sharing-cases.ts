// Generates the cases of the two systems with an index, supernodes and superpeers: four members
// that share three files, and a script of operations, churn and faults.

import fc from 'fast-check';
import { latency } from '../../support/protocols/conditions.ts';
import {
  anyCrash,
  oftenSimultaneous,
  packetLoss,
  partition,
  slowProcess,
  timingFault,
} from '../../support/protocols/faults.ts';

export const MEMBERS = ['ana', 'bob', 'eva', 'leo'];
/** Few names, so that operations often meet on one file. */
export const FILES = ['a', 'b', 'c'];

export interface Member {
  readonly name: string;
  readonly files: readonly string[];
  /** Selects its supernode or superpeer, modulo their number. */
  readonly home: number;
}

/** An entry of a script, with what the model must know about it. */
export interface Step {
  readonly text: string;
  readonly joins?: Omit<Member, 'home'>;
  readonly stops?: { readonly name: string; readonly forS: number };
}

export type TimedStep = Step & { readonly atS: number };

export interface SharingCase {
  readonly members: readonly Member[];
  readonly script: readonly TimedStep[];
}

export const member = fc.constantFrom(...MEMBERS);
export const file = fc.constantFrom(...FILES);
export const variant = fc.constantFrom('hardened', 'described');
export const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));
export const listOf = <T>(item: fc.Arbitrary<T>, maxLength: number) =>
  fc.noBias(fc.array(item, { maxLength, size: 'max' }));

/** Any subset of these settings. A failure shrinks to the settings that it needs. */
export const anyOf = (...settings: string[]) => fc.noBias(fc.subarray(settings));

const files = fc.subarray(FILES, { maxLength: 2 });

export const members: fc.Arbitrary<Member[]> = fc.noBias(
  fc.tuple(...MEMBERS.map((name) => fc.record({ name: fc.constant(name), files, home: fc.nat(11) }))),
);

/** Members with these files. A second copy of a file would hide many bugs. */
export const membersWith = (filesOf: (member: Member) => readonly string[]) =>
  members.map((all) => all.map((one) => ({ ...one, files: filesOf(one) })));

/** A seed, and a network that loses nothing and is fast enough for the default timeouts. */
export const network = fc
  .tuple(
    fc.noShrink(between(1, 9999)),
    fc.oneof(
      fc.constant([]),
      latency(60).map((value) => [`latency: ${value}`]),
    ),
    anyOf('duplicate: 20%', 'bandwidth: 50Mbit/s', 'requests: { transport: udp }'),
  )
  .map(([seed, ...settings]) => `seed: ${seed}, network: { ${settings.flat()} }`);

// --- Steps ---

export function operation(kind: string, resource = file, node = member): fc.Arbitrary<Step> {
  return fc.tuple(node, resource).map(([at, name]) => ({ text: `${kind}: { node: ${at}, resource: ${name} }` }));
}

export const query = (kind: string, node: string): Step => ({ text: `${kind}: { node: ${node} }` });

export const change = fc.oneof(operation('addResource'), operation('removeResource'));

export const join = fc.tuple(fc.noShrink(between(1, 999_999_999)), files).map(([id, files]): Step => {
  return { text: `join: { name: new-${id}, files: [${files}] }`, joins: { name: `new-${id}`, files } };
});

/** Only leo leaves, and leo never crashes: a member that is down would miss the request to leave. */
export const leave = fc.constant<Step>({ text: 'leave: leo', stops: { name: 'leo', forS: Infinity } });

export function crashOf(name: string, forS = Infinity, kind = 'crash'): Step {
  const restart = forS === Infinity ? '' : `, restart: after ${forS}s`;
  return { text: `${kind}: { nodes: ${name}${restart} }`, stops: { name, forS } };
}

/** A crashed process refuses connections, and a crashed host is silent. */
export const crashKind = fc.constantFrom('crash', 'crashHost');

export const crash = fc
  .tuple(fc.constantFrom('ana', 'bob', 'eva'), fc.constantFrom(0.1, 1, 4, Infinity), crashKind)
  .map((drawn) => crashOf(...drawn));

const badDisk = fc
  .tuple(member, fc.constantFrom('writes: refused', 'latency: 700ms'))
  .map(([name, how]): Step => ({ text: `disk: { nodes: ${name}, ${how}, for: 4s }` }));

// --- Scripts ---

/** One step after the other. @param takesS how long the next step waits. */
export function inSequence(step: fc.Arbitrary<Step>, maxLength: number, takesS: (step: Step) => number) {
  return listOf(step, maxLength).map((steps) =>
    steps.map((one, i) => ({ ...one, atS: steps.slice(0, i).reduce((sum, earlier) => sum + takesS(earlier), 2) })),
  );
}

/** Steps at any times in this period, so that they may overlap. */
export function during(fromS: number, untilS: number, step: fc.Arbitrary<Step>, maxLength: number) {
  const timed = fc.tuple(step, between(10 * fromS, 10 * untilS));
  return listOf(
    timed.map(([one, tenths]): TimedStep => ({ ...one, atS: tenths / 10 })),
    maxLength,
  );
}

export function together(...scripts: fc.Arbitrary<readonly TimedStep[]>[]): fc.Arbitrary<TimedStep[]> {
  return fc.tuple(...scripts).map((parts) => parts.flat().sort((a, b) => a.atS - b.atS));
}

export const FAULTS_END_S = 20;

/** Members join, leave, crash and restart, and their disks are slow or full. */
export const churn = during(0, FAULTS_END_S - 4, fc.oneof(crash, crash, join, leave, badDisk), 4);

/** Servers restart, and all processes suffer loss, partitions, pauses, slowness and wrong clocks. */
export function faults(servers: readonly string[]): fc.Arbitrary<string[]> {
  const phase = { members: MEMBERS, servers, endS: FAULTS_END_S };
  const kinds = [partition, packetLoss, timingFault, slowProcess].map((kind) => kind(phase));
  return oftenSimultaneous(listOf(fc.oneof(anyCrash({ ...phase, members: [] }), ...kinds), 6));
}

/**
 * Ana changes her files in two bursts, and may restart after each. A registration may be so late
 * that the next one passes it. At the end, a client searches for each file.
 */
export function changesAndRestarts(searchAt: string) {
  const ana = fc.constant('ana');
  const change = fc.oneof(operation('addResource', file, ana), operation('removeResource', file, ana));
  const restart = fc.constant(crashOf('ana', 0.1));
  const trouble = fc.constantFrom(
    { text: 'delayMessage: { from: ana, message: register, by: 5s, within: 1s }' },
    { text: 'disk: { nodes: ana, writes: refused, for: 3s }' },
  );
  const audit = FILES.map((name) => ({ atS: 14, text: `search: { node: ${searchAt}, resource: ${name} }` }));
  return together(
    during(1, 1.3, trouble, 1),
    during(1, 1.3, change, 5),
    during(2, 2, restart, 1),
    during(5, 5.3, change, 5),
    during(5, 7, restart, 1),
    fc.constant(audit),
  );
}

/** Ana crashes before her slow disk has saved a change. A client searches for the changed file. */
export function unsavedChange(searchAt: string) {
  const write = fc.constantFrom('addResource', 'removeResource').map((kind) => [
    { atS: 1, text: 'disk: { nodes: ana, latency: 6s, for: 2s }' },
    { atS: 2, text: `${kind}: { node: ana, resource: a }` },
    { atS: 7, ...crashOf('ana', 0.1) },
  ]);
  const search = operation('search', fc.constant('a'), fc.constant(searchAt));
  return together(write, during(2, 3, search, 5), during(9, 10, search, 3));
}

export const formatScript = (script: readonly TimedStep[]) =>
  `script: [${script.map(({ atS, text }) => `{ at: ${atS}s, ${text} }`)}]`;

/** The run goes on for this long after the last step. */
export const formatDuration = (script: readonly TimedStep[], afterS: number) =>
  `duration: ${Math.ceil(Math.max(FAULTS_END_S / 2, ...script.map(({ atS }) => atS))) + afterS}s`;

/** The names of a participant with a `count`. */
export const numbered = (name: string, count: number) => Array.from({ length: count }, (_, i) => `${name}-${i + 1}`);

/** How often the most frequent value occurs. */
export const countMostFrequent = <T>(values: readonly T[]) =>
  Math.max(...values.map((value) => values.filter((other) => other === value).length));
