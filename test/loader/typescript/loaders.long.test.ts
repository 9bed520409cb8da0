// One table of forms for all three loaders, and what stored runs of earlier versions need of them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { format } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { bundleOwnSystems } from '../../../extensions/web/page/own-script.ts';
import { runProgram, writeProgram } from '../../extensions/hosted/javascript/harness.ts';
import { simProcess } from '../../support/cli/as-process.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { ERROR, FORMS, type Loader } from './forms.ts';

const root = temporaryFolder();
const mains = Object.entries(FORMS).map(([name, { files }]) => {
  const main = writeProgram(root, { ...files, 'package.json': files['package.json'] ?? '{}' });
  return [name, main] as const;
});

/** Only the command has Node's hooks. It imports all forms as one module, and saves what they print. */
const IMPORT_ALL = `import { writeFileSync } from 'node:fs';
  import { format } from 'node:util';
  const printed = {};
  for (const [main, url] of ${JSON.stringify(mains.map(([, main]) => [main, pathToFileURL(main)]))}) {
    const lines = [];
    console.log = (...values) => lines.push(format(...values));
    printed[main] = await import(url).then(() => lines.join('\\n'), () => '${ERROR}');
  }
  writeFileSync(new URL('./printed.json', import.meta.url), JSON.stringify(printed));`;

beforeAll(async () => {
  writeFiles(root, { 'all.mjs': IMPORT_ALL });
  await simProcess(['schema', '--systems', join(root, 'all.mjs')]);
});

const LOADERS: Readonly<Record<Loader, (main: string) => Promise<string>>> = {
  async hosted(main) {
    const { lines, exit } = runProgram(main);
    return exit?.kind === 'crash' ? ERROR : lines.join('\n');
  },
  own: async (main) => JSON.parse(readFileSync(join(root, 'printed.json'), 'utf8'))[main],
  async page(main) {
    const lines: string[] = [];
    const script = new Function('$peerscope', 'console', await bundleOwnSystems(main));
    const log = (...values: unknown[]) => lines.push(format(...values));
    await new Promise((add, fail) => script({ modules: {}, add, load: (run) => run().catch(fail) }, { log }));
    return lines.join('\n');
  },
};

describe.each(Object.keys(LOADERS) as Loader[])('the loader "%s"', (loader) => {
  test.each(mains.filter(([name]) => !FORMS[name].notIn?.includes(loader)))('%s', async (name, main) => {
    const { prints, differs } = FORMS[name];
    expect(await LOADERS[loader](main).catch(() => ERROR)).toBe(differs?.[loader] ?? prints);
  });
});

test.each([
  ['a decorator', 'const twice = (m) => m;\nclass A { @twice m() {} }', /main\.ts:2:11\n.*hint:.*decorators/],
  ['a re-export of a type', "export { T } from './types';", /hint:.*export type/],
])('the module of a system with %s is refused with a hint', async (_, text, message) => {
  const main = writeProgram(root, { 'main.ts': text, 'types.ts': 'export type T = 1;' });
  expect(await simProcess(['schema', '--systems', main])).toMatchObject({
    code: 2,
    err: expect.stringMatching(message),
  });
});

describe('a recording of 0.15.0', () => {
  const stored = join(import.meta.dirname, 'testdata');

  test.each(['lost-values', 'compiled-beside-source'])('%s replays with unchanged code', async (name) => {
    const args = ['replay', 'old.recording', '--systems', 'system.ts', '--no-tui'];
    const { code, out, err } = await simProcess(args, undefined, '', join(stored, name));
    expect(code, out + err).toBe(0);
    expect(out + err).not.toMatch(/has\s+changed/);
  });

  test('is not the run of today, which has the values of the namespace and of the JSON file', async () => {
    const args = ['run.yaml', '--systems', 'system.ts', '--json'];
    const { out } = await simProcess(args, undefined, '', join(stored, 'lost-values'));
    // The start, and the timers at 2, 5 and 8 s.
    expect(JSON.parse(out).run.events).toBe(4);
  });
});

test('the runs of a study of 0.15.0 are repeated with unchanged code', async () => {
  const args = ['verify', 'old-study', '--sample', '1', '--systems', 'system.ts'];
  const { code, out, err } = await simProcess(args, undefined, '', join(import.meta.dirname, 'testdata/lost-values'));
  expect(code, out + err).toBe(0);
});
