import fs, { mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { incompleteLines } from '../../../cli/files/incomplete.ts';
import { Outputs, warnOfUnwritableFolder } from '../../../cli/files/outputs.ts';
import { parseDescriptor, resolveTarget } from '../../../cli/files/target.ts';
import { writeTo } from '../../../cli/files/write.ts';
import { inShell, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { messageOf, withShell, writeFiles } from '../../support/cli/outside.ts';
import { needs } from '../../support/needs.ts';
import { answering } from '../answering.ts';
import { customGreeters } from '../custom-greeters.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('the place of an output', () => {
  test('may be an open file', () => {
    needs('a POSIX system');
    const paths = ['/dev/stdout', '/dev/stderr', '/dev/fd/12', '/dev/null', '/dev/fd/x'];
    expect(paths.map(parseDescriptor)).toEqual([1, 2, 12, null, null]);
    const descriptor = fs.openSync(at('old'), 'a');
    const path = `/dev/fd/${descriptor}`;
    expect(resolveTarget(path, {})).toEqual({ path, file: path, holds: 'other' });
    writeTo(resolveTarget(path, {}), ' and new');
    fs.closeSync(descriptor);
    expect(contents()).toEqual({ old: 'old and new' });
  });

  test('is where its links lead', () => {
    needs('symbolic links');
    mkdirSync(at('real'));
    symlinkSync('real', at('link'));
    symlinkSync('link/new', at('loose'));
    symlinkSync('circle', at('circle'));
    const places = ['old', 'link', 'link/new', 'loose', 'circle', 'old/below'].map((name) =>
      resolveTarget(at(name), {}),
    );
    expect(places.map(({ file, holds }) => [file, holds])).toEqual([
      [at('old'), 'file'],
      [at('real'), 'other'],
      [at('real/new'), 'nothing'],
      [at('real/new'), 'nothing'],
      [at('circle'), 'nothing'],
      [at('old/below'), 'nothing'],
    ]);
  });

  test('may be a device twice, and an earlier file of the same kind', async () => {
    needs('a POSIX system');
    await withShell(async (shell) => {
      const outputs = new Outputs({ 'the input': at('old'), 'no input': undefined }, {}, shell);
      for (const kind of ['trace', 'table']) await outputs.reserve('--out', '/dev/null', kind);
      await outputs.reserve('--out', at('new'), 'recording');
      expect(outputs.resolve(at('new'), 'recording').holds).toBe('nothing');
      expect(messageOf(() => outputs.resolve(at('new'), 'trace'))).toBe(`${at('new')} is the recording of this run`);
    });
  });

  test.each([
    [' YES ', true],
    ['y', true],
    ['yeah', false],
    ['', false],
  ])('is replaced after the answer "%s": %s', async (answer, agrees) => {
    const { result } = await withShell((shell) =>
      new Outputs({}, {}, answering(shell, [answer])).reserve('--out', at('old'), 'page').catch(() => null),
    );
    expect(result !== null).toBe(agrees);
  });
});

test('an incomplete file is told with the part that is good', () => {
  const file = { file: 'a.part', why: 'the disk is full', toReplace: null };
  const texts = [
    { ...file, reached: null },
    { ...file, reached: { seconds: 1.5 } },
    { ...file, reached: { event: 1200, us: 3_000_000 }, toReplace: 'a' },
  ].map((incomplete) => incompleteLines(incomplete).join(' '));
  expect(texts).toEqual([
    'a.part is incomplete: the disk is full. There is nothing in it.',
    'a.part is incomplete: the disk is full. It is valid for its first 1.5 s.',
    'a.part is incomplete: the disk is full. It is valid up to event 1,200, at 3s. a was not changed.',
  ]);
});

describe.each(['missing/file', 'old/file', '.'])('the output %s, which cannot be written,', (path) => {
  test.each([
    ...['trace', 'record', 'page', 'junit', 'histogram', 'requests', 'gauges'].map((name) => `run --${name}`),
    ...['export --perfetto', 'export --shiviz', 'export --mermaid', 'shrink --out', 'page --out'],
  ])('is refused before "%s" starts a process', async (line) => {
    writeFiles(folder, { 'a.yaml': 'system: greeters\nnodes: 2\nduration: 3s\n' });
    const [command, option] = line.split(' ');
    const onInput = vi.fn();
    const setting = { env: { INIT_CWD: folder }, systems: customGreeters(onInput) };
    const { code, err } = await sim([command, 'a.yaml', option, path], setting);
    expect([code, err]).toEqual([2, expect.stringContaining(`${option}: ${path} cannot be written`)]);
    expect(onInput).not.toHaveBeenCalled();
  });
});

test.each([
  ['new/folder', false],
  ['old/folder', true],
])('the folder %s for failures gets a warning: %s', async (path, isWarned) => {
  const { err } = await inShell(async (shell) => warnOfUnwritableFolder('--out', at(path), shell));
  expect(err.includes('cannot be written')).toBe(isWarned);
});
