/** A file may have any name, in all four systems that have files. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { badVerdicts } from '../support/protocols/sound-runs.ts';
import { planFrom } from '../support/sim/recordings.ts';

const PIECES = ['relatório', 'Größe', 'отчёт', '報告', 'تقرير', '🎓', '.pdf', '(1)', '%20', '%', ...' ;,?#&+\\"\n'];
const fileName = fc.oneof(
  { weight: 3, arbitrary: fc.string({ unit: fc.constantFrom(...PIECES), minLength: 1, maxLength: 6 }) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary', minLength: 1 }).filter((name) => !name.includes('/')) },
  { weight: 1, arbitrary: fc.constantFrom('__proto__', 'constructor', '7') },
);

/** `a` has one file from the start, and adds another. `b` must get both. */
const SYSTEMS = {
  supernode: {
    participants: { s1: { role: 'supernode' }, s2: { role: 'supernode' }, b: { supernode: 's2' } },
    config: (added) => ({ wanted: [added] }),
    add: ['addResource', 'resource'],
    get: ['find', 'resource'],
    // The URL parser of Node reads the location, which has crossed the multicast group.
    // biome-ignore lint/plugin: an HTTP URL
    isFound: ({ location }, name) => decodeURIComponent(new URL(location).pathname) === `/files/${name}`,
  },
  chord: {
    participants: { b: {} },
    add: ['upload', 'file'],
    get: ['download', 'file'],
    isFound: ({ kind, file }, name) => kind === 'fetched' && file.name === name,
  },
  superpeer: {
    participants: { b: { files: [] } },
    add: ['addResource', 'resource'],
    get: ['download', 'resource'],
    isFound: ({ kind }) => kind === 'downloaded',
  },
  gossip: {
    participants: { b: { files: [] } },
    config: () => ({ t1: '1s', t2: '1s', t3: '1s' }),
    add: ['addFile', 'file'],
    get: ['whoHas', 'file'],
    isFound: ({ holders }) => holders.length === 1,
  },
};

test.each(Object.entries(SYSTEMS))(
  '%s finds a file by any name',
  async (system, { participants, config, ...steps }) => {
    const act = (at: string, node: string, [kind, key]: string[], name: string) => ({
      at,
      [kind]: { node, [key]: name },
    });
    const findsBoth = ([first, second]: string[]) => {
      const scenario = {
        ...{ system, config: config?.(second), duration: '30s' },
        participants: { a: { files: [first] }, ...participants },
        script: [
          act('10s', 'a', steps.add, second),
          act('20s', 'b', steps.get, first),
          act('25s', 'b', steps.get, second),
        ],
      };
      const simulation = new Simulation(planFrom(JSON.stringify(scenario)));
      simulation.run();
      const [, ...gets] = simulation.history;
      expect(badVerdicts(simulation)).toEqual([]);
      expect([first, second].map((name, index) => steps.isFound(gets[index].outcome, name))).toEqual([true, true]);
    };
    await fc.assert(fc.property(fc.uniqueArray(fileName, { minLength: 2, maxLength: 2 }), findsBoth), { numRuns: 40 });
  },
);
