import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { writeOverlay } from '../../../../extensions/hosted/go/overlay.ts';
import { findToolchain } from '../../../../extensions/hosted/go/toolchain.ts';
import { hasGo, writeProject } from '../../support/languages.ts';

const toolchain = hasGo() ? findToolchain('.') : null;

test('the overlay replaces both Read and Write of Go 1.26', ({ skip }) => {
  skip(toolchain?.minor !== 26, 'for lack of Go 1.26');
  const [, path] = writeOverlay(toolchain!, writeProject({}));
  const files = Object.values<string>(JSON.parse(readFileSync(path, 'utf8')).Replace);
  const text = files.map((file) => readFileSync(file, 'utf8')).join();
  expect(text.match(/js\.Transfer\(.*/g)).toEqual(['js.Transfer(fd, b, false)', 'js.Transfer(fd, b, true)']);
});

test('a Go with other sources is built without an overlay', () => {
  const root = writeProject({ 'src/syscall/fs_js.go': 'package syscall' });
  expect(writeOverlay({ root, minor: 99, glue: '', isInModule: false }, writeProject({}))).toEqual([]);
});
