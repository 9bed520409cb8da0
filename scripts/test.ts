/** `npm test`: starts Vitest with the arguments. If they select no tests, it selects the core tests. */
import { dirname } from 'node:path';
import { createCLI } from 'vitest/node';
import { findBundleForTests } from './test-bundle.ts';
import { chooseTests } from './test-selection.ts';

const args = process.argv.slice(2);

const bundle = findBundleForTests(dirname(import.meta.dirname), args);
if (bundle !== null) process.env.PEERSCOPE_BUNDLE = bundle;

const coreTests = chooseTests(args);
if (coreTests.length > 0) {
  console.log('These are the core tests. For all short tests: npm test -- test/');
  // The core tests provoke warnings on purpose, which would alarm a newcomer.
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --disable-warning=PeerscopeWarning`;
}

createCLI().parse([process.execPath, 'vitest', 'run', ...coreTests, ...args]);
