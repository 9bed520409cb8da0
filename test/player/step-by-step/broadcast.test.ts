/** An operation that returns at once is followed as long as its messages are. */
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, settings } from '../../../lib/protocol.ts';
import { HOPS } from '../../../player/pacing/speed.ts';
import { loadText } from '../../support/load-text.ts';
import { open } from '../open.ts';

/** A rumor goes from each of four processes to the next. */
function pass(state, ctx) {
  if (ctx.self < 3) ctx.send(ctx.self + 1, { kind: 'rumor' }, 'ordered');
  return state;
}

const chain = defineSystem({
  name: 'chain',
  roles: {
    peer: defineMachine({
      start: () => ({}),
      onOperation: (state, { id }, ctx) => ctx.complete(id, { kind: 'sent' }) ?? pass(state, ctx),
      onDatagram: (state, _input, ctx) => pass(state, ctx),
    }),
  },
  operations: { tell: { description: 'Tells all.', arguments: settings({}), make: () => ({ kind: 'tell' }) } },
});

test('hop by hop, the picture gains an arrow for each message of a broadcast', () => {
  const text = '{ system: chain, nodes: 4, duration: 5s, script: [{ at: 1s, tell: { node: peer-0 } }] }';
  const { plan } = loadText(text, { systems: new Map([['chain', chain]]) });
  const run = open('{ system: chord, duration: 5s }', { speed: HOPS, plan });
  const pictures = new Set<string>();
  for (let state = run.act({ kind: 'play' }); state.pace.playing; state = run.wait(100))
    pictures.add(state.view.scene.arrows.map(({ from, to, fate }) => `${from}>${to} ${fate}`).join(', '));
  expect([...pictures]).toEqual(
    expect.arrayContaining([
      '0>1 sent',
      '0>1 arrived, 1>2 sent',
      '0>1 arrived, 1>2 arrived, 2>3 sent',
      '0>1 arrived, 1>2 arrived, 2>3 arrived',
    ]),
  );
});
