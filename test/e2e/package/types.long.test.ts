import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { writeTypes } from '../../../scripts/package-types.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const folder = realpathSync(temporaryFolder());

test('the declarations have no internal member and no engine, and compile without them', () => {
  const types = join(folder, 'build/types');
  writeTypes(root, types);
  const written = readdirSync(types, { recursive: true }).filter((file) => file.endsWith('.d.ts'));
  expect(written.filter((file) => readFileSync(join(types, file), 'utf8').includes('@internal'))).toEqual([]);
  // A public type that mentions the engine or the class `Simulation` would bring in a hundred more files.
  expect(written.filter((file) => ['engine.d.ts', 'run-readings.d.ts'].includes(basename(file)))).toEqual([]);

  const files = Object.values(packageJson.exports).flatMap((entry) => entry.types ?? []);
  const compilerOptions = { strict: true, module: 'preserve', target: 'es2023', types: ['node'] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
  writeFileSync(join(folder, 'package.json'), JSON.stringify(packageJson));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '--noEmit', '-p', folder];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' });
});
