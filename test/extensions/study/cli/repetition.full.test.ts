/** A study of a user's module or program whose files change. */
import { appendFileSync, chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { hasPython } from '../../support/languages.ts';

const folder = temporaryFolder();
const withRule = (body: string) => `
  import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
  import { modify } from 'peerscope';
  import { chord } from 'peerscope/systems';

  const file = (name) => new URL(name, import.meta.url);
  const data = readFileSync(file('data.txt'), 'utf8');
  export const own = modify(chord, { name: 'own', rules: { closestPrecedingNode(state, target, ctx, original) {
    ${body}
    return original(state, target, ctx);
  } } });`;
writeFiles(folder, {
  'package.json': '{ "type": "module" }',
  'data.txt': 'fingers',
  'reads.js': withRule("if (data === 'successors') return state.successors[0];"),
  'edits.js': withRule(`if (data === 'fingers') writeFileSync(file('data.txt'), 'successors');
    else return state.successors[0];`),
  'echo.py': `#!/usr/bin/env python3
import json, os, sys, time
delay = float(open(os.path.join(os.path.dirname(__file__), 'delay.txt')).read())
for message in map(json.loads, sys.stdin):
    body = message['body']
    time.sleep(delay)
    body.update(type=body['type'] + '_ok', in_reply_to=body.pop('msg_id'))
    print(json.dumps({'src': message['dest'], 'dest': message['src'], 'body': body}), flush=True)
`,
  'echo.yaml': '{ system: maelstrom-echo, nodes: 1, duration: 3s, workload: { echo: { every: 1s, from: 1s } } }',
  'crashes.js': withRule(`if (data !== 'crashed') {
    appendFileSync(file('crashes.js'), 'export {};');
    appendFileSync(file('data.txt'), 'crashed');
    process.exit(1);
  }`),
  'ring.yaml': '{ system: own, nodes: 12, duration: 3s, config: { successors: 1 }, workload: { lookup: 9/s } }',
});

const study = (options: string) =>
  simProcess(`study ring.yaml --repeat 2 --workers 1 --json ${options}`.split(' '), undefined, '', folder);

test('stored runs count until a data file of the module changes, and then stay in the journal', async () => {
  await study('--systems reads.js --out used --shard 1/1');
  expect((await study('--systems reads.js --out used')).err).toContain('all in the journal already');
  writeFiles(folder, { 'data.txt': 'successors' });
  const again = await study('--systems reads.js --out used');
  expect(again.err).toContain('all runs are made again');
  expect(again.out).toBe((await study('--systems reads.js --out new')).out);
  expect(readFileSync(join(folder, 'used/journal.ndjson'), 'utf8').match(/\n/g)).toHaveLength(4);
});

const readJournal = (out: string) => readFileSync(join(folder, out, 'journal.ndjson'), 'utf8').split(/(?<=\n)/);

test('after an edit during a study, it warns, and the same command gives the results of a new folder', async () => {
  writeFiles(folder, { 'data.txt': 'fingers' });
  const untrusted = await study('--systems edits.js --out edited');
  expect(untrusted).toMatchObject({ code: 3, out: expect.stringContaining('No result can be trusted') });
  expect((await study('--systems edits.js --out edited')).out).toBe((await study('--systems edits.js --out next')).out);
});

test.each([1, 2])('a late line of a study with old data does not count, after %i of two new runs', async (count) => {
  writeFiles(folder, { 'data.txt': 'fingers' });
  await study('--systems reads.js --out old');
  writeFiles(folder, { 'data.txt': 'successors' });
  const fresh = await study(`--systems reads.js --out late${count}`);
  writeFiles(folder, { [`late${count}/journal.ndjson`]: readJournal(`late${count}`).slice(0, count).join('') });
  appendFileSync(join(folder, `late${count}/journal.ndjson`), readJournal('old')[1]);
  expect(await study(`--systems reads.js --out late${count}`)).toMatchObject({ code: 0, out: fresh.out });
});

test.runIf(hasPython())('the data file of a program counts like that of a module', async () => {
  chmodSync(join(folder, 'echo.py'), 0o755);
  for (const ms of [10, 200]) {
    writeFiles(folder, { 'delay.txt': String(ms / 1000) });
    const words = 'study echo.yaml --bin echo.py --repeat 2 --workers 1 --json --out program'.split(' ');
    const { cells } = JSON.parse((await simProcess(words, undefined, '', folder)).out);
    expect(cells[0].measures[0].mean / 1000).toBeCloseTo(ms, -1);
  }
});

test('a thread that replaces a crashed one gives no result for edited code', async () => {
  writeFiles(folder, { 'data.txt': '' });
  const { code, out } = await study('--systems crashes.js --out crashed');
  expect(out).toContain('the code has changed');
  expect(code).toBe(4);
});

test('a data file that matters in only one of many cells counts too', async () => {
  writeFiles(folder, {
    'sizes.js': withRule('if (ctx.config.idBits === Number(data)) return state.successors[0];'),
    'data.txt': '0',
  });
  const studySizes = (out: string) =>
    study(`--systems sizes.js --vary config.idBits=8,9,10,11,12,13,14,15,16,17,18,19 --out ${out}`);
  const before = await studySizes('sizes');
  writeFiles(folder, { 'data.txt': '8' });
  const fresh = await studySizes('fresh-sizes');
  expect(fresh.out).not.toBe(before.out);
  expect((await studySizes('sizes')).out).toBe(fresh.out);
});
