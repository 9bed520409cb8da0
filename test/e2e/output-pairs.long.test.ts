/** The outputs of a run, in pairs: none may lose the other, unless the two are refused together. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProgram } from '../../cli/program.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { systems } from '../../protocols/registry.ts';
import { inShell, sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { isFull } from '../support/long.ts';

const folder = temporaryFolder();
const scenario = join(folder, 'sweep.yaml');
writeFileSync(
  scenario,
  `
system: gossip
duration: 5s
nodes: 3
config: { t1: 1s }
workload: { whoHas: { rate: 20/s } }
expect: [{ updates: { at least: 3 } }]
`,
);

const FILES = ['--trace', '--record', '--page', '--junit', '--histogram', '--requests', '--gauges', '--cast'];
/** Options that print, with an example of their value. */
const PRINTED: Readonly<Record<string, string>> = {
  '--log': '',
  '--json': '',
  '--results': 'all',
  '--who': 'n1',
  '--details': '',
  '--definitions': '',
  '--quiet': '',
};
/** Options that write nothing. */
const OTHERS =
  `--seed --set --vary --strict --until --force --no-tui --speed --paused --at --view --ascii --large --light --keys
  --no-color`.split(/\s+/);

/** Here one output has the other in another form. */
const CONTAINED: Readonly<Record<string, string>> = {
  '--junit --json': 'the JSON is a list of reports, as for several scenarios',
  '--json --results': 'the JSON has the answers',
  '--json --who': 'the JSON has the answers',
  '--json --details': 'the JSON always has all tables',
  '--json --definitions': 'the JSON always has all tables',
  '--results --who': 'all answers, but only of these processes',
};

const fileOf = (option: string) => join(folder, option.slice(2));
const argumentsOf = (option: string) =>
  FILES.includes(option) ? [option, fileOf(option)] : [option, PRINTED[option]].filter((part) => part !== '');

interface Outputs {
  readonly code: number;
  readonly err: string;
  /** The printed lines, without the cost of the run. */
  readonly lines: ReadonlySet<string>;
  readonly files: Readonly<Record<string, string>>;
}

async function outputsOf(...options: readonly string[]): Promise<Outputs> {
  const { code, out, err } = await sim([scenario, ...options.flatMap(argumentsOf)], { systems, tickMs: 0 });
  const lines = `${out}\n${err}`.split('\n').filter((line) => line.trim() !== '' && !line.includes('of virtual time'));
  const written = FILES.filter((option) => existsSync(fileOf(option)));
  const files = Object.fromEntries(written.map((option) => [option, readFileSync(fileOf(option), 'utf8')]));
  for (const option of written) rmSync(fileOf(option));
  return { code, err, lines: new Set(lines), files };
}

const printing = [...FILES.filter((option) => option !== '--cast'), ...Object.keys(PRINTED)];
/** What the options write, run once for all tests. */
const known = new Map<string, Promise<Outputs>>();
function alone(...options: readonly string[]): Promise<Outputs> {
  const key = options.join(' ');
  const outputs = known.get(key) ?? outputsOf(...options);
  known.set(key, outputs);
  return outputs;
}

test('each option of a run is an output here, or none', async () => {
  let names: readonly string[] = [];
  await inShell(async (shell: Shell) => {
    const run = createProgram(shell, () => {}).commands.find((command) => command.name() === 'run');
    names = run?.options.map(({ long }) => long ?? '') ?? [];
    return 0;
  });
  expect(names.toSorted(), 'add a new option to FILES, PRINTED or OTHERS').toEqual(
    [...FILES, ...Object.keys(PRINTED), ...OTHERS].toSorted(),
  );
});

test.each(printing)('%s and any other output do not lose each other', async (one) => {
  const plain = await alone();
  const later = printing.slice(printing.indexOf(one) + 1);
  for (const other of isFull ? later : later.slice(0, 2)) {
    const both = await outputsOf(one, other);
    if (both.code === 2) {
      expect(one, 'only these two exclude each other').toBe('--log');
      expect(other, 'only these two exclude each other').toBe('--json');
      expect(both.err).toContain(one);
      expect(both.err).toContain(other);
      continue;
    }
    for (const option of [one, other]) {
      const { files, lines } = await alone(option);
      expect(both.files, `${one} ${other}`).toMatchObject(files);
      if (`${one} ${other}` in CONTAINED) continue;
      // Alone it prints one line with the result, which a whole report has in another form.
      if (option === '--junit') continue;
      const lost = [...lines].filter((line) => !plain.lines.has(line) && !both.lines.has(line));
      expect(lost, `${option} is lost in ${one} ${other}`).toEqual([]);
    }
  }
});

test('--record, --results, --junit and --page go together', async () => {
  const all = await outputsOf('--record', '--results', '--junit', '--page');
  expect(all.code).toBe(0);
  expect(Object.keys(all.files)).toEqual(['--record', '--page', '--junit']);
  for (const option of Object.keys(all.files)) expect(all.files).toMatchObject((await alone(option)).files);
  expect([...all.lines]).toEqual(expect.arrayContaining([...(await alone('--results')).lines]));
});

test('the answers in the JSON are those that are asked for', async () => {
  const transcriptOf = async (...options: string[]) => {
    const { out } = await sim([scenario, '--json', ...options], { systems });
    return JSON.parse(out).transcript;
  };
  const all = await transcriptOf('--results', 'all');
  const only = await transcriptOf('--who', 'n1');
  expect(all.leftOut).toBe(0);
  expect(all.lines.length > 50).toBe(true);
  expect(only.lines).toEqual(all.lines.filter(({ at }: { at: string }) => at === 'n1'));
});

test.each([
  '--log',
  '--trace',
  '--page',
  '--histogram',
  '--requests',
  '--gauges',
  '--json',
  '--quiet',
  '--results',
  '--who',
])('--cast is refused with %s, which turns the dashboard off', async (option) => {
  const { code, err } = await outputsOf('--cast', option);
  expect(code).toBe(2);
  expect(err).toBe(`--cast records the dashboard, so it cannot be used with ${option}\n`);
});
