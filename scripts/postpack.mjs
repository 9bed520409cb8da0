// npm packs the README of the clone as it is, but in the package its links must lead into `build/`. No
// source file may change, not even for a moment, so this replaces npm's file by that of an adapted copy.
import './typescript.mjs';
import { resolve } from 'node:path';
import { ANY_VERSION, writeWhole } from '../loader/disk/write.mjs';

const { env } = process;

if (env.npm_command === 'pack' && env.npm_config_dry_run !== 'true') {
  const { pack } = await import('../cli/new/pack.ts');
  const name = `${env.npm_package_name}-${env.npm_package_version}.tgz`;
  const file = resolve(env.INIT_CWD ?? '.', env.npm_config_pack_destination ?? '.', name);
  writeWhole(file, pack(resolve('build')).content, ANY_VERSION);
}
