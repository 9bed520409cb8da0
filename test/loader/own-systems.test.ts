import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findCode, findProjectCode, parseCodeOptions } from '../../loader/code.ts';
import { FAMOUS, famousModuleFor } from '../../loader/famous.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../support/cli/outside.ts';

const folder = realpathSync(temporaryFolder());
const at = (name: string) => join(folder, name);
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nseed: 5\n';
const manifest = (systems: string) => JSON.stringify({ peerscope: { systems } });
writeFiles(folder, {
  'package.json': '{}',
  'few.yaml': FEW,
  'project/package.json': manifest('src/own.ts'),
  'project/src/own.ts': '',
  'project/deep/below/a.yaml': FEW,
  'project/other/package.json': '{ "peerscope": {} }',
  'damaged/package.json': '{',
  'raft.yaml': 'system: raft\n',
  'words.yaml': 'system: words\n',
});

describe('the module with own systems', () => {
  const moduleIn = (name: string, named?: readonly string[], option?: string) =>
    findCode({
      givenCode: () => parseCodeOptions({ systems: option }, envIn(at(name))),
      env: envIn(at(name)),
      ...(named && { named: () => named }),
    })?.path ?? null;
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

  test('may be named in a package.json with a byte order mark', () => {
    writeFiles(at('marked'), { 'package.json': `\ufeff${JSON.stringify({ peerscope: { systems: own } })}` });
    expect(findProjectCode(env, 'marked')?.path).toBe(own);
  });

  test('may be that of another folder, and needs a package.json that is JSON', () => {
    expect([findProjectCode(env), findProjectCode(env, 'project/deep')?.path]).toEqual([null, own]);
    expect(messageOf(() => findProjectCode(env, 'damaged'))).toBe(
      `${at('damaged/package.json')}: found a damaged line, expected JSON`,
    );
  });

  test('is not a file of the gallery that only has the name of the system', () => {
    expect(famousModuleFor([at('words.yaml')])).toBeNull();
  });
});

describe('--systems', () => {
  const folder = temporaryFolder();
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const run = (...args: readonly string[]) => sim(['quiet.yaml', '--quiet', ...args], { env: { INIT_CWD: folder } });

  write('quiet.yaml', 'system: quiet\nduration: 1s\n');
  write('twice.mjs', `export const greeters = { name: 'greeters', roles: {}, configure() {} };\n`);
  write('none.mjs', 'export const quiet = 1;\n');
  write('typo.mjs', 'export const quiet = {\n  name: ;\n};\n');
  write('throws.mjs', 'export const quiet = nothing.at.all;\n');

  test('a system that only the gallery has says whose code runs', async () => {
    write('mine.yaml', 'system: raft\nnodes: 3\nduration: 1s\n');
    const { out, err } = await sim(['mine.yaml', '--json'], { env: { INIT_CWD: folder } });
    expect(JSON.parse(out).scenario.code).toEqual({ kind: 'gallery', name: 'famous/raft/raft.ts' });
    expect(err).toMatch(/gallery.*--systems/);
  });

  test('a system that is unknown gets a hint', async () => {
    expect((await run()).err).toContain('hint: --systems names a module with your own');
  });

  test.each([
    ['missing.mjs', '--systems: missing.mjs: there is no such file'],
    ['none.mjs', /none\.mjs: it exports no system\n {2}hint: export const ring = defineSystem/],
    ['twice.mjs', /twice\.mjs: there is already a system with the name "greeters"/],
    ['typo.mjs', /typo\.mjs: it cannot be loaded\n {2}Unexpected token\n {2}at .*typo\.mjs:2:9\n$/],
    ['throws.mjs', /throws\.mjs: it cannot be loaded\n {2}nothing is not defined\n {2}at .*throws\.mjs:1:22/],
  ])('%s is refused, with the reason', async (module, reason) => {
    const { code, err } = await run('--systems', module);
    expect(code).toBe(2);
    expect(err).toMatch(reason);
  });
});
