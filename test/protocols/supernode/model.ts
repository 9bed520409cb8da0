// Compares what the clients of supernodes were told with the model of a file-sharing network.

import { expect } from 'vitest';
import { DISK_FULL } from '../../../protocols/common/disk.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import { type Call, describeCall, type Observed } from '../../support/protocols/model-based.ts';
import { FILES, type SharingCase } from '../common/sharing-cases.ts';
import { type Change, expectCorrectResult, type SharingModel, sharingModel } from '../common/sharing-model.ts';

type Run = Observed<SupernodeTypes>;
type SupernodeCall = Call<SupernodeTypes>;

export const modelOf = (run: Run, drawn: SharingCase) => sharingModel(drawn, run.calls.flatMap(changesBy));

function changesBy({ node, operation, outcome, startUs, endUs }: SupernodeCall): Change[] {
  if (outcome?.kind === 'failed' && outcome.reason === DISK_FULL) return [];
  const change = { member: node, startUs, endUs, isAcknowledged: outcome !== null && outcome.kind !== 'failed' };
  if (operation.kind === 'addResource') return [{ ...change, file: operation.file.name, adds: true }];
  return operation.kind === 'removeResource' ? [{ ...change, file: operation.name, adds: false }] : [];
}

/** For each file of a search that has a response: the member that it names, or null. */
export function resultsOf(run: Run, { operation, outcome }: SupernodeCall) {
  const result = (file: string, location: string | null) => ({ file, holder: holderAt(run, location, file) });
  if (outcome?.kind === 'foundMany')
    return operation.files.map(({ name }, i) => result(name, outcome.findings[i].location));
  if (outcome?.kind === 'found') return [result(operation.name, outcome.location)];
  return outcome?.kind === 'notFound' ? [result(operation.name, null)] : [];
}

/** A member's host has the member's name, or its address if it joined later. */
function holderAt(run: Run, location: string | null, file: string): string | null {
  if (location === null) return null;
  const { hostname, pathname } = new URL(location);
  expect(pathname, `the location of ${file}`).toBe(`/files/${file}`);
  return hostname.startsWith('guest-') ? nameAt(run, Number(hostname.slice('guest-'.length))) : hostname;
}

const nameAt = (run: Run, address: number) => run.simulation.world.process(address).name;

/** The names in the responses to these `alive` operations. */
export const listedNodes = (run: Run, calls: readonly SupernodeCall[]) =>
  calls.flatMap(({ outcome }) => outcome.nodes.map((address) => nameAt(run, address))).sort();

/** Each call has the response that the model predicts, and the judge agrees. */
export function expectCorrect(run: Run, model: SharingModel, calls = run.calls): void {
  for (const call of calls) {
    const { node, outcome } = call;
    const what = describeCall(call);
    const isRefused = changesBy(call).some(({ file, adds }) => model.had(node, file, call) === adds);
    expect(outcome, what).not.toBeNull();
    expect(outcome.kind === 'failed', `the failure of ${what}`).toBe(isRefused);
    for (const { file, holder } of resultsOf(run, call)) {
      expectCorrectResult(holder, model.holders(file, call), what);
      run.saw(holder === null ? 'not found' : `found through ${outcome.via}`);
    }
    if (outcome.kind === 'listed') {
      const own = FILES.filter((file) => model.had(node, file, call));
      expect(outcome.files.map(({ name }) => name).sort(), what).toEqual(own);
    }
    run.expectJudgeAgrees(call, !isRefused);
  }
}
