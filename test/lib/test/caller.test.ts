import { expect, test } from 'vitest';
import { errorAtCallSite } from '../../../lib/test/caller.ts';

test("the stack, which Node's test runner prints, has the message once and then the caller", () => {
  const entry = () => errorAtCallSite(entry);
  expect(entry()('it fails\nnpx peerscope a.yaml').stack).toMatch(
    /^Error: it fails\nnpx peerscope a\.yaml\n +at .*caller\.test\.ts/,
  );
});
