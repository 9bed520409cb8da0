import { expect, test } from 'vitest';
import { mayBeExecuted } from '../../../protocols/news/messages.ts';
import { Driver } from '../../support/protocols/driver.ts';
import { fixture } from './machines.ts';

const HARMLESS = [
  ...['listAreas', 'listSubscriptions', 'checkArea', 'checkSubscription', 'checkAdministrator', 'selectNews'],
  ...['overview', 'locate', 'registerCommission', 'setAlive', 'compareAndSet'],
];

test.each([...HARMLESS, 'assign', 'addArea', 'login'])(
  'after a time-out, %s goes to the other database only if a repetition does no harm',
  (kind) => {
    const driver = new Driver(fixture, { variant: 'described' });
    driver.run('start agent {databases: [0, 1]}');
    const call = `{transaction: {statement: ${kind} {}, key: null, operation: null}, left: 1, unsure: false}`;
    const output = driver.run(`failure from n0: timeout tag refresh {call: ${call}}`);
    expect(output.some((line) => line.startsWith('request to n1'))).toBe(HARMLESS.includes(kind));
  },
);

test('only a time-out and a reset leave open whether a request was executed', () => {
  const reasons = ['refused', 'unreachable', 'timeout', 'reset'] as const;
  expect(reasons.filter(mayBeExecuted)).toEqual(['timeout', 'reset']);
});
