import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';
import { collectWarnings } from '../../../support/sim/warnings.ts';

function listWarnings(text: string) {
  const simulation = new Simulation(loadText(`duration: 9s\n${text}`).plan);
  simulation.run();
  return collectWarnings(simulation);
}

test.each(['chord', 'supernode', 'superpeer', 'gossip'])(
  'in %s, a warning counts the measured requests for a file that nobody has',
  (system) => {
    const ask = (files: string[]) =>
      listWarnings(`system: ${system}\nparticipants: { p: { count: 3, files: ["f{n}"] } }
script: [${files.map((file, i) => `{ at: ${i + 2}s, request: { file: ${file} } }`)}]
measure: { from: 3s, metrics: hit rate }`).filter((text) => text.includes('hit rate'));
    expect(ask(['none', 'f1', 'none', 'f2'])).toEqual([expect.stringContaining('1 of 3 requests')]);
    expect(ask(['none', 'f1'])).toEqual([]);
  },
);

test('that warning refers to `participants` only if they name files', () => {
  const advise = (keys: string) =>
    listWarnings(
      `system: supernode\n${keys}\nscript: { at: 5s, request: { file: none } }\nmeasure: { metrics: hit rate }`,
    ).join();
  expect(advise('participants: { p: { files: [a] } }')).toContain('`participants`');
  expect(advise('nodes: 2')).toMatch(/^The hit rate (?!.*participants)/);
});
