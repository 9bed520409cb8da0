import { expect } from 'vitest';
import { Backlog } from '../../../../sim/engine/network/backlog.ts';
import { fc, test } from '../../../support/property.ts';

const MESSAGES = [{ kind: 'a' }, { kind: 'b' }, { kind: 'c' }];
const CHANGES = { left: ['sending', 'sent'], lost: ['sent', 'sending'], arrive: ['sent', 'arrived'] } as const;
const steps = fc.array(
  fc.tuple(fc.constantFrom('write', 'send', 'take', 'copy', ...Object.keys(CHANGES)), fc.constantFrom(...MESSAGES)),
  { minLength: 60, maxLength: 120 },
);

test.prop([steps])('a backlog behaves as a list that is searched from its start', (all) => {
  let backlog = new Backlog();
  const list = [];
  const findUnsent = () => list.find(({ status }) => status === 'waiting' || status === 'sending');
  for (const [step, message] of all) {
    if (step === 'write') {
      backlog.append(message, null);
      list.push({ message, status: 'waiting' });
    } else if (step === 'send' && findUnsent() !== undefined) {
      backlog.setStatus(backlog.firstUnsent(), 'sent');
      findUnsent().status = 'sent';
    } else if (step === 'take') {
      expect(backlog.takeArrived()).toBe(list[0]?.status === 'arrived' ? list.shift().message : null);
    } else if (step === 'copy' && list.length > 0) backlog = backlog.copy();
    else if (step in CHANGES) {
      const [before, after] = CHANGES[step];
      backlog.changeStatus(message, before, after);
      Object.assign(list.find((each) => each.message === message && each.status === before) ?? {}, { status: after });
    }
    expect(backlog.firstUnsent()?.message).toBe(findUnsent()?.message);
  }
  const statuses = [];
  for (let each = backlog.first; each !== null; each = each.next) statuses.push(each.status);
  expect(statuses).toEqual(list.map(({ status }) => status));
});

test('the work for a backlog grows with its length, and not with the square', () => {
  const backlog = new Backlog();
  const messages = Array.from({ length: 1_000 }, () => ({ kind: 'a' }));
  let reads = 0;
  for (const message of messages) {
    const written = backlog.append(message, null);
    let { status } = written;
    Object.defineProperty(written, 'status', { get: () => ++reads && status, set: (next) => (status = next) });
  }
  for (let next = backlog.firstUnsent(); next !== null; next = backlog.firstUnsent()) backlog.setStatus(next, 'sent');
  for (const [before, after] of [CHANGES.lost, CHANGES.left, CHANGES.arrive])
    for (const message of messages) backlog.changeStatus(message, before, after);
  expect(messages.map(() => backlog.takeArrived())).toEqual(messages);
  expect(reads).toBeLessThan(30 * messages.length);
});
