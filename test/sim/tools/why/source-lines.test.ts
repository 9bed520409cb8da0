import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../../sim/protocol.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { explained, questionIn } from '../../../support/sim/why.ts';

function withdraw(state) {
  return { ...state, balance: state.balance - 7 }; // The bug.
}

const peer = defineMachine({
  start(_boot, _saved, ctx) {
    if (ctx.self === 0) ctx.setTimer({ kind: 'bill' }, SECOND);
    return { balance: 5 };
  },
  onTimer(state, _input, ctx) {
    ctx.send(1, { kind: 'pay' });
    return state;
  },
  onDatagram(state, { message }, ctx) {
    ctx.note(`Received ${JSON.stringify(message)}`);
    ctx.note(`cannot afford ${JSON.stringify(message)}`);
    return withdraw(state);
  },
});
const check = (world) => (world.process(1).state.balance < 0 ? { message: 'in debt', processes: [1] } : null);
const bank = defineSystem({ name: 'bank', roles: { peer }, properties: { solvent: { description: '', check } } });
const plan = planFrom(bank, 'nodes: 2, duration: 2s, expect: { solvent: always }');
const { steps } = explained(plan, await questionIn(plan));
const marked = steps.filter(({ text }) => text.includes('breaks the property'));
const details = marked.flatMap((step) => step.details).join('\n');

test('the step that breaks the property is marked', () => {
  expect(marked.map(({ text }) => text)).toEqual([expect.stringContaining('peer-0 → peer-1: pay')]);
});

test('a handler that only changes state is named, with the line of the change', () => {
  const [, line] = /withdraw at source-lines.test.ts:(\d+) \(from onDatagram, line \d+\)/.exec(details) ?? [];
  expect(readFileSync(import.meta.filename, 'utf8').split('\n')[Number(line) - 1]).toMatch(/The bug\.$/);
});

test('a log line is left out if it only repeats the message', () => {
  expect(details).not.toContain('Received');
  expect(details).toContain('cannot afford');
});
