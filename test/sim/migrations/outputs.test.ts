import { expect, test } from 'vitest';
import { outputsEntry, zOutputs } from '../../../sim/recording/outputs.ts';

function writeAndRead(exit: object, changes: object) {
  const steps = new Map([['step', { lines: [], log: [], wakeUs: null, exit }]]);
  return zOutputs.parse({ ...outputsEntry({ identities: {}, steps }), ...changes }).steps.get('step').exit;
}

test.each([
  ['hang', 'an endless loop in main.worker', true],
  ['hang', 'a blocking call that cannot be simulated', true],
  ['crash', 'socket.bind is not available in a simulation', true],
  ['crash', 'fatal error: out of memory', true],
  ['hang', 'a deadlock: all threads wait', false],
  ['crash', 'panic: assignment to entry in nil map', false],
])('in format 1, the %s "%s" is a limit: %s', (kind, message, isLimit) => {
  for (const format of [1, undefined])
    expect(writeAndRead({ kind, message }, { format }).isLimit ?? false).toBe(isLimit);
});
