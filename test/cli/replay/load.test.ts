import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadRecordingOrDraft } from '../../../cli/replay/load.ts';
import { looksLikeDraft } from '../../../sim/recording/read.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const DRAFT = 'peerscope-recording: 1\nfile: few.yaml\nseed: 5\nlecture: {}\nmoments: [{ bookmark: One, at: 1s }]\n';
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\n';
const load = (file: string) => withShell((shell) => loadRecordingOrDraft(file, shell), { env });

test('a draft plays as its rewritten copy does, and stays as it is', async () => {
  writeFiles(folder, { 'few.yaml': FEW, 'a.recording': DRAFT, 'b.recording': DRAFT });
  await sim(['replay', '--rewrite', 'b.recording'], { env });
  const [draft, copy] = [await load('a.recording'), await load('b.recording')];
  expect(draft.result.recording).toEqual(copy.result.recording);
  expect(draft.result.recording.moments).toMatchObject([{ title: 'One', showsSteps: true }]);
  expect(readFileSync(join(folder, 'a.recording'), 'utf8')).toBe(DRAFT);
});

test('no truncated recording counts as a draft', async () => {
  writeFiles(folder, { 'few.yaml': FEW, 'c.recording': DRAFT });
  await sim(['replay', '--rewrite', 'c.recording'], { env });
  const bytes = readFileSync(join(folder, 'c.recording'));
  expect([...bytes.keys()].filter((length) => looksLikeDraft(bytes.subarray(0, length)))).toEqual([]);
});

test('a lecture whose expectation fails gets a warning', async () => {
  writeFiles(folder, { 'few.yaml': `${FEW}expect: { messages sent per node: { mean: 999 } }\n`, 'd.recording': DRAFT });
  expect((await load('d.recording')).err).toMatch(/^warning: d\.recording: "messages.* fails/m);
});

test.each([
  ['../few.yaml', '../few.yaml'],
  ['data.yaml', 'own.csv'],
])('a draft with the scenario %s does not read %s', async (scenario, needed) => {
  const data = `${FEW}churn: { trace: { file: own.csv } }\n`;
  writeFiles(folder, { 'data.yaml': data, 'e.recording': DRAFT.replace('few.yaml', scenario) });
  expect((await sim(['replay', 'e.recording'], { env })).err).toContain(`but needs ${needed}`);
});
