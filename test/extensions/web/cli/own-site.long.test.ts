import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const run = (...args: string[]) => sim(args, { systems, env: { INIT_CWD: folder, PEERSCOPE_COMMAND: './peerscope' } });
const read = (name: string) => readFileSync(join(folder, name), 'utf8');

const SCENARIO = readFileSync('docs/examples/course/lookup.yaml', 'utf8');
const LESSON = readFileSync('docs/examples/course/lookup.recording', 'utf8');

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

async function built(name: string) {
  const { code, err } = await run('web', name, '--build', `${name}-site`);
  const all = readdirSync(join(folder, `${name}-site`), { recursive: true, encoding: 'utf8' });
  const own = all
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^(lessons|scenarios|pages|files)\/.*\./.test(path));
  return { code, err, own: own.sort(), home: read(`${name}-site/index.html`) };
}

test('a site has all runs, and the other files that links lead to', async () => {
  write({
    'a/README.md': '# Mine\n[one](<week 1/ring.recording>) ![ring](ring.svg) [more](week%201/#top) <img src="b.png">',
    'a/week 1/README.md': '[home](../README.md) [run](ring.yaml) [web](https://example.org/a.md)',
    'a/week 1/ring.recording': LESSON,
    'a/week 1/ring.yaml': SCENARIO,
    'a/other.yaml': SCENARIO,
    'a/ring.svg': '<svg/>',
    'a/b.png': 'b',
    'a/solutions.md': 'Not linked.',
    'a/node_modules/x.yaml': SCENARIO,
  });
  const { code, own, home } = await built('a');
  expect(code).toBe(0);
  expect(own).toEqual([
    'files/b.png',
    'files/ring.svg',
    'lessons/week 1/ring.html',
    'pages/week 1/README.html',
    'scenarios/other.html',
    'scenarios/week 1/ring.html',
  ]);
  const addresses = (html: string) =>
    [...html.split('<main')[1].matchAll(/(?:href=|src=|"address":)"(.*?)"/g)].map(([, to]) => to);
  expect(addresses(home)).toEqual([
    'lessons/week%201/ring.html',
    'files/ring.svg',
    'pages/week%201/README.html#top',
    'files/b.png',
    'scenarios/other.html',
  ]);
  expect(addresses(read('a-site/pages/week 1/README.html'))).toEqual([
    '../../index.html',
    '../../scenarios/week%201/ring.html',
    'https://example.org/a.md',
  ]);
});

test.each([
  ['missing', 'missing: there is no such folder'],
  ['empty', 'empty: it has no lesson (.recording), no scenario (.yaml) and no README.md'],
  ['empty/.keep', 'empty/.keep: it is not a folder'],
])('%s is no site', async (name, said) => {
  write({ 'empty/.keep': '' });
  const { code, err } = await run('web', name, '--build', 'never');
  expect(code).toBe(2);
  expect(err.split('\n')[0]).toEqual(said);
  expect(readdirSync(folder).includes('never')).toBe(false);
});
