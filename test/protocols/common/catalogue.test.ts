import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { test } from '../../support/property.ts';

describe.each([
  ['supernode', 'filesPerNode'],
  ['superpeer', 'numFiles'],
  ['gossip', 'files'],
])('in %s with `copiesPerFile`', (system, key) => {
  /** The names of the files of each process at the start. */
  function listFolders(parts: object): string[][] {
    const { world } = new Simulation(loadText(JSON.stringify({ system, duration: '1s', ...parts }), { systems }).plan);
    const boots = Array.from({ length: world.size }, (_, address) => world.process(address).boot);
    return boots.flatMap(({ files, resources = files }) =>
      resources ? [resources.map((one) => one.name ?? one)] : [],
    );
  }

  function countCopies(folders: readonly string[][]): number[] {
    return [...new Set(folders.flat())].map((file) => folders.filter((folder) => folder.includes(file)).length);
  }

  const upTo = (max: number) => fc.integer({ min: 1, max });

  test.prop([upTo(20), upTo(12), upTo(5), upTo(99)], { numRuns: 30 })(
    'each file has those copies, for any number of nodes and of files',
    (more, files, copiesPerFile, seed) => {
      const nodes = 1 + more;
      const folders = listFolders({ nodes, seed, config: { [key]: files, copiesPerFile } });
      expect(folders.map((folder) => new Set(folder).size)).toEqual(Array(nodes).fill(files));
      const wanted = Math.min(copiesPerFile, nodes);
      const tolerance = (nodes * files) % wanted === 0 ? 0 : Math.ceil(wanted / 2);
      for (const copies of countCopies(folders)) expect(Math.abs(copies - wanted)).toBeLessThanOrEqual(tolerance);
    },
  );

  test('named participants count with the files that they draw', () => {
    const participants = { a: { files: 2 }, b: { files: 3 }, c: { files: 5 }, d: { files: ['own'] } };
    const copies = countCopies(listFolders({ participants, config: { copiesPerFile: 2 } }));
    expect(copies).toEqual([2, 2, 2, 2, 2, 1]);
  });

  test('a `catalogue` overrides it', () => {
    const config = { [key]: 2, catalogue: 30 };
    expect(listFolders({ nodes: 6, config: { ...config, copiesPerFile: 3 } })).toEqual(
      listFolders({ nodes: 6, config }),
    );
  });
});
