/** Random scenarios of the five systems: cells of the fault matrix, with any variant, traits and modes. */
import * as fc from 'fast-check';
import { z } from 'zod';
import type { Revision } from '../../cli/diff/revision.ts';
import { writeScenario } from '../protocols/fault-matrix/cell.ts';
import { COLUMNS } from '../protocols/fault-matrix/columns.ts';
import { ROWS } from '../protocols/fault-matrix/rows.ts';

/** The texts of scenarios that the earlier code accepts. */
export function randomScenarios(name: string, earlier: Revision): fc.Arbitrary<string> {
  const { systems, loadScenario, Simulation } = earlier;
  const { variants, defaultVariant, settings } = systems.get(name);
  const traits = Object.keys(variants[defaultVariant].traits);
  const parts = fc.record({
    cell: fc.constantFrom(...Object.keys(COLUMNS).filter((each) => COLUMNS[each].system === name)).chain(randomCell),
    variant: fc.constantFrom(...Object.keys(variants)),
    traits: fc.dictionary(fc.constantFrom(...traits), fc.boolean(), { maxKeys: 3 }),
    modes: randomModes(z.toJSONSchema(settings, { io: 'input', unrepresentable: 'any' })),
  });
  const isAccepted = (text: string) => {
    const loaded = loadScenario(text, { file: 'random.json', systems });
    try {
      return loaded.ok && new Simulation(loaded.plan).contractViolation === null;
    } catch (error) {
      if (error.name === 'SetupError') return false;
      throw error;
    }
  };
  return fc
    .noShrink(fc.noBias(parts))
    .map(({ cell, modes, ...rest }) => JSON.stringify({ ...cell, ...rest, config: { ...cell.config, ...modes } }))
    .filter(isAccepted);
}

function randomCell(column: string) {
  const { members, servers } = COLUMNS[column];
  const hit = fc.record({
    row: fc.constantFrom(...Object.keys(ROWS), ...Array(6).fill(['join', 'leave', 'crash for good']).flat()),
    member: fc.constantFrom(...members),
    servers: fc.subarray([...servers], { maxLength: 2 }),
    fromS: fc.integer({ min: 4, max: 16 }),
    untilS: fc.integer({ min: 17, max: 28 }),
  });
  return fc
    .tuple(fc.nat(1_000_000), fc.array(hit, { minLength: 1, maxLength: 5 }))
    .map(([seed, hits]) => JSON.parse(writeScenario(column, seed, hits)));
}

/** Values for some of the settings that are a switch or a choice; undefined for any other setting. */
function randomModes(schema): fc.Arbitrary<unknown> | undefined {
  if (schema.type === 'boolean') return fc.boolean();
  const choices = schema.enum ?? schema.anyOf?.[0].enum;
  if (choices !== undefined) return fc.constantFrom(...choices);
  const entries = Object.entries(schema.properties ?? {}).flatMap(
    ([key, part]) => randomModes(part)?.map((value) => [key, value]) ?? [],
  );
  if (entries.length === 0) return undefined;
  return fc.array(fc.oneof(...entries), { maxLength: entries.length, size: 'max' }).map(Object.fromEntries);
}
