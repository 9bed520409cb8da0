/** Transactions over registers or over lists. Each value is written to a key at most once. */
import { z } from 'zod';
import { drawSlot, keyInSlot } from './keys.ts';
import type { DataType, MicroOperation } from './txn-history.ts';
import { createTransactionRules } from './txn-rules.ts';
import { ANY, type Draw, LIST, type Workload } from './workload.ts';

const MAX_LENGTH = 4;
const WRITES_PER_KEY = 16;

export const txnRwRegister = transactionWorkload('Transactions that read and write registers.', 'register');
export const txnListAppend = transactionWorkload('Transactions that read lists and append to them.', 'list');

function transactionWorkload(description: string, type: DataType): Workload {
  const [write, result, resultName] =
    type === 'list' ? (['append', LIST, 'list'] as const) : (['w', ANY, 'value'] as const);
  const isStep = (step: unknown) =>
    Array.isArray(step) && step.length === 3 && (step[0] === write || (step[0] === 'r' && result.accepts(step[2])));
  const step = z.tuple([z.enum(['r', write]), z.int().min(0), z.int().nullable()]);
  return {
    description,
    keyCount: 10,
    operations: {
      txn: {
        description: 'Runs a transaction.',
        share: 1,
        fields: {
          txn: z.array(step).describe(`Its reads, \`[r, key, null]\`, and writes, \`[${write}, key, value]\`.`),
        },
        response: {
          txn: {
            expected: `a list of ["r", key, ${resultName}] and ["${write}", key, value]`,
            accepts: (value) => Array.isArray(value) && value.every(isStep),
          },
        },
        draw: (draw) => ({ txn: drawTransaction(draw, write) }),
      },
    },
    usedKeys: ({ txn }) => (txn as MicroOperation[]).flatMap(([action, key]) => (action === write ? [key] : [])),
    rules: createTransactionRules(type),
  };
}

function drawTransaction(draw: Draw, write: MicroOperation[0]): MicroOperation[] {
  const uses = [...draw.judged.uses];
  return Array.from({ length: 1 + draw.random.int(MAX_LENGTH) }, () => {
    const slot = drawSlot(draw);
    const { key, use } = keyInSlot(slot, uses[slot], draw.keyCount, WRITES_PER_KEY);
    if (draw.random.chance(0.5)) return ['r', key, null];
    uses[slot]++;
    return [write, key, use];
  });
}
