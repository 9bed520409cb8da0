import { expect } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadRawScenario, loadScenario, parseRawScenario } from '../../../../sim/scenario/load.ts';
import { scenarioYaml } from '../../../../sim/scenario/syntax/raw.ts';
import { simplerParticipants } from '../../../../sim/tools/shrink/participants.ts';
import { fc, test } from '../../../support/property.ts';

const options = { file: 'a.yaml', systems };
const write = (system: string, names: readonly string[], more = '') =>
  `system: ${system}\nduration: 1s\nparticipants: { ${names.map((name) => `${name}:`).join(' , ')} }\n${more}`;

function listNames({ plan }, names: readonly string[]): readonly string[] {
  const { world } = new Simulation(plan);
  return names.toSorted((a, b) => world.named(a).address - world.named(b).address);
}

const someNames = fc.shuffledSubarray(['50', '7', '10', '0', '007', '1.10', 'ana', 'ben'], { minLength: 2 });

test.prop([fc.constantFrom(...systems.keys()), someNames])(
  'participants get their addresses in the order of the file, also through a raw scenario',
  (system, names) => {
    const text = write(system, names);
    const loaded = loadScenario(text, options);
    const raw = parseRawScenario(text, options).scenario;
    const all = [
      loaded,
      loadRawScenario(loaded.plan.rawScenario, options),
      loadRawScenario(structuredClone(raw), options),
      loadScenario(JSON.stringify(raw), options),
      loadScenario(scenarioYaml(raw), options),
    ];
    for (const each of all) expect(listNames(each, names)).toEqual(names);
    expect(scenarioYaml(raw)).not.toContain('#');
  },
);

test('a participant of an override comes last', () => {
  const raw = parseRawScenario(write('gossip', ['50', '10']), options).scenario;
  const loaded = loadRawScenario(raw, { ...options, overrides: ['participants.5={}'] });
  expect(loaded.plan.participants.map(({ name }) => name)).toEqual(['50', '10', '5']);
});

test('a raw scenario keeps the text of a name that a selector uses', () => {
  const text = write('gossip', ['1.10', 'ana'], 'faults: { at: 1ms, crash: 1.10 }');
  expect(parseRawScenario(text, options).scenario.faults.crash).toBe('1.10');
});

test.each([[['participants.ana.#=typo']], [['participants.#=typo']]])('%j is a mistake', (overrides) => {
  expect(loadScenario(write('gossip', ['ana', 'ben']), { ...options, overrides }).ok).toBe(false);
});

test('shrinking does not reorder the participants', () => {
  expect([...simplerParticipants(parseRawScenario(write('gossip', ['50', '10']), options).scenario, [])]).toEqual([]);
});
