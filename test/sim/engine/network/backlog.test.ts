import { expect } from 'vitest';
import { Backlog } from '../../../../sim/engine/network/backlog.ts';
import { fc, test } from '../../../support/property.ts';

const MESSAGES = [{ kind: 'a' }, { kind: 'b' }, { kind: 'c' }];
const CHANGES = { left: ['unsent', 'sent'], lost: ['sent', 'unsent'], arrive: ['sent', 'arrived'] } as const;
const steps = fc.array(
  fc.tuple(fc.constantFrom('sent', 'unsent', 'take', 'copy', ...Object.keys(CHANGES)), fc.constantFrom(...MESSAGES)),
  { minLength: 60, maxLength: 120 },
);

test.prop([steps])('a backlog behaves as a list that is searched from its start', (all) => {
  let backlog = new Backlog();
  const list = [];
  for (const [step, message] of all) {
    if (step === 'take') expect(backlog.takeArrived()).toEqual(list[0]?.status === 'arrived' ? list.shift() : null);
    else if (step === 'copy') backlog = backlog.copy();
    else if (step in CHANGES) {
      const [before, after] = CHANGES[step];
      backlog.changeStatus(message, before, after);
      Object.assign(list.find((each) => each.message === message && each.status === before) ?? {}, { status: after });
    } else {
      backlog.append(message, -1, step);
      list.push({ message, operation: -1, status: step });
    }
    for (const status of ['unsent', 'sent'])
      expect(backlog.has(status)).toBe(list.some((each) => each.status === status));
  }
  expect(backlog.list()).toEqual(list);
});

test('the work for a backlog grows with its length, and not with the square', () => {
  const backlog = new Backlog();
  const messages = Array.from({ length: 1_000 }, () => ({ kind: 'a' }));
  let reads = 0;
  for (const message of messages) backlog.append(message, -1, 'sent');
  for (const written of backlog.list()) {
    let { status } = written;
    Object.defineProperty(written, 'status', { get: () => ++reads && status, set: (next) => (status = next) });
  }
  for (const [before, after] of [CHANGES.lost, CHANGES.left, CHANGES.arrive])
    for (const message of messages) backlog.changeStatus(message, before, after);
  expect(messages.map(() => backlog.takeArrived().message)).toEqual(messages);
  expect(reads).toBeLessThan(30 * messages.length);
});
