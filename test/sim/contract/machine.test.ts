import { expect, test } from 'vitest';
import { EffectList } from '../../../sim/contract/context.ts';
import { defineMachine, type Input, type ProtocolTypes, passOn, startOf, stepOf } from '../../../sim/index.ts';
import { Streams } from '../../../sim/random/streams.ts';
import { effect } from '../../support/engine/effects.ts';

const peer = defineMachine({ start: (boot) => ({ boot }) });
const surroundings = { self: 3, nowUs: 5, config: null, random: new Streams('1').setup };

test('a machine ignores inputs without a handler, and exits when it is asked to leave', () => {
  const state = { n: 1 };
  const inputs = ['datagram', 'request', 'reply', 'failure', 'timer', 'operation', 'leave'].map((kind) =>
    stepOf(peer, state, { kind } as Input<ProtocolTypes>, surroundings),
  );
  expect(inputs.every((step) => step.state === state)).toBe(true);
  expect(inputs.map(({ effects }) => effects.map(({ kind }) => kind).join())).toEqual(['', '', '', '', '', '', 'exit']);
});

test('a step returns its state and its effects, which another machine can pass on', () => {
  const effects = [
    effect('send', { target: 1, value: { kind: 'a' } }),
    effect('multicast', { name: 'room', value: { kind: 'b' } }),
    effect('joinGroup', { name: 'room' }),
    effect('leaveGroup', { name: 'room' }),
    effect('request', { target: 2, value: { kind: 'c' }, tag: 'tag', us: 7 }),
    effect('reply', { target: 9, value: { kind: 'd' } }),
    effect('setTimer', { target: 4, value: { kind: 'tick' }, us: 8, name: 'tick' }),
    effect('cancelTimer', { target: 4, name: 'tick' }),
    effect('save', { value: { disk: 1 } }),
    effect('complete', { target: 6, value: { kind: 'done' } }),
    effect('exit'),
    effect('note', { value: { kind: 'noted' } }),
  ];
  const machine = defineMachine({
    start(boot, durable, ctx) {
      passOn(effects, ctx);
      return { boot, durable, self: ctx.self, nowUs: ctx.nowUs };
    },
  });
  expect(startOf(machine, 'boot', 'saved', surroundings)).toEqual({
    state: { boot: 'boot', durable: 'saved', self: 3, nowUs: 5 },
    effects,
  });
});

test('a timer has the id 0 by default, and a save succeeds', () => {
  const list = new EffectList();
  list.setTimer({ kind: 'tick' }, 5);
  list.cancelTimer('tick');
  expect(list.save(1)).toBe(true);
  expect(list.rows).toEqual([
    effect('setTimer', { value: { kind: 'tick' }, us: 5, name: 'tick' }),
    effect('cancelTimer', { name: 'tick' }),
    effect('save', { value: 1 }),
  ]);
});
