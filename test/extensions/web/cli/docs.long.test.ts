import { existsSync, mkdtempSync } from 'node:fs';
import { join, posix } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { docPages } from '../../../../extensions/web/cli/docs.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';

const root = temporaryFolder();
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(root, 'docs-'));
});

test('the address of a former page leads to its content', () => {
  const pages = docPages('.');
  expect(pages.find(({ name }) => name === 'docs/decisions/0004-biome')?.html).toContain(
    'href="../explanation/decisions.html"',
  );
  expect(pages.find(({ name }) => name === 'docs/api/test')?.html).toContain('href="../how-to/install.html"');
});

test('links in the documentation lead to pages of the site', () => {
  writeFiles(folder, {
    'docs/b.md': 'No heading.',
    'docs/a/one.md': `# The *first* page!
[below](#what-is-it) [other](../b.md#x) [run](../../scenarios/ring.yaml) [web](https://example.org) [code](../../cli/main.ts) [hunt](../../scenarios/hunt/a.yaml)
## What is "it"?
`,
    'docs/notes.txt': '',
  });
  expect(docPages(folder)).toEqual([
    {
      name: 'docs/a/one',
      title: 'The *first* page!',
      html: `<h1 id="the-first-page">The <em>first</em> page!</h1>
<p><a href="#what-is-it">below</a> <a href="../b.html#x">other</a> <a href="../../scenarios/ring.html">run</a> <a href="https://example.org">web</a> code hunt</p>
<h2 id="what-is-it">What is &quot;it&quot;?</h2>
`,
    },
    { name: 'docs/b', title: 'docs/b.md', html: '<p>No heading.</p>\n' },
  ]);
});

test('a page that has moved leads on, unless it is there again', () => {
  writeFiles(folder, { 'docs/back.md': '# Back', 'docs/moved.txt': 'docs/old/a docs/back\ndocs/back docs/other\n' });
  expect(docPages(folder).map(({ name, html }) => `${name}: ${html}`)).toEqual([
    'docs/back: <h1 id="back">Back</h1>\n',
    'docs/old/a: <h1>This page has moved</h1>\n<p><a id="moved" href="../back.html">Read on</a></p>\n',
  ]);
});

test('a section that has moved has a link of its own, with its old anchor', () => {
  writeFiles(folder, { 'docs/moved.txt': 'docs/a docs/new/a\ndocs/a#old-part docs/new/b#part\n' });
  const [page, ...others] = docPages(folder);
  expect(page.html).toContain('<a id="old-part" href="new/b.html#part">');
  expect(others).toEqual([]);
});

test('a page has the first heading as its title, at any depth and after other text', () => {
  writeFiles(folder, { 'docs/a.md': 'Text.\n\n## Two\n\n# One\n\n[top](#two) [mail](mailto:a@example.org)' });
  expect(docPages(folder)).toMatchInlineSnapshot(`
  [
    {
      "html": "<p>Text.</p>
  <h2 id="two">Two</h2>
  <h1 id="one">One</h1>
  <p><a href="#two">top</a> <a href="mailto:a@example.org">mail</a></p>
  ",
      "name": "docs/a",
      "title": "Two",
    },
  ]
`);
});

test('each page that has moved leads to one that exists', () => {
  const pages = docPages('.');
  const targets = pages.flatMap(({ name, html }) => {
    const link = /id="moved" href="(.*?)\.html/.exec(html)?.[1];
    return link === undefined ? [] : posix.join(posix.dirname(name), link);
  });
  expect(targets).not.toEqual([]);
  expect(
    targets.filter((target) => !existsSync(`${target}.md`) && !existsSync(`scenarios/${target}.recording`)),
  ).toEqual([]);
});

/** The pages of the manual of 0.20.0, by folder. Courses and papers may link to them. */
const PUBLISHED_PAGES = {
  '.': 'README',
  explanation: `architecture comparison concepts decisions model results`,
  'how-to': `change-a-rule change-peerscope explain-a-failure export find-bugs from-peersim grade install
    run-live run-studies teach test-ordinary-code test-programs test-properties translate
    write-a-protocol write-lessons`,
  reference: `commands contract corrections dashboard data-files expectations fields hosted-code lesson maelstrom
    protocol-api recording report scenario scene settings study trace web-ui`,
  systems: `chord gossip news supernode superpeer`,
  tutorials: `first-library first-live-network first-program first-protocol first-run first-study kademlia`,
  examples: `README bittorrent-dht/README course/README famous/README famous/newer-write-loses/README
    famous/old-plan-wins/README famous/paid-twice/README famous/paxos-forgotten-promise/README
    famous/raft-deaf-server/README famous/raft-figure-8/README famous/raft-forgotten-vote/README
    famous/raft-leader-election/README famous/raft-log-replication/README famous/raft-stale-read/README
    famous/raft-two-removals/README famous/raft/README famous/retry-storm/README
    famous/two-holders/README famous/two-main-databases/README famous/two-phase-commit/README
    libp2p/README library/README liferaft/README study/README yjs/README`,
};

test('each page that a release has published is served, or leads to its new place', () => {
  const served = docPages('.').map(({ name }) => name);
  const published = Object.entries(PUBLISHED_PAGES).flatMap(([part, names]) =>
    names.split(/\s+/).map((name) => posix.join('docs', part, name)),
  );
  expect(published.filter((name) => !served.includes(name))).toEqual([]);
});
