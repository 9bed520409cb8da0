/** The figures of all shipped lessons are valid, and the gallery's lessons lead to each other. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { famousBugs } from '../../../extensions/web/cli/gallery.ts';
import { validateFigures } from '../../../player/lesson/validate-figures.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { bookmarksOf } from '../../../sim/recording/recording.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { command } from '../../extensions/support/shell.ts';
import { withFamousSystems } from '../../support/sim/famous.ts';

const GALLERY = 'docs/examples/famous';

const FILES = [GALLERY, 'scenarios/lessons'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.recording'))
    .map((name) => join(folder, name)),
);
const read = (file: string) => readRecording(readFileSync(file), file);
const fileOf = (name: string) => `${GALLERY}/${name}/${name}.recording`;

test.each(FILES)('%s shows only runs that exist, and lines that are in the source', (file) => {
  const recording = read(file);
  const { scenario, overrides } = recording;
  const loaded = loadScenario(scenario.text, { file, systems: withFamousSystems, overrides, stored: true });
  if (!loaded.ok) expect.unreachable();
  const readSource = (source: string) => readFileSync(join(dirname(file), source), 'utf8');
  expect(validateFigures(recording, loaded.plan, readSource)).toBeNull();
});

test.each(famousBugs())('$name shows the fix beside the bug, and its changed code', ({ name }) => {
  const steps = bookmarksOf(read(fileOf(name)));
  expect(steps.some(({ compare }) => compare !== undefined)).toBe(true);
  expect(steps.some(({ code }) => code !== undefined)).toBe(true);
});

test('from the first bug, "next" leads through all lessons of the gallery', () => {
  const all = FILES.filter((file) => file.startsWith(GALLERY)).map((file) => basename(file, '.recording'));
  const visited = [famousBugs()[0].name];
  for (const _ of all) visited.push(...[read(fileOf(visited[visited.length - 1])).lesson?.next?.name ?? []].flat());
  expect(visited.toSorted()).toEqual(all.toSorted());
});

test('the command names the file of the next bug', async () => {
  const [first, second] = famousBugs();
  const { out } = await command(['replay', '--lesson', fileOf(first.name)]);
  expect(out.trimEnd().endsWith(fileOf(second.name))).toBe(true);
});
