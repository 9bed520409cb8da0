/** Which files a command reads for a scenario: its data, its systems, the scenario of a draft. */
import fs, { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LineFile } from '../../cli/files/line-file.ts';
import { resolveTarget } from '../../cli/files/outputs.ts';
import { isFolder, listFolder, readBytes, readScenario, readText } from '../../cli/files/read.ts';
import { extractRecording, loadRecording } from '../../cli/files/recording-file.ts';
import { writeOutput } from '../../cli/files/write.ts';
import { listDataFiles, withDataFiles } from '../../cli/load/data-files.ts';
import { readDraftScenario } from '../../cli/load/draft-scenario.ts';
import { FAMOUS, famousModuleFor, famousScenarios } from '../../cli/load/famous.ts';
import { resolveScenario, similarNames } from '../../cli/load/find.ts';
import { loadSource, parseUntil, type Source } from '../../cli/load/load.ts';
import { findProjectModule, ownModule } from '../../cli/load/own-systems.ts';
import { toRawScenario } from '../../cli/load/raw-scenario.ts';
import { loadPlayableRecording } from '../../cli/load/recording.ts';
import { loadRun } from '../../cli/load/run.ts';
import { PROJECT } from '../../cli/shell/modules.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, replace, withShell, writeFiles } from '../support/cli/outside.ts';

const folder = realpathSync(temporaryFolder());
const at = (name: string) => join(folder, name);
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nseed: 5\n';
const manifest = (systems: string) => JSON.stringify({ peerscope: { systems } });
writeFiles(folder, {
  'package.json': '{}',
  'few.yaml': FEW,
  'both.yaml': 'here: 1\n',
  'course/both.yaml': 'beside: 1\n',
  'course/delays.csv': '0\n',
  'project/package.json': manifest('src/own.ts'),
  'project/src/own.ts': '',
  'project/deep/below/a.yaml': FEW,
  'project/other/package.json': '{ "peerscope": {} }',
  'damaged/package.json': '{',
  'raft.yaml': 'system: raft\n',
  'words.yaml': 'system: words\n',
});

describe('the data files of a scenario', () => {
  test.each([
    ['network: { matrix: a.csv }', ['a.csv']],
    ['network: { matrix: { file: a.csv } }', ['a.csv']],
    ['network: { matrix: { unit: ms } }', []],
    ['network: { matrix: 7 }', []],
    ['network: null', []],
    ['config: null', []],
    ['config: { topology: ring }', []],
    ['config: { topology: { file: g.txt } }', ['g.txt']],
    ['churn: { trace: t.csv }', ['t.csv']],
    ['churn: [null, { joins: 1/s }, { trace: t.csv }]', ['t.csv']],
    ['network: { matrix: a.csv }\ndata: {}', []],
    ['- matrix', []],
    ['network: { matrix: [', []],
    ['', []],
  ])('%j are %j', (text, names) => {
    expect(listDataFiles(text, 'a.yaml', [])).toEqual(names);
  });

  test('are left to the loader if they are missing', () => {
    const text = 'network: { matrix: none.csv }\n';
    expect(withDataFiles(text, 'a.yaml', [], env)).toBe(text);
  });
});

describe('the scenario of a draft', () => {
  const read = (lesson: string, file: string, overrides: readonly string[] = []) =>
    withShell((shell) => readDraftScenario(lesson, { scenario: { file }, overrides } as Recording, shell), { env });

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

describe('the module with own systems', () => {
  const moduleIn = (name: string, named?: readonly string[], option?: string) =>
    ownModule({ systemsOption: () => option, env: envIn(at(name)), ...(named && { named: () => named }) });
  const [own, raft] = [at('project/src/own.ts'), join(FAMOUS, 'raft/raft.ts')];

  test.each([
    ['project', undefined, 'own'],
    ['project', [], 'own'],
    ['project', ['no such scenario'], 'own'],
    ['project', ['../raft.yaml'], 'own'],
    ['project', [join(FAMOUS, 'raft/disk.yaml')], 'raft'],
    ['project/deep/below', ['a.yaml'], 'own'],
    ['project/other', [], 'none'],
    ['.', ['no such scenario'], 'none'],
    ['.', ['raft.yaml', 'few.yaml'], 'raft'],
    ['.', ['few.yaml', 'raft.yaml'], 'raft'],
    ['.', ['raft/disk'], 'raft'],
  ] as const)('is found from the folder %s (%#)', (name, named, expected) => {
    expect(moduleIn(name, named)).toBe({ own, raft, none: null }[expected]);
  });

  test('is that of the option, whatever the project has', () => {
    expect(moduleIn('project', ['../raft.yaml'], '../few.yaml')).toBe(at('few.yaml'));
  });

  test('may be that of another folder, and needs a package.json that is JSON', () => {
    expect([findProjectModule(env), findProjectModule(env, 'project/deep')]).toEqual([null, own]);
    expect(messageOf(() => findProjectModule(env, 'damaged'))).toBe(
      `${at('damaged/package.json')}: found a damaged line, expected JSON`,
    );
  });

  test('is not a file of the gallery that only has the name of the system', () => {
    expect(famousModuleFor([at('words.yaml')])).toBeNull();
  });
});

describe('a name', () => {
  test.each([
    ['chord-ring.yml', 'scenarios/chord-ring.yaml'],
    ['hunt/gossip', 'scenarios/hunt/gossip.yaml'],
    ['gossip', 'scenarios/originals/gossip.yaml'],
    ['paid-twice/hunt', 'docs/examples/famous/paid-twice/hunt.yaml'],
    ['originals', 'originals'],
    ['table-2', 'table-2'],
  ])('%s means %s', (name, file) => {
    expect(resolveScenario(name, envIn(PROJECT))).toBe(file);
  });

  test('of the gallery belongs to a scenario', () => {
    const files = [...famousScenarios().values()];
    expect([files.length > 0, files.filter((file) => !file.endsWith('.yaml'))]).toEqual([true, []]);
  });

  test('that is near a single scenario gets that as a hint', () => {
    expect(similarNames('news-double-publis')).toEqual(['news-double-publish']);
    expect(messageOf(() => readScenario('news-double-publis', env, []))).toBe(
      'news-double-publis: there is no such file\n  hint: did you mean news-double-publish?',
    );
  });
});

describe('a run in a file', () => {
  test('may stop at any time from the first microsecond to its end', () => {
    expect([undefined, '1us', '3s'].map((until) => parseUntil(until, 3e6))).toEqual([3e6, 1, 3e6]);
    expect(messageOf(() => parseUntil('3000001us', 3e6))).toMatch(/^--until: found 3000001us, expected at most/);
    expect(messageOf(() => parseUntil('0s', 3e6))).toMatch(/^--until: found "0s", expected a duration greater than 0/);
  });

  test('is named with all its edits', async () => {
    const edits = { set: ['nodes=3', 'duration=4s'], seed: '9', until: '1s' };
    const { result } = await withShell((shell) => loadRun('few.yaml', edits, shell), { env });
    expect(result).toMatchObject({
      name: 'few.yaml --set nodes=3 --set duration=4s --seed 9',
      seed: '9',
      limitUs: 1e6,
    });
  });

  test('has the seed of its recording, or without one that of the scenario in it', async () => {
    await sim(['few.yaml', '--quiet', '--seed', '8', '--record', 'few.recording'], { env });
    await withShell(
      async (shell) => {
        const found = await loadRun('few.recording', { until: '2s' }, shell);
        expect(found).toMatchObject({ name: 'few.recording', seed: '8', limitUs: 2e6 });
        const recording = { ...loadRecording('few.recording', env), seed: null };
        const { plan, scenario } = await loadPlayableRecording('few.recording', shell, recording);
        expect([plan.seed, scenario.file]).toEqual(['5', 'few.yaml']);
      },
      { env },
    );
  });

  test('is plain data with its edits, and without its controls', async () => {
    const { result } = await withShell((shell) => loadSource('few.yaml', { set: ['nodes=3'] }, shell), { env });
    expect(toRawScenario({ ...result, text: `${FEW}play: {}\n` })).toEqual({
      system: 'greeters',
      nodes: 3,
      duration: '3s',
      seed: 5,
    });
    const damaged: Source = { ...result, text: 'nodes: [' };
    expect(messageOf(() => toRawScenario(damaged))).toMatch(/^few\.yaml:1:\d+: /);
  });
});

describe('a file', () => {
  test('that does not tell its size is read up to the limit, to the byte', () => {
    replace(fs, 'fstatSync', () => () => ({ size: 0 }));
    expect(readBytes(at('few.yaml'), FEW.length).toString()).toBe(FEW);
    expect(messageOf(() => readBytes(at('few.yaml'), FEW.length - 1))).toMatch(/^it is larger than /);
  });

  test('is no folder, and a missing folder has no names', () => {
    expect(['course', 'few.yaml', 'none'].map((name) => isFolder(name, env))).toEqual([true, false, false]);
    expect(listFolder(at('none'), /./)).toEqual([]);
  });

  test('is named as the user wrote it if it cannot be read or written', () => {
    expect([readText('few.yaml', env), messageOf(() => readText('none', env))]).toEqual([
      FEW,
      'none: there is no such file',
    ]);
    expect(messageOf(() => writeOutput('--marks', resolveTarget('none/a.csv', env), ''))).toBe(
      '--marks: none/a.csv cannot be written: there is no such directory',
    );
  });

  test('that is a page gives its recording, or says that it has none', () => {
    const page = (recording: string | null) =>
      Buffer.from(`<!doctype html><script type="application/json" id="run">${JSON.stringify({ recording })}</script>`);
    expect(Buffer.from(extractRecording(page('moments'), 'a.html') ?? []).toString()).toBe('moments');
    expect(messageOf(() => extractRecording(page(null), 'a.html'))).toBe('a.html: this page has no recording in it');
  });

  test('of lines writes each piece as soon as it is full', () => {
    const full = 'x'.repeat((1 << 18) + 1);
    const file = new LineFile('--trace', resolveTarget('pieces', env));
    const sizes = [full, full].map((line) => {
      file.writeLine(line);
      return fs.statSync(at('pieces')).size;
    });
    file.close();
    expect(sizes).toEqual([full.length + 1, 2 * full.length + 2]);
  });
});
