import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Shell } from '../../../../cli/shell/shell.ts';
import { defaultFolder } from '../../../../extensions/study/cli/folder.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { systems } from '../../../../protocols/registry.ts';
import { toRawValue } from '../../../../sim/scenario/syntax/tree.ts';
import { type Setting, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { inShell } from '../../support/shell.ts';

const env = { npm_lifecycle_event: 'sim', INIT_CWD: temporaryFolder() };

function write(file: string, text: string | Buffer): void {
  mkdirSync(dirname(join(env.INIT_CWD, file)), { recursive: true });
  writeFileSync(join(env.INIT_CWD, file), text);
}

async function withShell<T>(work: (shell: Shell) => Promise<T>, setting: Setting = {}): Promise<T> {
  let result!: T;
  await inShell(
    async (shell) => {
      result = await work(shell);
      return 0;
    },
    { env, ...setting },
  );
  return result;
}

async function loaded(request: Parameters<typeof loadStudy>[0]) {
  const result = await withShell((shell) => loadStudy(request, shell));
  return { ...result, plain: toRawValue(result.root) };
}

const GREET = 'system: greeters\nduration: 2s\nworkload: { greet: { rate: 1/s } }\n';
write('greet.yml', GREET);
write('more/greet.yml', `${GREET}nodes: 2\n`);

describe('a study', () => {
  test.each([
    { vary: ['network.matrix.file=near.csv,far.csv'] },
    { vary: ['nodes=2,3'], set: ['network.matrix.file=far.csv'] },
  ])('embeds the data files of %j', async (options) => {
    write('more/near.csv', '0,1\n1,0');
    write('more/far.csv', '0,99\n99,0');
    const { sources } = await loaded({ file: 'more/greet.yml', ...options });
    expect(sources[0].text).toContain('0,99');
  });

  test('that sets another system has the measures of that system', async () => {
    write('ring.yaml', 'system: chord\nduration: 2s\nnodes: 4\n');
    const request = { file: 'ring.yaml', set: ['system=gossip'], measure: ['residue'] };
    const { study } = await withShell((shell) => loadStudy(request, shell), { systems });
    expect(study.measures).toMatchObject([{ name: 'residue', unit: 'ratio' }]);
  });

  test('may be saved as UTF-16', async () => {
    write('wide.yaml', Buffer.from('\ufeffstudy: ¿Por qué?\r\nscenario: greet.yml\r\n', 'utf16le'));
    expect((await loaded({ file: 'wide.yaml' })).plain).toEqual({ study: '¿Por qué?', scenario: 'greet.yml' });
  });

  test.each([
    ['{"study":"Why?","scenario":"greet.yml"}', 'Why?'],
    ['{"system":"greeters","duration":"2s","workload":{"greet":{"rate":"1/s"}}}', 'generated, repeated'],
  ])('loads from a file that is written as JSON: %s', async (text, question) => {
    write('generated.yaml', text);
    expect((await loaded({ file: 'generated.yaml' })).study.question).toBe(question);
  });

  test('may be a scenario that is repeated, or varied by options', async () => {
    expect((await loaded({ file: 'more/greet.yml' })).plain).toEqual({
      study: 'greet, repeated',
      scenario: 'more/greet.yml',
    });
    const vary = ['nodes={ from: 2, to: 3, step: 1 }', 'config.beat=1s,2s'];
    const { plain } = await loaded({
      file: 'greet.yml',
      vary,
      set: [' title =a=b'],
      measure: ['heard'],
      repeat: '{ until: 5% }',
    });
    expect(plain).toEqual({
      study: 'greet by nodes and config.beat',
      scenario: 'greet.yml',
      vary: { nodes: { from: 2, to: 3, step: 1 }, 'config.beat': ['1s', '2s'] },
      set: { title: 'a=b' },
      measure: ['heard'],
      repeat: { until: '5%' },
    });
  });

  test('looks for its scenario beside itself first', async () => {
    for (const folder of ['more', 'other'])
      write(`${folder}/a.yaml`, 'study: Why?\nscenario: greet.yml\nset: { title: kept }\n');
    const [near, far] = [await loaded({ file: 'more/a.yaml' }), await loaded({ file: 'other/a.yaml' })];
    expect(near.sources[0].plan.nodes).toBe(2);
    expect(far.sources[0].plan.nodes).toBeNull();
    expect(far.plain.set).toEqual({ title: 'kept' });
    write('more/more/greet.yml', `${GREET}nodes: 5\n`);
    expect((await loaded({ file: 'more/greet.yml' })).sources[0].plan.nodes).toBe(2);
  });

  test('shows the line of a mistake, also of one that is no YAML', async () => {
    write('torn.yaml', 'study: Why?\nscenario: [greet.yml\n');
    await expect(loaded({ file: 'torn.yaml' })).rejects.toThrow(/^torn\.yaml:\d+:\d+: /);
    write('both.yaml', 'study: Why?\nscenario: greet.yml\nsystem: greeters\n');
    await expect(loaded({ file: 'both.yaml' })).rejects.toThrow(/^both\.yaml:3:1: system: .*\n +system: greeters\n/);
  });

  test('has a folder with its name', () => {
    expect(['a/b.yaml', 'c.yml', 'd.yaml.txt'].map(defaultFolder)).toEqual(
      ['b', 'c', 'd.yaml.txt'].map((name) => `out/studies/${name}`),
    );
  });
});
