import { describe, expect, test } from 'vitest';
import {
  explainSwallowedOptions,
  listAllOptions,
  explainSwallowedOptions as takenOf,
} from '../../../cli/commands/npm-flags.ts';
import { createProgram } from '../../../cli/program.ts';
import { processShell } from '../../../cli/shell/shell.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';

test.each([
  [['chord-ring', '3'], 'chord-ring --seed 3'],
  [['a.yaml', 'reseed'], 'a.yaml --seed reseed'],
  [['3', 'a.yml'], 'a.yml --seed 3'],
  [['a.yaml'], 'a.yaml --seed …'],
])('npm took --seed and left %j, so the user meant %s', async (args, meant) => {
  const { result: options } = await withShell((shell) => listAllOptions(createProgram(shell, () => {})));
  const told = explainSwallowedOptions(args, options, { npm_lifecycle_event: 'sim', npm_config_seed: 'true' });
  expect(told?.split('./peerscope ')[1]).toBe(meant);
});

test('a command does not run if npm has taken an option', async () => {
  const { code, out, err } = await sim(['greet.yaml'], { env: { npm_config_json: 'true' } });
  expect(code).toBe(2);
  expect(out).toBe('');
  expect(err.split(',')[0]).toBe('npm took --json as its own option');
});

describe('options that npm takes for itself', () => {
  const OPTIONS = listAllOptions(createProgram(processShell(), () => {}));
  const takenByNpm = (args: readonly string[], env: Parameters<typeof takenOf>[2]) => takenOf(args, OPTIONS, env);

  /** What npm 11 makes of a command line: what is left of it, and what it puts into the environment (measured). */
  const rows: readonly (readonly [string, string, Readonly<Record<string, string>>, string])[] = [
    ['x.yaml --seed 3', 'x.yaml 3', { seed: 'true' }, 'x.yaml --seed 3'],
    ['x.yaml --seed=3', 'x.yaml', { seed: '3' }, 'x.yaml --seed 3'],
    ['x.yaml --json', 'x.yaml', { json: 'true' }, 'x.yaml --json'],
    ['x.yaml --log', 'x.yaml', { log: 'true' }, 'x.yaml --log'],
    ['x.yaml --log=ana', 'x.yaml', { log: 'ana' }, 'x.yaml --log ana'],
    ['x.yaml --junit f.xml', 'x.yaml f.xml', { junit: 'true' }, 'x.yaml --junit f.xml'],
    ['x.yaml --force', 'x.yaml', { force: 'true' }, 'x.yaml --force'],
    ['x.yaml --view log', 'x.yaml', { viewer: 'log' }, 'x.yaml --view log'],
    ['x.yaml --strict', 'x.yaml', { strict: 'true' }, 'x.yaml --strict'],
    ['x.yaml --until 2m', 'x.yaml 2m', { until: 'true' }, 'x.yaml --until 2m'],
    ['x.yaml --set a.b=c', 'x.yaml a.b=c', { set: 'true' }, 'x.yaml --set a.b=c'],
    ['x.yaml --set=a.b=c --set=d=e', 'x.yaml', { set: 'a.b=c\n\nd=e' }, 'x.yaml --set a.b=c --set d=e'],
    ['--trace f.ndjson x.yaml', 'f.ndjson x.yaml', { trace: 'true' }, 'x.yaml --trace f.ndjson'],
    ['x.yaml --no-tui', 'x.yaml', { tui: '' }, 'x.yaml --no-tui'],
    ['x.yaml --quiet', 'x.yaml', { loglevel: 'warn' }, 'x.yaml --quiet'],
    ['x.yaml --definitions', 'x.yaml', { definitions: 'true' }, 'x.yaml --definitions'],
    ['x.yaml --seed 3 --json', 'x.yaml 3', { seed: 'true', json: 'true' }, 'x.yaml --seed 3 --json'],
    // Whose value is whose cannot be told any more.
    ['x.yaml --seed 3 --until 2m', 'x.yaml 3 2m', { seed: 'true', until: 'true' }, 'x.yaml --seed … --until …'],
    ['list --json', 'list', { json: 'true' }, 'list --json'],
  ];

  const environment = (config: Readonly<Record<string, string>>) => ({
    npm_lifecycle_event: 'sim',
    npm_config_loglevel: 'error',
    ...Object.fromEntries(Object.entries(config).map(([name, value]) => [`npm_config_${name}`, value])),
  });

  test.each(rows)('npm run sim %s', (_typed, left, config, meant) => {
    const told = takenByNpm(left.split(' '), environment(config));
    expect(told).toContain(`\n  npm run sim -- ${meant}`);
    expect(told).toMatch(/^npm took --/);
  });

  test('are named with the command of a project that has the npm package', () => {
    const env = { ...environment({ seed: '3' }), npm_lifecycle_event: 'start', npm_package_name: 'ring' };
    expect(takenByNpm(['ring.yaml'], env)).toContain('\n  npm start -- --seed 3');
  });

  test('are none when the arguments come after --', () => {
    const args = ['x.yaml', '--seed', '3', '--json', '--quiet', '--no-tui'];
    expect(takenByNpm(args, environment({}))).toBeNull();
    // What reached the command is not missing, whatever npm's own settings are.
    expect(takenByNpm(args, environment({ json: 'true', loglevel: 'warn' }))).toBeNull();
  });

  test('are none when the environment sets a log level, or npm runs another script', () => {
    expect(takenByNpm(['x.yaml'], { ...environment({ loglevel: 'warn' }), NPM_CONFIG_LOGLEVEL: 'warn' })).toBeNull();
    expect(takenByNpm(['x.yaml'], { ...environment({ seed: '3' }), npm_lifecycle_event: 'test' })).toBeNull();
    expect(takenByNpm(['x.yaml'], {})).toBeNull();
  });
});

describe('options that npm has taken', async () => {
  const { result: options } = await withShell((shell) => listAllOptions(createProgram(shell, () => {})));
  const told = (args: readonly string[], env: object) =>
    explainSwallowedOptions(args, options, { npm_lifecycle_event: 'sim', ...env });

  test('are named once each, with both ways to start', () => {
    expect(told(['a.yml'], { npm_config_seed: '3', npm_config_set: 'a=1\n\nb=2' })).toBe(
      `npm took --seed and --set as its own option, so the simulator did not get it.
Write -- before the arguments, or start it without npm:

  npm run sim -- a.yml --seed 3 --set a=1 --set b=2
  ./peerscope a.yml --seed 3 --set a=1 --set b=2`,
    );
  });

  test('in a project have one way', () => {
    expect(told(['3'], { npm_package_name: 'ring', npm_config_seed: 'true' })).toBe(
      `npm took --seed as its own option, so the simulator did not get it.
Write -- before the arguments:

  npm run sim -- --seed …`,
    );
  });

  test.each([
    [[], { npm_config_json: 'true' }, '--json'],
    [['a.yaml', 'b.yaml'], { npm_config_json: 'true' }, 'a.yaml b.yaml --json'],
    [['a.yaml', '3', '4'], { npm_config_seed: 'true' }, 'a.yaml --seed …'],
    [['a.yaml', '3'], { npm_config_seed: 'true', npm_config_until: 'true' }, 'a.yaml --seed … --until …'],
    [['a.recording'], { npm_config_hand_in: 'b' }, 'a.recording --hand-in b'],
    [['a.yaml', '--seed=3'], { npm_config_seed: '4' }, undefined],
    [['a.yaml'], { npm_config_seed: '', npm_config_tui: 'true' }, undefined],
    [['a.yaml'], { npm_config_version: 'true', npm_config_color: '' }, undefined],
  ])('from %j with %j give %s', (args, env, meant) => {
    expect(told(args, env)?.split('./peerscope ')[1]).toBe(meant);
  });
});
