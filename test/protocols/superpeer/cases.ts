// Generates the cases of `guarantees.test.ts`: the cases of any file-sharing network, with the
// settings, the operations and the overlays of superpeers.

import * as fc from 'fast-check';
import { anySubsetOf, settingsOrDefaults } from '../../support/protocols/conditions.ts';
import type { TimedAction } from '../../support/protocols/faults.ts';
import type { Scenario, Settings } from '../../support/protocols/scenarios.ts';
import * as sharing from '../common/sharing-cases.ts';

export * from '../common/sharing-cases.ts';

export const SUPERPEERS = ['superpeer-1', 'superpeer-2', 'superpeer-3', 'superpeer-4'];

// --- Settings ---

const POLICIES = [{ balancer: false }, { balance: 'leastLoaded' }, { strikes: 1 }, { transferTime: '0s' }];
const TIMES = [
  { pingTimeout: '800ms', keepAliveEvery: '1500ms', peerPingEvery: '1500ms', phase: 'together' },
  { requestTimeout: '800ms', retryEvery: '1s' },
];

/** Settings on which no guarantee depends. */
export const options = settingsOrDefaults(...POLICIES, ...TIMES, { redundancy: 2 }, { forward: 'sequential' });
/** No superpeer has a partner, and a search asks all neighbours at once. */
export const optionsWithoutPartners = settingsOrDefaults(...POLICIES, ...TIMES);
/** Settings that leave the periods and timeouts of pings at their defaults. */
export const policies = anySubsetOf(...POLICIES);

// --- Networks ---

/** Each member has one file, which has the member's name. */
export const soleHolders = sharing.membersWith(({ name }) => [name]);

const edgeToParent = (vertex: number) =>
  sharing.between(Math.max(0, vertex - 2), vertex - 1).map((parent) => [parent, vertex]);
const tree = fc.tuple(...[1, 2, 3, 4, 5].map(edgeToParent));
const edge = fc.subarray([0, 1, 2, 3, 4, 5], { minLength: 2, maxLength: 2 });

/** The edges of a connected graph of the vertices 0 to 5: a tree, and some more edges that make cycles. */
export const overlay = fc.tuple(tree, sharing.upTo(4, edge)).map((edges) => edges.flat());

// --- Steps ---

/** No client removes the uploaded file: the model cannot know when a failed upload takes effect. */
const upload = sharing.operation('upload', fc.constant('upload'));
const anyFile = fc.constantFrom(...sharing.FILES, 'upload');
export const search = sharing.operation('search', anyFile);
export const download = sharing.operation('download', anyFile);
const list = fc
  .tuple(fc.constantFrom('listResources', 'listSuperpeers', 'whichSuperpeer'), sharing.member)
  .map(([kind, node]) => sharing.query(kind, node));
const replace = fc
  .tuple(sharing.member, sharing.file, sharing.file)
  .map(([node, resource, into]) => ({ action: { changeResource: { node, resource, into } } }));

export const read = fc.oneof(search, search, download, list);
export const write = fc.oneof(sharing.change, sharing.change, replace, upload);
export const writeOrRead = fc.oneof(write, write, read);
export const anyStep = fc.oneof(read, read, read, write, write, fc.oneof(sharing.join, sharing.leave));

/** A search for the file of one of the `soleHolders`. */
export const searchForSoleCopy = sharing.operation('search', sharing.member);

/** One of these superpeers crashes, and may restart. */
export const crashAmong = (names: readonly string[]) =>
  fc
    .tuple(fc.constantFrom(...names), fc.constantFrom(0.1, 0.6, 3, Infinity), sharing.crashKind)
    .map((drawn) => sharing.crashOf(...drawn));

interface Network extends sharing.SharingCase {
  readonly conditions: sharing.Conditions;
  /** Default: `hardened`. */
  readonly variant?: string;
  /** Default: 4. */
  readonly superpeers?: number;
  readonly options?: Settings;
  readonly faults?: readonly TimedAction[];
}

/** The members register with their superpeers, and the run ends 5 s after the script. */
export function networkScenario(drawn: Network): Scenario {
  const { variant = 'hardened', conditions, superpeers = 4, options, members, faults = [], script } = drawn;
  const peers = members.map(({ name, files, home }) => [name, { files, via: `superpeer-${1 + (home % superpeers)}` }]);
  return {
    variant,
    ...conditions,
    config: { superpeers, ...options },
    participants: Object.fromEntries(peers),
    duration: sharing.durationOf(script, 5),
    faults,
    script: sharing.toScript(script),
  };
}
