/** The mutants that `npm run mutants` makes. */
import { expect, test } from 'vitest';
import { draw } from '../../../scripts/mutants/draw.ts';
import { readSources } from '../../../scripts/mutants/sources.ts';
import { smallRepository } from '../../support/repository.ts';

const SOURCE = `export type Side = 'left or right';
export function label(counts: number[]): string {
  counts.sort((a, b) => a - b);
  if (counts.length > 20) throw new Error('too many');
  return counts[0] === 1 ? 'one of them' : '';
}
`;

test('are one for each line of code, all compile, and types and assertions have none', () => {
  const repository = smallRepository([], {
    'tsconfig.json': '{ "compilerOptions": { "strict": true }, "include": ["sim"] }',
    'sim/label.ts': SOURCE,
  });
  const sources = readSources(repository.path);
  const drawn = (seed: string) =>
    [...draw(sources, [''], seed)].map(({ line, before, after }) => [line, before, '', after]);
  const several = ['1', '2', '3', '4', '5', '6'].map(drawn);
  const again = drawn('1');
  sources.close();
  repository.remove();
  expect(again).toEqual(several[0]);
  for (const mutants of several) expect(mutants.map(([line]) => line).sort()).toEqual([3, 5]);
  expect(new Set(several.flat().map(String)).size).toBeGreaterThan(6);
});
