import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FailureFiles } from '../../../lib/test/failure-files.ts';
import { identifyTest } from '../../../lib/test/runner.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const root = temporaryFolder();
const list = (folder: string) => readdirSync(join(root, folder, '__failures__')).sort();
const filesOf = (file: string, title: string, fullName?: string) =>
  new FailureFiles({ filePath: join(root, file), fullName }, title);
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

test("a pass removes the file of its test, but not the user's copy", async () => {
  const files = filesOf('copy/a.ts', 'ring');
  await fail(files);
  writeFileSync(
    join(root, 'copy/__failures__/ring-kept.yaml'),
    readFileSync(join(root, 'copy/__failures__/ring.yaml')),
  );
  files.remove();
  expect(list('copy')).toEqual(['ring-kept.yaml']);
});

test.each([
  ['an edit', (text: string) => `${text}# My analysis.\n`, ['ring.yaml']],
  ['a changed line', (text: string) => text.replace('unknown', 'chord'), ['ring.yaml']],
  ['other line ends', (text: string) => text.replaceAll('\n', '\r\n'), []],
])('after %s, the next failure and a pass leave only what the user has written', async (folder, edit, left) => {
  const files = filesOf(`${folder}/a.ts`, 'ring');
  await fail(files);
  const file = join(root, folder, '__failures__/ring.yaml');
  const edited = edit(readFileSync(file, 'utf8'));
  writeFileSync(file, edited);
  writeFileSync(join(root, folder, '__failures__/ring.html'), 'mine');
  await fail(files);
  files.remove();
  expect(list(folder)).toEqual(['ring.html', ...left]);
  if (left.length > 0) expect(readFileSync(file, 'utf8')).toBe(edited);
});

describe('without extensions', () => {
  const text = 'system: chord\nnodes: 2\nduration: 1s\n';

  test('a failure has its scenario, no HTML file, and the command for the terminal', async () => {
    const lines = await filesOf('plain/a.ts', 'ring').write(text, 'chord');
    expect(list('plain')).toEqual(['ring.yaml']);
    expect(readFileSync(join(root, 'plain/__failures__/ring.yaml'), 'utf8')).toContain(text);
    expect(lines).toEqual([expect.stringMatching(/^To see it in the terminal: .*plain\/__failures__\/ring\.yaml\W?$/)]);
  });

  test('no command is offered for a violation that the scenario does not show', async () => {
    expect(await filesOf('hidden/a.ts', 'ring').write(text, 'chord', { event: 1, us: 0, fingerprint: '' })).toEqual([]);
    expect(list('hidden')).toEqual(['ring.yaml']);
  });
});

for (const suffix of ['', ' (2)'])
  test('Vitest tells tests with one title apart', (context) => {
    expect(identifyTest(context, '')).toBe(`Vitest tells tests with one title apart${suffix}`);
  });
