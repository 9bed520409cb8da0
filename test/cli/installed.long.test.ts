/** The parts of the command that differ between a clone and the npm package, bundled into small copies of both. */
import childProcess from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import module from 'node:module';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync } from 'node:zlib';
import { buildSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import type { NewOptions } from '../../cli/commands/tools.ts';
import { PROJECT } from '../../cli/shell/modules.ts';
import { temporaryFolder } from './fake-shell.ts';
import { replace, withShell, writeFiles } from './outside.ts';

type Parts = typeof import('../../cli/new/new-project.ts') &
  typeof import('../../cli/shell/user.ts') &
  typeof import('../../cli/shell/modules.ts') &
  typeof import('../../cli/cores/code-hash.ts') &
  typeof import('../../cli/page/bundle.ts') &
  typeof import('../../cli/typescript/hooks.ts') &
  typeof import('../../cli/typescript/meaning.ts');

const MODULES = [
  'new/new-project',
  'shell/user',
  'shell/modules',
  'cores/code-hash',
  'page/bundle',
  'typescript/meaning',
  'typescript/hooks',
];
const [{ text: BUNDLE }] = buildSync({
  stdin: { contents: MODULES.map((name) => `export * from './cli/${name}.ts';`).join(''), resolveDir: PROJECT },
  bundle: true,
  write: false,
  format: 'esm',
  platform: 'node',
  packages: 'external',
}).outputFiles;

const root = realpathSync(temporaryFolder());
symlinkSync(join(PROJECT, 'node_modules'), join(root, 'node_modules'));

const EXAMPLES = {
  'README.md': '[one](../a.md) [two](../../b.md) [own](ping.ts)',
  'ping.ts': '',
  'ping.yaml': '',
  'ping.test.ts': '',
  'kademlia/kademlia.ts': '',
  'course/deep/lookup.yaml': '',
  'study/study.yaml': '',
};
const MANIFEST = { name: 'peerscope', version: '9.0.0', files: ['build'] };
const FOR_A_CLONE = { scripts: { test: 'none' }, devDependencies: {}, workspaces: [], allowScripts: {} };

/** @param files others, from the folder of the package. */
async function copy(kind: 'clone' | 'package', files: Readonly<Record<string, string | Uint8Array>> = {}) {
  const user = mkdtempSync(join(root, 'user-'));
  const home = join(user, 'modules/peerscope');
  const project = kind === 'clone' ? home : join(home, 'build');
  writeFiles(join(project, 'docs/examples'), EXAMPLES);
  writeFiles(project, { 'code/cli/main.mjs': BUNDLE });
  writeFiles(home, {
    'package.json': JSON.stringify({ ...MANIFEST, ...FOR_A_CLONE }),
    'README.md': '',
    LICENSE: '',
    ...(kind === 'clone' && {
      'scripts/sim.mjs': '',
      'scripts/package.mjs': "import { mkdirSync } from 'node:fs';\nmkdirSync('build');",
    }),
    ...files,
  });
  const parts: Parts = await import(join(project, 'code/cli/main.mjs'));
  const create = async (name: string, options: NewOptions = {}) => {
    const made = await withShell((shell) => parts.newProject(name, options, shell), { env: { INIT_CWD: user } });
    const textOf = (file: string) => readFileSync(join(user, name, file), 'utf8');
    const names = readdirSync(join(user, name), { recursive: true }).sort();
    return { ...made, textOf, names, manifest: JSON.parse(textOf('package.json')) };
  };
  return { ...parts, user, home, project, create };
}

const lockWith = (entry?: object) => ({
  '../.package-lock.json': JSON.stringify({ packages: { 'node_modules/peerscope': entry } }),
});

describe('a new project', () => {
  test('for a protocol has types, a test, and links to the installed manual', async () => {
    const { create } = await copy('package', lockWith({ version: '9.0.0' }));
    const { result, out, err, names, textOf } = await create('My Ring_2');
    expect([result, err]).toEqual([0, '']);
    expect(out).toBe(
      'My Ring_2 has a protocol, a scenario and a test. Next:\n  cd My Ring_2\n  npm install\n  npm start\n',
    );
    expect(names).toEqual(['README.md', 'package.json', 'ping.test.ts', 'ping.ts', 'ping.yaml', 'tsconfig.json']);
    expect(['README.md', 'package.json', 'tsconfig.json'].map(textOf).join('\n')).toMatchInlineSnapshot(`
      "[one](node_modules/peerscope/build/docs/a.md) [two](node_modules/peerscope/build/docs/b.md) [own](ping.ts)
      {
        "name": "my-ring-2",
        "private": true,
        "type": "module",
        "scripts": {
          "start": "peerscope run ping.yaml",
          "test": "vitest run"
        },
        "peerscope": {
          "systems": "ping.ts"
        },
        "devDependencies": {
          "peerscope": "9.0.0",
          "vitest": "^4.1.12"
        }
      }

      {
        "compilerOptions": {
          "target": "es2023",
          "module": "nodenext",
          "strict": true,
          "noEmit": true,
          "allowImportingTsExtensions": true
        }
      }
      "
    `);
  });

  test('for a course, a study or another protocol has the files of that example', async () => {
    const { create } = await copy('package', lockWith({ version: '9.0.0' }));
    const all = [
      await create('a', { for: 'course' }),
      await create('b', { for: 'study' }),
      await create('c', { example: 'kademlia' }),
    ];
    expect(
      all.map(({ out, names, manifest }) => [out.split('\n')[0], names.join(), JSON.stringify(manifest)]),
    ).toMatchInlineSnapshot(`
      [
        [
          "a has a start page, a scenario and a lesson. Next:",
          "deep,deep/lookup.yaml,package.json",
          "{"name":"a","private":true,"type":"module","scripts":{"start":"peerscope replay --lesson lookup.recording"},"devDependencies":{"peerscope":"9.0.0"}}",
        ],
        [
          "b has a scenario, and a study that varies it. Next:",
          "package.json,study.yaml",
          "{"name":"b","private":true,"type":"module","scripts":{"start":"peerscope study study.yaml --out results"},"devDependencies":{"peerscope":"9.0.0"}}",
        ],
        [
          "c has a protocol, a scenario and a test. Next:",
          "kademlia.ts,package.json,tsconfig.json",
          "{"name":"c","private":true,"type":"module","scripts":{"start":"peerscope run kademlia.yaml","test":"vitest run"},"peerscope":{"systems":"kademlia.ts"},"devDependencies":{"peerscope":"9.0.0","vitest":"^4.1.12"}}",
        ],
      ]
    `);
  });

  test.each([
    ['https://registry.example/peerscope/-/peerscope-9.0.0.tgz', '9.0.0'],
    ['https://releases.example/peerscope.tgz', 'https://releases.example/peerscope.tgz'],
    ['file:files/peerscope.tgz', 'file:USER/files/peerscope.tgz'],
  ])('of a Peerscope from %s depends on %s', async (resolved, source) => {
    const { create, user } = await copy('package', lockWith({ resolved, version: '9.0.0' }));
    expect((await create('a')).manifest.devDependencies.peerscope).toBe(source.replace('USER', user));
  });

  test('of a global install gets a packed copy, named by its content, without what only a clone needs', async () => {
    const { create, user } = await copy('package');
    const folders: string[] = [];
    replace(childProcess, 'spawnSync', (real) => (command: string, args: string[], options: { cwd: string }) => {
      folders.push(options.cwd);
      expect(options).toMatchObject({ shell: process.platform === 'win32' });
      expect(readdirSync(options.cwd).sort()).toEqual(['LICENSE', 'README.md', 'build', 'package.json']);
      expect(readFileSync(join(options.cwd, 'package.json'), 'utf8')).toBe(`${JSON.stringify(MANIFEST, null, 2)}\n`);
      return real(command, args, options);
    });
    const { manifest, names } = await create('a', { for: 'study' });
    const file = String(names[1]);
    const hash = createHash('sha256')
      .update(readFileSync(join(user, 'a', file)))
      .digest('hex');
    expect(names).toEqual(['package.json', `peerscope-9.0.0-${hash.slice(0, 8)}.tgz`, 'study.yaml']);
    expect([manifest.devDependencies.peerscope, folders.map(existsSync)]).toEqual([`file:${file}`, [false]]);
  });

  test('of a clone depends on a file that the clone builds and keeps', async () => {
    const { create, home } = await copy('clone');
    const { err, manifest } = await create('a');
    expect(err).toBe('Packs this Peerscope for the project: this takes some seconds.\n');
    const [file] = readdirSync(join(home, 'dist'));
    expect(manifest.devDependencies.peerscope).toBe(`file:${join(home, 'dist', file)}`);
  });

  test('says why Peerscope cannot be packed', async () => {
    const { create } = await copy('clone', { 'scripts/package.mjs': "console.error('no room');\nprocess.exit(1);" });
    await expect(create('a')).rejects.toMatchObject({ message: 'Peerscope cannot be packed: no room' });
    replace(childProcess, 'spawnSync', () => () => ({ status: null, error: new Error('no program') }));
    await expect(create('b')).rejects.toMatchObject({ message: 'Peerscope cannot be packed: no program' });
  });

  test('may begin in an empty folder', async () => {
    const { create, user } = await copy('package', lockWith());
    const empty = basename(mkdtempSync(join(user, 'empty')));
    expect((await create(empty, { for: 'study' })).names).toEqual(['package.json', 'study.yaml']);
  });
});

describe('the package', () => {
  test('is started by its name, and has its modules in one folder', async () => {
    const parts = await copy('package');
    const beside = (name: string) => join(parts.project, 'code/cli', name);
    expect([parts.commandName({}), parts.commandName({ npm_lifecycle_event: 'npx' })]).toEqual([
      'peerscope',
      'npx peerscope',
    ]);
    expect([parts.HUNT_WORKER, parts.VERIFY_CHILD, parts.BUNDLE]).toEqual(['worker.js', 'child.js', '/'].map(beside));
    expect(parts.MODULE_OPTIONS).toEqual(['--enable-source-maps']);
    const urlOf = (name: string) => pathToFileURL(beside(name)).href;
    const elsewhere = pathToFileURL(join(root, '../ring.ts')).href;
    expect(['peerscope/test', 'zod', 'yaml'].map((name) => parts.ownModuleNamed(name, elsewhere))).toEqual([
      urlOf('test.js'),
      urlOf('zod.js'),
      null,
    ]);
    expect([urlOf('ring.ts'), undefined].map((importer) => parts.ownModuleNamed('zod', importer))).toEqual([
      null,
      null,
    ]);
  });

  test.each([true, false])(
    'registers its hooks for TypeScript once, in the new way if Node has it: %s',
    async (isNew) => {
      const { runTypeScript, resolve, load, project } = await copy('package');
      const calls: unknown[] = [];
      const note = () => (given: unknown) => calls.push(given);
      const node = module as unknown as Record<'register' | 'registerHooks', unknown>;
      replace(node, 'register', note);
      replace(node, 'registerHooks', isNew ? note : () => undefined as never);
      await runTypeScript();
      await runTypeScript();
      expect(calls).toEqual([isNew ? { resolve, load } : pathToFileURL(join(project, 'code/cli/typescript.js')).href]);
    },
  );

  test('has the files of the page ready, and an engine that takes own systems', async () => {
    const names = ['main', 'worker-main', 'worker-own-systems', 'page.css', 'site-main'];
    const packed = names.map((name) => [`build/code/web/${name}.br`, brotliCompressSync(name)]);
    const { bundle, bundled, home } = await copy('package', { ...Object.fromEntries(packed), 'own.js': 'mine();' });
    expect(await bundle(null)).toEqual({ page: 'main', engine: 'worker-main', style: 'page.css' });
    expect(bundle()).toBe(bundle(null));
    expect((await bundle(join(home, 'own.js'))).engine).toMatch(/^worker-own-systems\n.*mine\(\);/s);
    expect(await bundled('./web/site/main')).toBe('site-main');
  });
});

describe('the hash of the code', () => {
  const sources = (run: string) => ({
    'sim/study/run.ts': run,
    'sim/hunt/swarm.ts': '',
    'sim/hunt/run.ts': '',
    'protocols/registry.ts': '',
  });

  test('changes with the code, not with comments, and a clone keeps it beside its bundle', async () => {
    const hashes: string[] = [];
    for (const run of ['export const a = 1;', '/*! One. */\nexport const a =\n1;', 'export const a = 2;']) {
      const { codeHash, home } = await copy('clone', sources(run));
      hashes.push(await codeHash(null));
      expect(readFileSync(join(home, 'code/cli/hash'), 'utf8')).toBe(hashes.at(-1));
    }
    expect(hashes[0]).toMatch(/^[0-9a-f]{20}$/);
    expect(hashes.map((hash) => hash === hashes[0])).toEqual([true, true, false]);
  });

  test('of the package is known, and own systems are part of it', async () => {
    const hashWith = async (known: string, own: string | null) => {
      const { codeHash, home } = await copy('package', { 'build/code/cli/hash': known, 'own.js': own ?? '' });
      const hash = await codeHash(own === null ? null : join(home, 'own.js'));
      rmSync(home, { recursive: true });
      expect(await codeHash(null)).toBe(hash);
      return hash;
    };
    expect(await hashWith('known', null)).toBe('known');
    const hashes = [await hashWith('a', 'one();'), await hashWith('a', 'two();'), await hashWith('b', 'one();')];
    expect(new Set(hashes).size).toBe(3);
  });
});
