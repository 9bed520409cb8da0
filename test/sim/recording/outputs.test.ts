import { expect, test } from 'vitest';
import { outputsEntry, zOutputs } from '../../../sim/recording/outputs.ts';

function writeAndRead(exit: object) {
  const steps = new Map([['step', { lines: [], log: [], wakeUs: null, exit }]]);
  return zOutputs.parse(outputsEntry({ identities: {}, steps })).steps.get('step').exit;
}

test.each([
  { kind: 'crash', message: 'any words', isLimit: true },
  { kind: 'crash', message: 'fatal error: out of memory' },
])('a recording keeps the exit %j', (exit) => {
  expect(writeAndRead(exit)).toEqual(exit);
});
