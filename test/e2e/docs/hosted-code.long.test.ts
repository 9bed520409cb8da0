import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { hosted } from '../../../lib/hosted.ts';
import { defineSystem } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const file = join(temporaryFolder(), 'heartbeats.ts');

test("with the page's module, each of three nodes gets two heartbeats a second", () => {
  const [, code] = /^```ts\n(.*?)^```/ms.exec(readFileSync('docs/reference/hosted-code.md', 'utf8'));
  writeFileSync(file, code);
  const system = defineSystem({ name: 'heartbeats', roles: { peer: hosted(pathToFileURL(file)) } });
  const { nodes } = simulate(system, { nodes: 3, duration: '5500ms' }).finish();
  expect(nodes.map(({ state }) => state.view.heartbeats)).toEqual([10, 10, 10]);
});
