import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadExperiment } from '../../loader/experiment.ts';
import { systems } from '../../protocols/registry.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { command } from '../support/cli/commands.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
writeFiles(folder, {
  'near.csv': '0,10\n10,0\n',
  'far.csv': '0,90\n90,0\n',
  'ring.yaml': 'system: chord\nnodes: 2\nduration: 1s\nnetwork: { matrix: { file: near.csv } }\n',
});

test('the text of the first run, which an HTML file stores for all, has the data files of each', async () => {
  const context = { env: {}, systems: async () => systems };
  const vary = ['network.matrix.file=near.csv,far.csv'];
  const { sources } = await loadExperiment(join(folder, 'ring.yaml'), { vary }, context);
  const { text, file } = sources[0].portable;
  const { problems = [] } = loadScenario(text, { file, systems, overrides: sources[1].overrides });
  expect(problems).toEqual([]);
});

test('a level of the seed comes before --seed, also if it is the only one', async () => {
  const { out } = await command([join(folder, 'ring.yaml'), '--seed', '3', '--vary', 'seed=5', '--json']);
  expect(JSON.parse(out).scenario.seed).toBe('5');
});
