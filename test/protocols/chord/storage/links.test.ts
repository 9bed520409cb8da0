/** The contents of files travel on the links of the network. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { SECOND } from '../../../../sim/index.ts';

/** 5 MB take 5 s at 8 Mbit/s. The key 100 belongs to 130, and to 110 after it has joined. */
function run(more: string, replicas = 1) {
  const scenario = `system: chord
duration: 2m
config: { idBits: 8, ids: [10, 70, 130, 200], replicas: ${replicas}, repair: off }
script:
  - { at: 5s, upload: { node: '10', file: film, key: 100, size: 5MB } }
  - { at: 1m, download: { node: '70', file: film, key: 100 } }
${more}`;
  const finished = simulate(chord, scenario).finish();
  const [upload, download] = finished.operations.map(({ startUs, endUs, judgement }) => ({
    verdict: judgement?.verdict,
    seconds: Math.floor(((endUs ?? Infinity) - startUs) / SECOND),
  }));
  return { upload, download, counters: finished.simulation.counters };
}

describe.each([
  'network: { access: { up: 8Mbit/s, down: 8Mbit/s } }',
  'network: { bandwidth: 8Mbit/s }',
  'network: { links: [ { between: [all, all], bandwidth: 8Mbit/s } ] }',
  'faults: { at: 1s, degrade: { bandwidth: 8Mbit/s } }',
  'faults: { rate: 10/s, until: 1s, degrade: { bandwidth: 8Mbit/s } }',
  'faults: { after-event: 5, degrade: { bandwidth: 8Mbit/s } }',
])('with %s', (network) => {
  test('an upload and a download of 5 MB take 5 s each', () => {
    const taken = { verdict: 'correct', seconds: 5 };
    expect(run(network)).toMatchObject({ upload: taken, download: taken });
  });
});

const DEGRADED = 'faults: { at: 1s, degrade: { bandwidth: 8Mbit/s } }';

// The uploader learns of a fault only from the owner, which costs one more request.
test.each([
  ['network: { bandwidth: 8Mbit/s }', 15],
  [DEGRADED, 16],
])('with %s, each copy is one more transfer', (limit, seconds) => {
  expect(run(limit, 3).upload).toEqual({ verdict: 'correct', seconds });
});

test('so is the hand-over to a newcomer, but not a message that only names the file', () => {
  const { counters } = run('network: { bandwidth: 8Mbit/s }\nfaults: [ { at: 20s, join: { id: 110 } } ]');
  expect(Math.floor(counters.bytes / 5_000_000)).toBe(3);
});

test('a peer that learns of a limit only from its transfers sends each copy once, although repair runs', () => {
  const { counters } = simulate(chord, {
    duration: '2m',
    config: { idBits: 8, ids: [10, 70, 130, 200], replicas: 3, repair: '2s' },
    faults: [
      { at: '1s', degrade: { bandwidth: '8Mbit/s' } },
      { at: '1m', crash: '200' },
    ],
    script: [{ at: '5s', upload: { node: '10', file: 'film', key: 100, size: '5MB' } }],
  }).finish().simulation;
  // Three copies, and one for the peer that replaces the crashed holder.
  expect(Math.floor(counters.bytes / 5_000_000)).toBe(4);
});
