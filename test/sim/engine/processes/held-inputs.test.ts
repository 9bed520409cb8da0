import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HeldInputs } from '../../../../sim/engine/processes/held-inputs.ts';

const command = fc.record({
  action: fc.constantFrom('message', 'timer', 'timer', 'cancel', 'rest', 'shift', 'copy'),
  kind: fc.constantFrom('alarm', 'bell'),
  id: fc.nat(1),
});

test('held inputs agree with a plain list', async () => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 30, size: 'max' }), (commands) => {
      let held = new HeldInputs();
      let list = [];
      for (const [number, { action, kind, id }] of commands.entries()) {
        const input = { kind: action, number, ...(action === 'timer' && { timer: { kind, id } }) };
        // A timer fires again only after it was set again, which cancels it.
        if (action === 'cancel' || action === 'timer') {
          held.cancelTimer(kind, id);
          list = list.filter(({ timer }) => timer?.kind !== kind || timer.id !== id);
        }
        if (action === 'message' || action === 'timer') {
          held.push(input, id);
          list.push(input);
        } else if (action === 'rest') {
          held.unshift(input);
          list.unshift(input);
        } else if (action === 'shift') expect(held.shift()).toBe(list.shift());
        else if (action === 'copy') held = held.copy();
        expect(held.isEmpty).toBe(list.length === 0);
      }
      expect(held.list()).toEqual(list);
    }),
  );
});
