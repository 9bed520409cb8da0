import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FailureFiles } from '../../../lib/test/failure-files.ts';
import { identifyTest } from '../../../lib/test/runner.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const root = temporaryFolder();
const list = (folder: string) => readdirSync(join(root, folder, '__failures__')).sort();
const filesOf = (file: string, title: string, fullName?: string) =>
  new FailureFiles({ filePath: join(root, file), fullName }, title);
/** An invalid scenario gets no HTML file, which would take seconds. */
const fail = (files: FailureFiles) => files.write('system: unknown', 'unknown');

test.each([
  ['groups', () => [filesOf('groups/a.ts', 'ring', 'x > ring'), filesOf('groups/a.ts', 'ring', 'y > ring')]],
  ['twins', () => [filesOf('twins/a.ts', 'ring', 'ring'), filesOf('twins/a.ts', 'ring', 'ring')]],
  ['files', () => [filesOf('files/a.ts', 'ring'), filesOf('files/b.ts', 'ring')]],
  ['spellings', () => [filesOf('spellings/a.ts', 'ring'), filesOf('spellings/a.ts', 'Ring!')]],
])('tests whose titles collide replace and remove only their own files: %s', async (folder, create) => {
  const [first, second] = create();
  await fail(first);
  second.remove();
  expect(list(folder)).toEqual(['ring.yaml']);
  for (const files of [second, first, second]) await fail(files);
  expect(list(folder)).toEqual(['ring-2.yaml', 'ring.yaml']);
  first.remove();
  expect(list(folder)).toEqual(['ring-2.yaml']);
});

test("a pass removes the file of an earlier version, but not the user's", async () => {
  const files = filesOf('old/a.ts', 'ring');
  await fail(files);
  for (const name of ['ring.yaml', 'ring-kept.yaml'])
    writeFileSync(join(root, 'old/__failures__', name), '# Found: by the test "ring", with seed 1.\n');
  files.remove();
  expect(list('old')).toEqual(['ring-kept.yaml']);
});

test('without the module of the system, a command for the HTML file is offered', async () => {
  const lines = await fail(filesOf('module/a.ts', 'ring'));
  expect(lines[1]).toMatch(/ page .*ring\.yaml.* --out .*ring\.html.* --systems MODULE$/);
});

for (const suffix of ['', ' (2)'])
  test('Vitest tells tests with one title apart', (context) => {
    expect(identifyTest(context, '')).toBe(`Vitest tells tests with one title apart${suffix}`);
  });
