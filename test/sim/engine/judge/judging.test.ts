import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';

const peer = defineMachine({
  start(_boot, _saved, ctx) {
    ctx.note({ kind: 'hello' });
    ctx.setTimer({ kind: 'end' }, SECOND);
    return {};
  },
  onTimer(state, _input, ctx) {
    ctx.exit();
    ctx.save(1);
    ctx.send(0, { kind: 'bye' });
    return state;
  },
});
const judge = {
  init: () => [],
  observe: (seen, { kind }) => (kind === 'noted' ? [...seen, 'noted'] : seen),
  observeEffect: (seen, _address, { kind }, { nowUs }) => [...seen, `${kind} ${nowUs / SECOND}`],
};
const system = defineSystem({ name: 'brief', roles: { peer }, judge });
const SLOW = { at: 0, disk: { nodes: 0, latency: '1s' } };
const PAUSE = { at: '1.5s', pause: { nodes: 0, for: '1.5s' } };

test.each([
  ['without a fault', [], ['save 1', 'send 1', 'exit 1']],
  ['with a slow disk', [SLOW], ['save 2', 'send 2', 'exit 2']],
  ['with a crash during the write', [SLOW, { at: '1.5s', crash: 0 }], []],
  ['with a pause during the write', [SLOW, PAUSE], ['save 3', 'send 3', 'exit 3']],
  ['with a crash in that pause, after the write', [SLOW, PAUSE, { at: '2.5s', crash: 0 }], ['save 2.5']],
  ['with a crash just before the write', [{ at: '0.5s', crash: { nodes: 0, when: 'saving' } }], []],
  ['with a crash just after the write', [{ at: '0.5s', crash: { nodes: 0, when: 'saved' } }], ['save 1']],
])('the judge sees each effect that happens, once and at its time: %s', (_, faults, later) => {
  const { simulation } = simulate(system, { nodes: 1, duration: '5s', faults }).finish();
  expect(simulation.judged).toEqual(['note 0', 'noted', 'setTimer 0', ...later]);
});
