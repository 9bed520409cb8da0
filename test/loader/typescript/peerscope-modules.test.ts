import { expect, test } from 'vitest';
import { resolvePeerscopeModule } from '../../../loader/typescript/peerscope-modules.ts';

test.each([
  ['peerscope', 'index.ts'],
  ['peerscope/protocol', 'protocol.ts'],
  ['peerscope/other', null],
  ['zod', null],
])('in the sources, an import of %s means %s', (name, file) => {
  expect(resolvePeerscopeModule(name, import.meta.url)?.replace(/.*\/lib\//, '') ?? null).toBe(file);
});
