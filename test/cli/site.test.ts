/** The site: pages of documentation, the runs that have a page, and what a browser gets. */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { listRuns } from '../../cli/site/contents.ts';
import { docPages } from '../../cli/site/docs.ts';
import { serve } from '../../cli/site/serve.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { systems } from '../support/systems/greeters.ts';

const folder = temporaryFolder();

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

test('the address of a former page leads to its content', () => {
  const pages = docPages('.');
  expect(pages.find(({ name }) => name === 'docs/decisions/0004-biome')?.html).toContain('<a href="README.html">');
  expect(pages.find(({ name }) => name === 'docs/api/test')?.html).toContain('<a href="../package.html">');
});

test('links in the documentation lead to pages of the site', () => {
  write({
    'docs/b.md': 'No heading.',
    'docs/a/one.md': `# The *first* page!
[below](#what-is-it) [other](../b.md#x) [run](../../scenarios/ring.yaml) [web](https://example.org) [code](../../cli/main.ts)
## What is "it"?
`,
    'docs/notes.txt': '',
  });
  expect(docPages(folder)).toEqual([
    {
      name: 'docs/a/one',
      title: 'The *first* page!',
      html: `<h1 id="the-first-page">The <em>first</em> page!</h1>
<p><a href="#what-is-it">below</a> <a href="../b.html#x">other</a> <a href="../../scenarios/ring.html">run</a> <a href="https://example.org">web</a> code</p>
<h2 id="what-is-it">What is &quot;it&quot;?</h2>
`,
    },
    { name: 'docs/b', title: 'docs/b.md', html: '<p>No heading.</p>\n' },
  ]);
});

test('originals come first, runs of papers last, and hunts have no page', () => {
  const text = (title: string) => `# Shows: ${title}.\nsystem: greeters\nduration: 1s\n`;
  write({
    'runs/papers/a.yaml': text('a paper'),
    'runs/b.yaml': text('b'),
    'runs/a.yaml': text('a'),
    'runs/originals/z.yaml': text('the original'),
    'runs/hunt/a.yaml': text('a hunt'),
    'runs/check/a.yaml': text('a check'),
    'runs/studies/a.yaml': 'study: a?',
    'runs/notes.txt': '',
  });
  const runs = listRuns(join(folder, 'runs'), systems, () => {});
  expect(runs.map(({ name, title, system, lesson }) => [name, title, system, lesson])).toEqual([
    ['originals/z', 'The original', 'greeters', null],
    ['a', 'A', 'greeters', null],
    ['b', 'B', 'greeters', null],
    ['papers/a', 'A paper', 'greeters', null],
  ]);
  expect(runs[0].run).toMatchObject({ scenario: { file: 'z.yaml', text: text('the original') }, recording: null });
});

test('a browser gets each file with its type', async () => {
  const names = ['index.html', 'a/index.html', 'a b.js', 'a.css', 'a.json', 'a.png', 'a.txt'];
  const server = await serve(new Map(names.map((name) => [name, `the file ${name}`])), 0);
  const { address, port } = server.address() as AddressInfo;
  const answers = [];
  for (const path of ['', 'a/', 'a%20b.js?x#y', 'a.css', 'a.json', 'a.png', 'a.txt', 'none']) {
    const answer = await fetch(`http://${address}:${port}/${path}`);
    const { status, headers } = answer;
    answers.push([status, headers.get('content-type'), headers.get('cache-control'), await answer.text()].join(' | '));
  }
  server.close();
  server.closeAllConnections();
  expect(address).toBe('127.0.0.1');
  expect(answers).toEqual([
    '200 | text/html; charset=utf-8 | no-cache | the file index.html',
    '200 | text/html; charset=utf-8 | no-cache | the file a/index.html',
    '200 | text/javascript; charset=utf-8 | no-cache | the file a b.js',
    '200 | text/css; charset=utf-8 | no-cache | the file a.css',
    '200 | application/json | no-cache | the file a.json',
    '200 | image/png | no-cache | the file a.png',
    '200 | text/plain | no-cache | the file a.txt',
    '404 | text/html; charset=utf-8 | no-cache | There is no such page. <a href="/">Home</a>',
  ]);
});
