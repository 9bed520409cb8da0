import fs, { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findCode } from '../../loader/code.ts';
import { FAMOUS, famousModuleFor, famousModules, famousScenarios, findFamousScenario } from '../../loader/famous.ts';
import { resolveScenario, similarNames } from '../../loader/find.ts';
import { addOwnSystems } from '../../loader/own-systems.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, replace, writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };

describe('the famous bugs', () => {
  const scenario = join(FAMOUS, 'paid-twice/paid-twice.yaml');
  const system = /^system: (\S+)/m.exec(readFileSync(scenario, 'utf8'))?.[1];
  const module = join(FAMOUS, `paid-twice/${system}.ts`);

  test('are found by their names', () => {
    expect(['paid-twice', 'famous/paid-twice.yaml', 'paid'].map(findFamousScenario)).toEqual([
      scenario,
      scenario,
      undefined,
    ]);
    expect(resolveScenario('paid-twice', { ...env, INIT_CWD: FAMOUS })).toBe('paid-twice');
    expect(resolveScenario('famous/paid-twice', { ...env, INIT_CWD: FAMOUS })).toBe('paid-twice/paid-twice.yaml');
    expect(similarNames('famous/paid-twic')).toContain('famous/paid-twice');
    const files = [...famousScenarios().values()];
    expect(files).toEqual(files.toSorted());
  });

  test('bring their system to a scenario, a recording or a page that names it', () => {
    const page = `system: other\n<script type="application/json" id="run">{"text":"a\\nsystem: ${system}"}</script>`;
    writeFiles(folder, { 'famous.html': page, 'large.yaml': `system: ${system}\n` });
    const files = [
      scenario,
      scenario.replace('.yaml', '.recording'),
      join(folder, 'famous.html'),
      join(folder, 'large.yaml'),
    ];
    expect(files.map((file) => famousModuleFor([file]))).toEqual(files.map(() => module));
    fs.truncateSync(files[3], 100_000_000);
    expect(famousModuleFor([files[3], join(folder, 'none')])).toBeNull();
    expect(famousModules().filter((file) => basename(file).endsWith('.test.ts'))).toEqual([]);
  });

  test('bring their systems to a folder, and all of them if several are named', async () => {
    expect(famousModuleFor([join(scenario, '..')])).toBe(module);
    const all = await addOwnSystems(new Map(), findCode({ named: () => [FAMOUS], env }));
    expect([...all.keys()].sort()).toEqual(
      famousModules()
        .map((file) => basename(file, '.ts'))
        .sort(),
    );
  });

  test("yield to a project's own systems, except for the files of the gallery", () => {
    const project = join(folder, 'project');
    const manifest = '{ "peerscope": { "systems": "own.ts" } }';
    writeFiles(project, { 'package.json': manifest, 'mine.yaml': `system: ${system}` });
    const moduleFor = (name: string) => findCode({ named: () => [name], env: { ...env, INIT_CWD: project } })?.path;
    expect(messageOf(() => moduleFor('mine.yaml'))).toBe(
      `${project}/package.json: peerscope.systems: own.ts: there is no such file`,
    );
    writeFiles(project, { 'own.ts': '' });
    expect(['mine.yaml', 'paid-twice'].map(moduleFor)).toEqual([join(project, 'own.ts'), module]);
  });

  test('and scenarios may be missing from a package', () => {
    replace(fs, 'existsSync', () => () => false);
    expect(similarNames('famous/paid-twice').concat(similarNames('chord-churn'))).toEqual([]);
  });
});
