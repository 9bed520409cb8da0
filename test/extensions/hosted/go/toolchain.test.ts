import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findToolchain } from '../../../../extensions/hosted/go/toolchain.ts';
import { needs } from '../../../support/needs.ts';
import { setEnv, writeProject } from '../../support/languages.ts';

test('a missing Go is named, with what to install', () => {
  setEnv('PATH', writeProject({}));
  expect(() => findToolchain('.')).toThrow(/^Go was not found\. Install Go 1.24 or newer/);
});

test('so is an old one', () => {
  needs('a POSIX system');
  const folder = writeProject({ go: '#!/bin/sh\necho go1.23.8; echo /usr/lib/go; echo' });
  chmodSync(join(folder, 'go'), 0o755);
  setEnv('PATH', folder);
  expect(() => findToolchain('.')).toThrow(/^go1.23.8 is too old\. Install Go 1.24 or newer/);
});
