import { expect, test } from 'vitest';
import { z } from 'zod';
import { operationsAt, operationsAtRole } from '../../../protocols/common/operations.ts';

test('an operation gets its arguments with their defaults, and is asked of its role', () => {
  const parts = { plural: 'gets', description: 'Gets.' };
  const sized = operationsAt()({
    ...parts,
    arguments: z.object({ size: z.int().default(3) }),
    make: (args) => ({ kind: 'get', ...args }),
  });
  expect(sized.make({}, null as never)).toEqual({ kind: 'get', size: 3 });
  const plain = operationsAtRole('peer')({ ...parts, make: () => null });
  expect(plain.arguments.shape).toEqual({});
  expect(
    ['peer', 'server'].map((role) => [plain.issuable?.({ role } as never), plain.users?.({ role } as never)]),
  ).toEqual([
    [true, true],
    [false, false],
  ]);
});
