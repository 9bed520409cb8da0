/** The command `web`: the frame of each kind of page, what the first page lists, and the server. */

import fs, { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runProgram } from '../../../../cli/program.ts';
import type { Contents } from '../../../../extensions/web/browser/site/contents.ts';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { siteFiles } from '../../../../extensions/web/cli/site.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../../../support/cli/outside.ts';
import { eventually } from '../../../support/eventually.ts';
import { systems as greeters } from '../../../support/systems/greeters.ts';
import { inShell, sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const dataIn = (page: unknown) =>
  JSON.parse(/type="application\/json" id="[\w-]+">(.*?)<\/script>/.exec(`${page}`)?.[1] ?? '');

/** A page without what changes with the version, the languages, the runs and the manual. */
const frameOf = (page: unknown) =>
  `${page}`
    .replace(packageJson.version, 'VERSION')
    .replace(/(data-languages=")[a-z -]+"/i, '$1…"')
    .replace(/(id="(?:run|contents)">).*?<\/script>/, '$1…</script>')
    .replace(/(<main class="text">.*?<\/h1>(?:<a .*?<\/a>)?).*<\/main>/s, '$1…</main>')
    .replace(/(<nav class="(?:neighbours|parts)".*?>).*?<\/nav>/gs, '$1…</nav>');

/** Lines that all pages share. `test/extensions/web/page/html.test.ts` is about them. */
const COMMON_HEAD = /^<(!doctype|meta|link rel="icon"|noscript|\/?head>|\/?body>|\/html>).*\n/gm;

test("Peerscope's own site", async () => {
  const files = await siteFiles(new Map([...systems, ...greeters]), null, expect.unreachable);
  const paths = ['index', 'run', 'edit', 'scenarios/originals/chord', 'famous/index', 'docs/systems/chord', 'docs/why'];
  const frames = paths.map((path) => `# ${path}.html\n${frameOf(files.get(`${path}.html`)).replace(COMMON_HEAD, '')}`);
  await expect(frames.join('\n')).toMatchFileSnapshot('testdata/site-frames.txt');
  for (const path of paths) expect(files.get(`${path}.html`)).toContain("default-src 'none'; script-src 'self';");
  expect(files.get('one-page.txt')).toContain('<title>A run · Peerscope</title>');
  expect(files.get('docs/pictures/chord.png')).toEqual(readFileSync('docs/pictures/chord.png'));
  expect(dataIn(files.get('famous/paid-twice.html')).recording).toContain('system: ');
  const codes = /data-languages="(.*?)"/.exec(`${files.get('run.html')}`)?.[1].split(' ') ?? [];
  expect(codes.map((code) => Object.hasOwn(JSON.parse(`${files.get(`languages/${code}.json`)}`), 'page'))).toEqual(
    codes.map(() => true),
  );
  // zod's messages in other languages would make each page larger.
  expect(files.get('engine.js')).not.toContain('Ungültige Eingabe');
  // Only the worker validates. One careless import would double the script that a lesson waits for.
  const withZod = ['engine.js', 'page.js', 'site.js'].filter((name) => `${files.get(name)}`.includes('ZodError'));
  expect(withZod).toEqual(['engine.js']);

  const contents: Contents = dataIn(files.get('index.html'));
  expect(contents.course[0].parts[0].address).toBe('lessons/01-a-key-finds-its-peer.html');
  expect(files.get('lessons/a-peer-joins.html'), 'a former URL').toContain('id="moved" href="02-a-peer-joins.html"');
  const linked = `${files.get('index.html')}`.matchAll(/"(?:address|background)":"(.*?)"/g);
  expect([...linked].map(([, address]) => address).filter((address) => !files.has(address))).toEqual([]);
  expect(contents.systems.map(({ address }) => address)).toEqual([
    ...[...systems.keys()].map((name) => `docs/systems/${name}.html`),
    'edit.html',
  ]);
  for (const { name, featured, others } of contents.systems) {
    expect(featured.length).toBe(name === 'greeters' ? 0 : 4);
    for (const { address } of [...featured, ...others]) {
      expect(address).toMatch(/^scenarios\//);
      expect(dataIn(files.get(address)).scenario.text).toMatch(new RegExp(`^system: ${name}`, 'm'));
    }
  }
});

const SCENARIO = readFileSync('docs/examples/course/lookup.yaml', 'utf8');
const lesson = (details: string) =>
  `peerscope-recording: 1\nfile: a.yaml\nlesson: ${details}\nmoments: [{ bookmark: One, at: 1s }]\nscenario: "system: gossip\\nduration: 2s"\n`;

test("a user's folder is built, with its lessons in their order, and its mistakes", async () => {
  const lessons = {
    a: '{ title: Extra }',
    b: '{ title: Second, number: 2 }',
    c: '{ title: First, number: 1 }',
  };
  for (const [name, details] of Object.entries(lessons)) {
    writeFiles(folder, { [`r&d/${name}.recording`]: lesson(details) });
    await sim(['replay', `r&d/${name}.recording`, '--rewrite'], { env, systems });
  }
  writeFiles(folder, { 'r&d/ring.yaml': SCENARIO, 'r&d/bad.yaml': 'system: gossip\nduration: soon\n', 'used/old': '' });
  const { code, err } = await sim(['web', 'r&d', '--build', 'used', '--force'], { env });
  const count = readdirSync(join(folder, 'used'), { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  ).length;
  expect([code, ...err.split('\n').slice(-3)]).toEqual([
    2,
    'r&d has 1 error. Everything else is on the site.',
    `used: ${count - 1} files for any web host; the first page is index.html`,
    '',
  ]);
  const textOf = (name: string) => readFileSync(join(folder, 'used', name), 'utf8');
  expect(textOf('index.html').replace(/ data-version.*>/, '>')).toMatchInlineSnapshot(`
    "<!doctype html>
    <html lang="en" data-site="./">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self' data:; img-src 'self' data: blob: https:; worker-src 'self'; frame-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'">
    <meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
    <title>r&#38;d · Peerscope</title>
    <link rel="icon" href="data:,">
    <link rel="stylesheet" href="./page.css">
    <link rel="stylesheet" href="./site.css">
    </head>
    <body>
    <script src="./manual.js"></script>
    <header class="top"><a class="home" href="./index.html">Peerscope</a><div id="tools" data-own></div></header>
    <main class="text"><h1>r&#38;d</h1><div class="own-lists"></div><script type="application/json" id="own-contents">{"lessons":[{"title":"First","address":"lessons/c.html"},{"title":"Second","address":"lessons/b.html"},{"title":"Extra","address":"lessons/a.html"}],"lectures":[],"scenarios":[{"title":"Who keeps the file?","address":"scenarios/ring.html"}]}</script></main>
    </body>
    </html>
    "
  `);
  expect(textOf('lessons/a.html')).toContain('<title>Extra');
  expect(readdirSync(join(folder, 'used/docs'))).toEqual(['how-to']);
  expect(textOf('docs/how-to/change-peerscope.html')).toContain('<div id="tools"></div>');
});

test("a user's folder is served until a signal", async () => {
  writeFiles(folder, { 'mine/README.md': '# Mine\n[more](more.md)', 'mine/more.md': '# More' });
  let [said, page] = ['', ''];
  const address = () => `http://127.0.0.1:${/localhost:(\d+)/.exec(said)?.[1]}/pages/more.html`;
  const once = async () => {
    await eventually('the address', () => said !== '');
    page = await (await fetch(address())).text();
  };
  const write = (text: string) => {
    said += text;
  };
  const args = ['web', 'mine', '--port', '0'];
  const outcome = await inShell((shell) => runProgram(args, { ...shell, out: { ...shell.out, write } }), {
    env,
    signal: { name: 'SIGINT', once },
  });
  expect(outcome).toEqual({ code: 0, out: '', err: '' });
  expect(said).toMatch(/^Open http:\/\/localhost:\d+ in a browser\. Press Ctrl-C to stop\.\n$/);
  expect(page).toContain('<div id="tools" data-own></div></header>\n<main class="text"><h1 id="more">More</h1>');
  await expect(fetch(address())).rejects.toThrow();
});

test('a port that is in use is told', async () => {
  const other = await serve(new Map(), 0);
  const { port } = other.address() as AddressInfo;
  const { code, err } = await sim(['web', 'mine', '--port', `${port}`], { env });
  other.close();
  expect(code).toBe(2);
  expect(err).toBe(`port ${port} is in use; choose another with --port\n`);
});

test('a scenario of Peerscope that cannot be read is left out, and a folder that cannot be written is told', async () => {
  mkdirSync(join(folder, 'empty'));
  const denied = () => Object.assign(new Error(), { code: 'EACCES' });
  replace(
    fs,
    'readdirSync',
    (real) => (path: string, options: never) =>
      `${path}`.endsWith('/scenarios') ? ['gone.yaml'] : real(path, options),
  );
  replace(fs, 'openSync', (real) => (path: string, flags: string, mode: number) => {
    if (`${path}`.startsWith(folder) && flags === 'wx') throw denied();
    return real(path, flags, mode);
  });
  expect(await sim(['web', '--build', 'empty'], { env })).toEqual({
    code: 2,
    out: '',
    err: 'gone.yaml: there is no such file\nThis scenario is left out of the site.\n--build: empty: permission denied\n',
  });
});
