/** A join that is refused names the setting that allows it, wherever the user meets the refusal. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { chord, gossip } from '../../lib/systems.ts';
import { Simulation } from '../../sim/index.ts';
import { findWarnings } from '../../sim/report/warnings/table.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runFuzz } from '../support/fuzz.ts';
import { loadText } from '../support/load-text.ts';

function run(text: string): Simulation {
  const simulation = new Simulation(loadText(text).plan);
  simulation.run();
  return simulation;
}

const listWarnings = (simulation: Simulation) => findWarnings(simulation, 'report').map(({ evidence }) => evidence);

describe.each([
  ['gossip', gossip, 'config.listed', { listed: 8 }, { listed: 64 }],
  ['chord', chord, 'config.idBits', { idBits: 3 }, { idBits: 6 }],
])('%s', (name, system, setting, full, larger) => {
  const runWith = (config: object, lines: string, nodes = 8) =>
    run(`system: ${name}\nnodes: ${nodes}\nduration: 20s\nconfig: ${JSON.stringify(config)}\n${lines}`);
  const naming = expect.stringContaining(setting);

  test('a fault, as the dashboard also injects it', () => {
    expect(runWith(full, 'faults: { at: 1s, join: 1 }').faults[0]).toMatchObject({ changed: 0, why: naming });
  });

  test.each(['faults: { at: 1s, join: 3 }', 'churn: { joins: 1/s }'])('%s, with room for one', (lines) => {
    expect(listWarnings(runWith(full, lines, 7)).filter((text) => text.includes(setting))).toHaveLength(1);
    expect(listWarnings(runWith(larger, lines, 7)).join()).not.toContain(setting);
  });

  test('a join that takes the last room is no refusal', () => {
    expect(listWarnings(runWith(full, 'faults: { at: 1s, join: 1 }', 7)).join()).not.toContain(setting);
  });

  test('fuzz', async () => {
    const options = {
      runs: 2,
      nodes: 8,
      config: full,
      duration: '20s',
      faults: ['join'],
      always: { fine: () => null },
    };
    expect((await runFuzz(system, options, folder)).failure).toEqual(naming);
  });
});

const folder = temporaryFolder();

test('gossip that cannot be scaled up does not claim to have that size', () => {
  const scaleTo = (peers: number) =>
    run(
      `system: gossip\nnodes: 4\nconfig: { listed: 4 }\nduration: 2s\nfaults: { at: 1s, scale: { peers: ${peers} } }`,
    );
  expect(scaleTo(6).faults[0].why).toContain('config.listed');
  expect(scaleTo(4).faults[0].why).toBe('peers already had that size');
});

test('a Chord peer whose identifier is taken is told so', () => {
  const { faults } = run(
    'system: chord\nduration: 2s\nconfig: { idBits: 6, ids: [1, 8] }\nfaults: { at: 1s, join: { id: 8 } }',
  );
  expect(faults[0].why).toContain('the identifier 8 is taken');
});

test('the starter of gossip shows the line that lets a peer join', () => {
  const starter = readFileSync(new URL('../../scenarios/start/gossip.yaml', import.meta.url), 'utf8');
  const simulation = new Simulation(loadText(starter.replace('# listed:', 'listed:')).plan);
  expect(simulation.inject({ kind: 'join', count: 1, arguments: {} }, 'join').changed).toBe(1);
});
