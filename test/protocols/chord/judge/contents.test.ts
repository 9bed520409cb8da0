// The judge tells two uploads of a name apart, although they have the same size.

import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import { wasReplaced } from '../../../../protocols/chord/judge/contents.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const RING =
  'system: chord, duration: 30s, config: { idBits: 6, ids: [10, 20, 30, 40], replicas: 2, maintenance: off }';
const upload = (at: string, node = '10', key = 15) =>
  `{ at: ${at}, upload: { node: '${node}', file: a, key: ${key} } }`;
const DOWNLOAD = "{ at: 20s, download: { node: '10', file: a, key: 15 } }";

function run(script: readonly string[]) {
  const simulation = new Simulation(loadText(`{ ${RING}, script: [${script}] }`).plan);
  simulation.run();
  const { world, judged, history } = simulation;
  return {
    verdict: history.at(-1).judgement.verdict,
    violation: (property: string) => chord.properties[property].check(world, judged)?.message ?? null,
  };
}

describe('if replica 30 has missed the second upload', () => {
  const MISSED = [upload('1s'), "{ at: 5s, isolate: { nodes: '30', for: 10s } }", upload('6s')];

  test('the keys are not in place, but none is lost', () => {
    const { verdict, violation } = run([...MISSED, DOWNLOAD]);
    expect(verdict).toBe('correct');
    expect(violation('keys in place')).toBe('30 does not have a v2 (key 15)');
    expect(violation('no stored key lost')).toBe(null);
  });

  const CRASHED = [...MISSED, "{ at: 18s, crash: ['20', '40'] }", DOWNLOAD];

  test('and the other holders crash, the download is stale and the file is lost', () => {
    const { verdict, violation } = run(CRASHED);
    expect(verdict).toBe('stale');
    expect(violation('no stored key lost')).toBe('no live member has a v2 (key 15)');
  });
});

test('either of two concurrent uploads may remain', () => {
  const { verdict, violation } = run([upload('1s'), upload('1.001s', '20'), DOWNLOAD]);
  expect([verdict, violation('no stored key lost'), violation('keys in place')]).toEqual(['correct', null, null]);
});

test('the next upload of a closed-loop client replaces its last one', () => {
  const workload = 'workload: { upload: { clients: 1, count: 2, file: a, key: 15 } }';
  const simulation = new Simulation(loadText(`{ ${RING}, ${workload} }`).plan);
  simulation.run();
  const files = simulation.history.map(({ id, operation }) => ({ ...operation.file, upload: id }));
  expect(files.map((file) => wasReplaced(file, simulation.judged.contents))).toEqual([true, false]);
});

test('a file does not stand in for one with the same name and another key', () => {
  const { verdict, violation } = run([upload('1s', '10', 35), upload('2s'), "{ at: 5s, crash: ['20', '30'] }"]);
  expect(verdict).toBe('correct');
  expect(violation('no stored key lost')).toBe('no live member has a (key 15)');
});

test('a disk that loses the second upload violates `files survive restarts`', () => {
  const script = [
    upload('1s'),
    "{ at: 2s, disk: { nodes: '10', writes: lost } }",
    upload('3s'),
    "{ at: 5s, crash: { nodes: '10', restart: after 1s } }",
  ];
  expect(run(script).violation('files survive restarts')).toBe('10 restarted with other contents of a');
});
