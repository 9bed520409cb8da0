import { expect, test } from 'vitest';
import { buildSequence } from '../../../player/lesson/sequence.ts';
import { QUIET, viewAt } from '../open.ts';

test('a crash comes before the end of the operation that it aborts', () => {
  const text = `${QUIET}script: { at: 1s, greet: { node: greeter-0, target: 1 } }
faults: { at: 1.01s, crash: greeter-0 }`;
  const { rows } = buildSequence(viewAt(text, 2), { from: '1.01s', processes: ['greeter-0'] });
  expect(rows.map(({ text }) => text)).toEqual(['crash greeter-0', 'no response']);
});
