import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND, settings } from '../../../../sim/protocol.ts';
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

describe('a step that sends several messages of one kind', () => {
  const replica = defineMachine({
    start: () => ({ value: 0 }),
    onOperation(state, { id, operation }, ctx) {
      ctx.complete(id, { kind: 'done' });
      if (operation.kind === 'reset') {
        ctx.send(2, { kind: 'update', value: 0 });
        return state;
      }
      ctx.send(1, { kind: 'update', value: -50 });
      ctx.send(2, { kind: 'update', value: 50 });
      ctx.send(2, { kind: 'update', value: -50 }); // The bug.
      return state;
    },
    onDatagram: (state, { message }) => ({ ...state, value: message.value }),
  });
  const operation = (kind: string) => ({ description: '', arguments: settings({}), make: () => ({ kind }) });
  const check = (world) => (world.process(2).state.value < 0 ? { message: 'negative', processes: [2] } : null);
  const copies = defineSystem({
    name: 'copies',
    roles: { replica },
    operations: { write: operation('write'), reset: operation('reset') },
    properties: { positive: { description: '', check } },
  });
  const source = readFileSync(import.meta.filename, 'utf8').split('\n');

  test.each([
    ['in the script', '{ at: 1s, write: { node: 0 } }'],
    ['injected after a start', '{ at: 1s, after-event: 3, write: { node: 0 } }'],
    ['injected after a similar step', '{ at: 1s, reset: { node: 0 } }, { at: 1s, after-event: 4, write: { node: 0 } }'],
    ['injected later', '{ at: 1s, reset: { node: 0 } }, { at: 1.01s, after-event: 4, write: { node: 0 } }'],
    ['before an injection', '{ at: 1s, write: { node: 0 } }, { at: 1s, after-event: 4, reset: { node: 0 } }'],
  ])('has the line of the one that matters, for an operation %s', async (_, script) => {
    const plan = planFrom(copies, `nodes: 3, duration: 2s, script: [${script}], expect: { positive: always }`);
    const { steps } = explained(plan, await questionIn(plan));
    const detailsOf = (pattern: RegExp) => steps.find(({ text }) => pattern.test(text))?.details.join() ?? '';
    const linesIn = (text: string) => Array.from(text.matchAll(/\.ts:(\d+)/g), ([, line]) => source[Number(line) - 1]);
    const [, origin = ''] = detailsOf(/breaks the property/).split('sent at');
    const [, effect = ''] = detailsOf(/write/).split('sends update');
    expect(linesIn(origin)).toEqual([expect.stringMatching(/-50.*The bug/)]);
    expect(linesIn(effect)).toEqual(linesIn(origin));
    expect(detailsOf(/breaks the property/)).not.toContain('sends');
  });
});
