/** Users hand on what Peerscope writes, so no file may tell the folders of their computer. */
import { cpSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { hasPython } from '../extensions/support/languages.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { root } from '../support/repository.ts';
import { type } from './package/user.ts';

const ACCOUNT = 'an-account';
const home = join(realpathSync(temporaryFolder()), ACCOUNT);

cpSync(join(root, 'docs/examples/lock'), home, { recursive: true });
cpSync(join(root, 'docs/examples/course'), join(home, 'course'), { recursive: true });
writeFiles(home, {
  'ring.yaml': 'system: chord\nduration: 300ms\nnodes: 2',
  'invalid.yaml': 'system: chord\nduration: long',
  'echo.yaml': 'system: maelstrom-echo\nduration: 1s\nnodes: 1',
  'node.py': 'import json\njson.loads("no JSON")',
  'node.cjs': 'console.error(new Error("logged"));\nJSON.parse("no JSON");',
  'keys.txt': 'q\n',
  'own.yaml': 'system: own\nnodes: 2\nduration: 10s',
  'own.mjs': `import { defineMachine, defineSystem } from 'peerscope/protocol';
const start = (_boot, _saved, ctx) => (ctx.setTimer({ kind: 'tick' }, 1000), {});
export const own = defineSystem({ name: 'own', roles: { peer: defineMachine({ start, onTimer: (state) => state.a.b }) } });`,
  'invalid.mjs': "import './missing.mjs';",
});

const OUTPUTS = '--record r.recording --trace t --page p.html --junit j --histogram h --requests r --gauges g';
const LOCK = '~/lock.yaml --systems ~/lock.ts';
const THROWS = '~/own.yaml --systems ~/own.mjs';

/** The file's text, and what a recording has compressed. */
function readAll(file: string): string {
  const text = readFileSync(file, 'utf8');
  const steps = file.endsWith('.recording') ? parse(text).outputs?.steps : undefined;
  return steps === undefined ? text : text + inflateRawSync(Buffer.from(steps, 'base64'));
}

test.each(
  [
    `chord-ring ${OUTPUTS} --json > report.json`,
    `${LOCK} ${OUTPUTS}`,
    `${THROWS} ${OUTPUTS}`,
    `hunt ${THROWS} --seeds 1 --workers 1`,
    `shrink ${THROWS} --events 1000 --out small.yaml`,
    `study ${THROWS} --repeat 2 --measure "messages sent" --workers 1`,
    '~/own.yaml --systems ~/invalid.mjs --junit j',
    '~/ring.yaml --keys ~/keys.txt --cast c.cast --record r.recording',
    '~/ring.yaml ~/invalid.yaml --junit j',
    'export ~/ring.yaml --perfetto p --shiviz s --mermaid m',
    `hunt ${LOCK} --seeds 1 --workers 1 --pages`,
    `shrink ${LOCK} --events 1000 --out small.yaml`,
    'shrink famous/paid-twice --events 1000',
    'study ~/ring.yaml --vary nodes=2,3 --repeat 2 --measure lookups --workers 1',
    'live ~/ring.yaml --record r.recording',
    'web ~/course --build site',
    'replay ~/course/lookup.recording --submit s.recording --name Ana',
    'maelstrom test -w echo --bin ~/node.cjs --time-limit 1 --shrink-seconds 1',
    `~/echo.yaml --bin ~/node.cjs ${OUTPUTS}`,
    ...(hasPython() ? [`~/echo.yaml --bin ~/node.py ${OUTPUTS}`] : []),
  ].map((line, index) => [line, join(home, `run-${index}`)]),
)('%s', async (line, folder) => {
  writeFiles(folder, { 'package.json': '{}' });
  const codes = line.includes('invalid') ? 2 : [0, 1];
  await type(folder, `"${join(root, 'peerscope')}" ${line.replaceAll('~', home)}`, codes);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name !== 'package.json' && statSync(join(folder, name)).isFile(),
  );
  expect(files).not.toEqual([]);
  const leaks = files.flatMap((name) => {
    const text = readAll(join(folder, name));
    const places = [ACCOUNT, join(root, '/'), '/lib/python'].map((part) => text.indexOf(part));
    return places.filter((at) => at >= 0).map((at) => `${name}: ${text.slice(Math.max(at - 60, 0), at + 40)}`);
  });
  expect(leaks).toEqual([]);
});
