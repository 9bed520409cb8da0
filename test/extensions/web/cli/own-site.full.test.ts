/** `web` with a folder: what is never published, invalid files, and a project's own systems. */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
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
const DRAFT = 'peerscope-recording: 1\nfile: ring.yaml\nmoments:\n  - { bookmark: One, at: 5s }\n';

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

test('nothing hidden and nothing outside is published', async () => {
  write({
    'outside.txt': 'outside',
    'outside.yaml': SCENARIO,
    'b/.notes': 'hidden',
    'b/.exam/a.yaml': SCENARIO,
    'b/data.yaml': SCENARIO.replace('{ latency: 100ms }', '{ matrix: ../outside.txt }'),
    'b/README.md': '[a](../outside.txt)\n[b](.notes)\n![c](out.txt)\n[d](in.txt)',
  });
  symlinkSync(join(folder, 'outside.txt'), join(folder, 'b/out.txt'));
  symlinkSync(join(folder, 'b/.notes'), join(folder, 'b/in.txt'));
  symlinkSync(join(folder, 'outside.yaml'), join(folder, 'b/out.yaml'));
  symlinkSync(folder, join(folder, 'b/up'));
  const { code, err, own } = await built('b');
  expect(code).toBe(2);
  expect(own).toEqual([]);
  expect(err.match(/^\S+ \S+(?= expected a file in this folder)/gm)).toEqual([
    'b/data.yaml:8:20: ../outside.txt:',
    'b/README.md:1:5: ../outside.txt:',
    'b/README.md:2:5: .notes:',
    'b/README.md:3:6: out.txt:',
    'b/README.md:4:5: in.txt:',
  ]);
});

test('a broken file is named with its line; without a README, the rest is listed', async () => {
  write({
    'c/good.recording': LESSON,
    'c/bad.yaml': SCENARIO.replace('duration', 'duratoin'),
    'c/bad.recording': DRAFT.replace('at:', 'when:'),
    'c/draft.recording': DRAFT,
  });
  const { code, err, own, home } = await built('c');
  expect(code).toBe(2);
  expect(own).toEqual(['lessons/good.html']);
  expect(err).toMatch(/^c\/bad.recording:4:22: .*^c\/bad.yaml:6:1: .*^c\/ring.yaml: .*no such file/ms);
  expect(err).toMatch(/^c\/draft.recording: .*c\/ring.yaml/m);
  expect(home).toContain('"lessons":[{"title":"Who keeps the file?","address":"lessons/good.html"}]');
});

test("the systems of the folder's package.json are in the simulator", async () => {
  write({
    'd/package.json': '{ "type": "module", "peerscope": { "systems": "ping.ts" } }',
    'd/ping.ts': readFileSync('docs/examples/ping.ts', 'utf8').replace("name: 'ping'", "name: 'my-ping'"),
    'd/ping.yaml': readFileSync('docs/examples/ping.yaml', 'utf8').replace('system: ping', 'system: my-ping'),
  });
  const { code, err, own } = await built('d');
  expect(code, err).toBe(0);
  expect(own, err).toEqual(['scenarios/ping.html']);
  expect(read('d-site/engine.js')).toContain('my-ping');
});
