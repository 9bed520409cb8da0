import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readDraftScenario } from '../../loader/draft-scenario.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';

const folder = realpathSync(temporaryFolder());
const at = (name: string) => join(folder, name);
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nseed: 5\n';
writeFiles(folder, {
  'package.json': '{}',
  'few.yaml': FEW,
  'both.yaml': 'here: 1\n',
  'course/both.yaml': 'beside: 1\n',
  'course/delays.csv': '0\n',
});

describe('the scenario of a draft', () => {
  const read = (lesson: string, file: string, overrides: readonly string[] = []) =>
    withShell(
      ({ err }) =>
        readDraftScenario(lesson, { scenario: { file }, overrides } as Recording, {
          env,
          warn: (line) => err.write(line),
        }),
      { env },
    );

  test.each([
    ['course/a.recording', 'few.yaml', FEW, ''],
    ['course/a.recording', at('both.yaml'), 'here: 1\n', ''],
    ['a.recording', './both.yaml', 'here: 1\n', ''],
    [
      'course/a.recording',
      'both.yaml',
      'beside: 1\n',
      'course/a.recording: its scenario is course/both.yaml, not both.yaml: paths are relative to the lesson\n',
    ],
  ])('is found for %s (%#)', async (lesson, file, result, err) => {
    expect(await read(lesson, file)).toEqual({ result, out: '', err });
  });

  test('is looked for beside the lesson if there is none', async () => {
    await expect(read('course/a.recording', 'zzzzzzzz.yaml')).rejects.toThrow(
      /^course\/zzzzzzzz\.yaml: there is no such file/,
    );
    await expect(read('course/a.recording', at('zzzzzzzz.yaml'))).rejects.toThrow(
      expect.objectContaining({ message: expect.stringMatching(/^\/.*zzzzzzzz\.yaml: there is no such file/) }),
    );
  });

  test('gets the data that an edit names, from its own folder', async () => {
    const { result } = await read('course/a.recording', 'both.yaml', ['network.matrix=delays.csv']);
    expect(result).toMatch(/^beside: 1\n.*data:.*delays\.csv/s);
  });
});

test('a rewritten draft has the scenario beside it', async () => {
  const draft = '# My lesson\n---\npeerscope-recording: 1\nfile: own.yaml\nmoments: [{ bookmark: One, at: 1s }]\n';
  writeFiles(folder, { 'course/own.yaml': `${FEW}title: Beside\n`, 'course/own.recording': draft });
  expect(await sim(['replay', '--rewrite', 'course/own.recording'], { env })).toMatchObject({ code: 0, err: '' });
  expect(readFileSync(at('course/own.recording'), 'utf8')).toContain('title: Beside');
});
