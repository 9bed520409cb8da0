import { expect, test } from 'vitest';
import { complete, fail, reply } from '../../../protocols/common/replies.ts';
import { type ProtocolTypes, stepOf } from '../../../sim/index.ts';
import type { Context } from '../../../sim/protocol.ts';
import { contextOf } from '../../support/protocols/runs.ts';

test('an answer is one effect, and leaves the state as it is', () => {
  const answers: ((ctx: Context<ProtocolTypes>) => unknown)[] = [
    (ctx) => reply('state', 1, { kind: 'yes' }, ctx),
    (ctx) => complete('state', 2, { kind: 'done' }, ctx),
    (ctx) => fail('state', 3, 'too late', ctx),
  ];
  const steps = answers.map((answer) =>
    stepOf<ProtocolTypes>(
      { start: () => null, handle: (_state, _input, ctx) => answer(ctx) },
      null,
      { kind: 'leave' },
      contextOf({}, 0),
    ),
  );
  expect(steps).toMatchObject([
    { state: 'state', effects: [{ kind: 'reply', target: 1, value: { kind: 'yes' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 2, value: { kind: 'done' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 3, value: { kind: 'failed', reason: 'too late' } }] },
  ]);
});
