import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { findInterpreter } from '../../../../extensions/hosted/python/interpreter.ts';
import { needs } from '../../../support/needs.ts';
import { setEnv, writeProject } from '../../support/languages.ts';

/** Makes these the only commands. Each says that it is the given version, as a shim would. */
function install(versions: Readonly<Record<string, string>>): string {
  const scripts = Object.entries(versions).map(([name, version]) => [name, `#!/bin/sh\necho ${version} /real/${name}`]);
  const folder = writeProject(Object.fromEntries(scripts));
  for (const name of Object.keys(versions)) chmodSync(join(folder, name), 0o755);
  setEnv('PATH', folder);
  setEnv('PEERSCOPE_PYTHON', '');
  return folder;
}

describe('the interpreter', () => {
  beforeEach(() => needs('a POSIX system'));

  const all = { python: '2 7', python3: '3 11', 'python3.13': '3 13' };

  test.each([
    [[], '/real/python3'],
    [['/usr/bin/env', 'python3.13'], '/real/python3.13'],
    [['/usr/bin/env', 'python'], '/real/python3'],
    [['/another/computer/bin/python'], '/real/python3'],
  ])('for the #! line %j is %s', (shebang, path) => {
    expect(findInterpreter(shebang, install(all)).path).toBe(path);
  });

  test('is the one in PEERSCOPE_PYTHON, if that is set', () => {
    const folder = install(all);
    setEnv('PEERSCOPE_PYTHON', 'python3.13');
    expect(findInterpreter(['python3'], folder)).toEqual({ path: '/real/python3.13', version: '3.13' });
  });

  test.each([
    [{}, /^Python was not found \(tried python3, python\)\. Install Python 3.9 or newer/],
    [{ python3: '3 8' }, /^python3 is Python 3.8, which is too old\. Install Python 3.9 or newer/],
  ])('is refused among %j, with what to install', (versions, message) => {
    expect(() => findInterpreter([], install(versions))).toThrow(message);
  });
});
