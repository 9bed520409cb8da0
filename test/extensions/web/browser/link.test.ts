import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { decodeRun, encodeRun, LinkTooLargeError } from '../../../../extensions/web/browser/link.ts';
import { isLong } from '../../../support/long.ts';

test('a run is decoded as it was encoded, also in several pieces', async () => {
  const run = { scenario: { file: 'ä.yaml', text: Array.from({ length: 20_000 }, (_, n) => n * n).join(' ') } };
  const link = await encodeRun(run);
  expect(await decodeRun(link)).toEqual({ format: 1, ...run });
  await expect(decodeRun(link.slice(0, -40))).rejects.toThrow();
});

test.runIf(isLong)('a short link that inflates to a gigabyte is refused', async () => {
  // Blocks that end with a full flush can be repeated.
  const megabyte = deflateRawSync(Buffer.alloc(1 << 20), { finishFlush: 3 });
  const link = Buffer.concat(Array.from({ length: 1_024 }, () => megabyte)).toString('base64url');
  await expect(decodeRun(link)).rejects.toThrow(LinkTooLargeError);
});
