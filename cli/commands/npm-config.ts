/**
 * npm gives a script its whole configuration as `npm_config_*` variables: the flags that the user
 * typed, the lines of each `.npmrc`, and some defaults. This file finds the typed flags among them.
 */
import { readFileSync } from 'node:fs';
import { orNull } from '../../loader/process/errors.ts';
import type { Env } from '../../loader/process/user.ts';

/** How the names of the usual settings of npm and node-gyp begin. Any other name costs a warning. */
const NPM_SETTINGS = `allow arch audit auth before bin-links ca cache cafile color devdir disturl engine fetch
  foreground fund git global globalconfig http https if ignore include init install legacy local loglevel logs
  maxsockets metrics min-release node-gyp node-options nodedir noproxy npm offline omit package prefer prefix
  production progress proxy python registry runtime save script strict-peer strict-ssl target unsafe
  update-notifier user userconfig version workspaces yes`.split(/\s+/);

const isNpmSetting = (name: string) =>
  NPM_SETTINGS.some((start) => name === start || name.replace('.', '-').startsWith(`${start}-`));

/**
 * The value of each flag, by its name in lower case. A value is `true` unless it followed a `=`,
 * and `false` for `--no-NAME`.
 */
export function readNpmFlags(env: Env): ReadonlyMap<string, string> {
  const configured = readNpmrcFiles(env);
  const flags = new Map<string, string>();
  const variables = { ...readDottedVariables(), ...env };
  for (const variable of Object.keys(variables).sort()) {
    if (!/^npm_config_[a-z][\w.]*$/.test(variable)) continue;
    const name = toFlagName(variable.slice('npm_config_'.length));
    const value = variables[variable] || 'false';
    if (mayComeFrom(configured.get(name), value)) continue;
    // People export a timeout in milliseconds for npm. A scenario's timeout has a unit.
    if (name === 'timeout' && /^\d{4,}$/.test(value)) continue;
    // npm expands `--quiet` and `--view`.
    if (name === 'loglevel' && value === 'warn' && env.NPM_CONFIG_LOGLEVEL === undefined) flags.set('quiet', 'true');
    else if (!isNpmSetting(name)) flags.set(name === 'viewer' ? 'view' : name, value);
  }
  return flags;
}

/**
 * npm starts a script through `sh`. On Debian and Ubuntu, that shell passes on no variable with a dot
 * in its name, so `--network.loss=5%` is only in the shell's own environment.
 */
function readDottedVariables(): Env {
  const entries = orNull(() => readFileSync(`/proc/${process.ppid}/environ`, 'utf8')) ?? '';
  const dotted = entries.matchAll(/(?:^|\0)(npm_config_\w+\.[\w.]+)=([^\0]*)/g);
  return Object.fromEntries(Array.from(dotted, ([, name, value]) => [name, value]));
}

const toFlagName = (key: string) => key.replaceAll('_', '-').toLowerCase();

/** The values in the global, the user's and the project's file. A later file wins. */
function readNpmrcFiles(env: Env): ReadonlyMap<string, string> {
  const { npm_config_globalconfig: global, npm_config_userconfig: user, npm_config_local_prefix: project } = env;
  const texts = [global, user, project && `${project}/.npmrc`].map(
    (file) => file && orNull(() => readFileSync(file, 'utf8')),
  );
  const lines = texts.join('\n').matchAll(/^\s*([\w.-]+)[ \t]*=?([^;#\n]*)/gm);
  return new Map(Array.from(lines, ([, key, value]) => [toFlagName(key), value.trim().replace(/^["']|["']$/g, '')]));
}

/**
 * Whether a value in the environment may be the one that a file has. npm converts lists, paths,
 * variables and words such as `yes`, so only `false`, numbers and our own log level are compared.
 */
function mayComeFrom(written: string | undefined, value: string): boolean {
  if (written === undefined) return false;
  const isPlain = /^(false|\d+|error)$/.test(written);
  const asBoolean = { 0: 'false', 1: 'true' }[written];
  return !isPlain || value === written || value === asBoolean;
}
