// Code that catches the refusal of an API tests less than it seems to. Each result must say so.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readRecording } from '../../../sim/recording/read.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { sim } from '../support/shell.ts';

const folder = temporaryFolder();
writeFiles(folder, {
  'echo.cjs': `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    try { require('zlib').gzip(line, () => {}) } catch {}
    const { src, dest, body } = JSON.parse(line);
    console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } }));
  })`,
  'echo.yaml': 'system: maelstrom-echo\nnodes: 1\nduration: 20s\n',
});
const peerscope = (line: string) => sim(line.split(' '), { env: { INIT_CWD: folder } });
const bin = `--bin ${join(folder, 'echo.cjs')}`;

test.each([
  'hunt echo.yaml --seeds 1 --workers 1',
  'study echo.yaml --measure availability --repeat 1 --workers 1',
  'maelstrom test -w echo --node-count 1 --time-limit 1',
])('%s names the API', async (line) => {
  const { out, err } = await peerscope(`${line} ${bin}`);
  expect(out, err).toContain('zlib.gzip');
});

test('a recording keeps the name of the API', async () => {
  await peerscope(`echo.yaml --record echo.recording ${bin}`);
  const { outputs } = readRecording(readFileSync(join(folder, 'echo.recording')), 'echo.recording');
  expect([...outputs.steps.values()].flatMap(({ refused = [] }) => refused)).toEqual(['zlib.gzip']);
});

const SYSTEM = `import { hosted } from 'peerscope/hosted';
  import { defineSystem } from 'peerscope/protocol';
  const define = (name) => defineSystem({ name, roles: { peer: hosted(new URL(name + '.mjs', import.meta.url)) }, properties: { safe: () => null } });
  export const [fetcher, reporter, prober] = ['fetcher', 'reporter', 'prober'].map(define);`;
const FETCH = "try { await fetch('http://peer-0/vote') } catch {}";
const every = (code: string) =>
  `export default (host) => { host.onMessage(() => {}); setInterval(async () => { ${code} }, 1000) }`;
writeFiles(folder, {
  'system.mjs': SYSTEM,
  'fetcher.mjs': every(FETCH),
  'reporter.mjs': every(`${FETCH} for (const peer of host.peers) host.send(peer, { kind: 'vote' })`),
  'prober.mjs': `import fs from 'node:fs';\n${every("try { fs.readFileSync('.env') } catch {}")}`,
  'safe.yaml': 'system: fetcher\nnodes: 2\nduration: 3s\nexpect: { safe: always }\n',
});

test.each([
  ['fetcher', 'run', 1],
  ['fetcher', 'hunt --seeds 1 --workers 1', 1],
  ['reporter', 'run', 0],
  ['prober', 'run', 0],
])('only code whose network calls were all refused is undecided: %s, %s', async (system, command, code) => {
  const result = await peerscope(`${command} safe.yaml --systems system.mjs --set system=${system}`);
  expect(result.code, result.err).toBe(code);
  expect(result.out.includes('no message was sent')).toBe(code === 1);
});
