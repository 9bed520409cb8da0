import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findBundleForTests } from '../../scripts/test-bundle.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

/** A clone with an up-to-date bundle. It has no command, so no new bundle can be made. */
function createClone(testText: string): string {
  const root = temporaryFolder();
  writeFiles(root, {
    'sim/engine.ts': '',
    'test/ring.test.ts': testText,
    'test/own.ts': "import 'peerscope/protocol';",
    'test/helper.ts': "import '../sim/engine.ts';",
  });
  const files = { 'sim/engine.ts': statSync(join(root, 'sim/engine.ts')).ctimeMs };
  writeFiles(root, { 'dist/newest.json': JSON.stringify({ name: '1-1', files }) });
  return root;
}

const CASES = [
  ['imports only the package', "import 'peerscope/test'; import './own.ts';", ['ring'], true],
  ['imports a source through a helper', "import './helper.ts';", ['ring'], false],
  ['imports a file without its extension', "import './helper';", ['ring'], false],
  ['may mock a module', "vi.mock('peerscope');", ['ring'], false],
  ['is watched', '', ['ring', '--watch'], false],
  ['is not selected', '', ['other'], false],
] as const;

test.each(CASES.map(([name, text, ...rest]) => [name, createClone(text), ...rest] as const))(
  'a test that %s',
  (_, root, args, usesBundle) => {
    expect(findBundleForTests(root, args)).toBe(usesBundle ? join(root, 'dist/1-1') : null);
  },
);

const edited = createClone('');

test('the bundle of an edited source is not used', () => {
  const source = join(edited, 'sim/engine.ts');
  const { ctimeMs } = statSync(source);
  while (statSync(source).ctimeMs === ctimeMs) writeFileSync(source, 'edited');
  expect(findBundleForTests(edited, ['ring'])).toBeNull();
});
