import { expect, test } from 'vitest';
import { explain } from '../../../../lib/explore/explore.ts';
import { defineMachine, defineOperations, defineSystem, SECOND } from '../../../../lib/protocol.ts';

/** It counts its ticks, and the seventh corrupts its value. */
const store = defineMachine({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'tick' }, SECOND);
    return { cells: { ticks: 0, value: 0 } };
  },
  onTimer({ cells: { ticks, value } }, _input, ctx) {
    ctx.setTimer({ kind: 'tick', padding: 'x'.repeat(1000) }, SECOND);
    return { cells: { ticks: ticks + 1, value: ticks === 6 ? 1 : value } };
  },
  onOperation(state, { id }, ctx) {
    ctx.complete(id, { kind: 'value', value: state.cells.value });
    return state;
  },
});

const system = defineSystem({
  name: 'store',
  roles: { store },
  operations: defineOperations({ read: { description: 'Reads the value.', arguments: {} } }),
  judge: {
    verdict: (_judgeState, _atStart, { outcome }) => ({ verdict: outcome.value === 0 ? 'correct' : 'wrong' }),
  },
});

test.each([undefined, 'correct results'])(
  'a wrong result shows the step that stored its value, in a short line (%s)',
  async (about) => {
    const scenario = { nodes: 1, script: [{ at: '50.5s', read: {} }], expect: [{ 'correct results': 'always' }] };
    const { steps } = await explain(system, scenario, { about });
    expect(steps.map(({ us }) => us / SECOND)).toEqual([7, 50.5]);
    expect(steps[0].text.length).toBeLessThan(200);
  },
);
