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
