// Generates the cases of `guarantees.test.ts`: the cases of any file-sharing network, with the
// settings and the operations of supernodes.

import * as fc from 'fast-check';
import { settingsOrDefaults } from '../../support/protocols/conditions.ts';
import type { TimedAction } from '../../support/protocols/faults.ts';
import type { Scenario, Settings } from '../../support/protocols/scenarios.ts';
import * as sharing from '../common/sharing-cases.ts';

export * from '../common/sharing-cases.ts';

export const SUPERNODES = ['supernode-1', 'supernode-2', 'supernode-3'];

/** The number of supernodes. */
export const supernodes = sharing.between(1, 3);

/** Settings on which no guarantee depends. */
export const options = settingsOrDefaults(
  { strikes: 1 },
  { missCounted: 'atNextEvaluation' },
  { retries: 0 },
  { supernodesPerHost: 2 },
  { locationTries: 1 },
  { healthTimeout: '2s' },
  { searchTimeout: '500ms' },
  { requestTimeout: '1s' },
  { retryEvery: '2s' },
  { phase: 'together' },
);

/** A client asks a node for a file. */
export const find = sharing.operation('find');
export const findMany = fc
  .tuple(sharing.member, fc.shuffledSubarray(sharing.FILES, { minLength: 2 }))
  .map(([node, resources]) => ({ action: { findMany: { node, resources } } }));
/** A client asks the first supernode for a file. */
export const search = sharing.operation('search', sharing.file, fc.constant('supernode-1'));
/** A client asks a node for its own files. */
const list = sharing.member.map((node) => sharing.query('list', node));

export const changeOrFind = fc.oneof(sharing.change, sharing.change, find, findMany);

const joinOrStop = fc.oneof(sharing.join, sharing.leave, sharing.crash);
export const anyStep = fc.oneof(find, find, search, list, sharing.change, sharing.change, joinOrStop);

/** The second or the third supernode crashes for good. */
export const supernodeCrash = fc.constantFrom(sharing.crashOf('supernode-2'), sharing.crashOf('supernode-3'));

/** Each supernode lists the nodes that it believes to be alive. */
export const listNodesAt = (atS: number) => SUPERNODES.map((name) => ({ atS, ...sharing.query('alive', name) }));

interface Network extends sharing.SharingCase {
  readonly conditions: sharing.Conditions;
  /** Default: `hardened`. */
  readonly variant?: string;
  /** Default: 3. */
  readonly supernodes?: number;
  readonly options?: Settings;
  readonly faults?: readonly TimedAction[];
}

/** The members register with their supernodes, and the run ends 25 s after the script. */
export function networkScenario(drawn: Network): Scenario {
  const { variant = 'hardened', conditions, supernodes = 3, options, members, faults = [], script } = drawn;
  const nodes = members.map(({ name, files, home }) => [
    name,
    { files, supernode: `supernode-${1 + (home % supernodes)}` },
  ]);
  return {
    variant,
    ...conditions,
    config: { supernodes, wanted: sharing.FILES, ...options },
    participants: Object.fromEntries(nodes),
    duration: sharing.durationOf(script, 25),
    faults,
    script: sharing.toScript(script),
  };
}
