import { describe, expect, test } from 'vitest';
import { supernode } from '../../../protocols/supernode/index.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import { runScenario } from '../../support/protocols/sound-runs.ts';

describe.each([
  { system: supernode, search: 'find' },
  { system: superpeer, search: 'search' },
])('the judge of $system.name', ({ system, search }) => {
  /** Ana saves a change from 2 s to 3 s, and cannot register it. Bob searches during and after. */
  function verdicts(change: string, file: string) {
    const { history } = runScenario(
      system,
      `duration: 5s, config: { wanted: [new], strikes: 5 },
      participants: { hub: { role: ${system.name} }, ana: { files: [old] }, bob: { files: [] } },
      faults: [{ at: 1s, disk: { nodes: ana, latency: 1s } }, { at: 2s, isolate: ana }],
      script: [
        { at: 2s, ${change}: { node: ana, resource: ${file} } },
        { at: 2.5s, ${search}: { node: bob, resource: ${file} } },
        { at: 3.1s, ${search}: { node: bob, resource: ${file} } }]`,
    );
    return history.slice(1).map(({ judgement }) => judgement.verdict);
  }

  test.each([
    ['addResource', 'new', 'unregistered'],
    ['removeResource', 'old', 'stale'],
  ])('counts %s from the end of its write', (change, file, bad) => {
    expect(verdicts(change, file)).toEqual(['correct', bad]);
  });
});
