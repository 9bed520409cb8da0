// Systems whose runs version 0.18.0 has recorded in this folder.
import { defineMachine, defineSystem, settings } from 'peerscope/protocol';

const worker = defineMachine({
  start: () => ({}),
  onOperation(state, { id }, ctx) {
    ctx.setTimer({ kind: 'finish', id }, 50_000, id);
    return state;
  },
  onTimer(state, { timer }, ctx) {
    ctx.complete(timer.id, { kind: 'done' });
    return state;
  },
});

const define = (name, parts) =>
  defineSystem({
    name,
    roles: { worker },
    operations: { work: { description: 'Do a job.', arguments: settings({}), make: () => ({ kind: 'work' }) } },
    properties: { fine: { description: 'It holds.', check: () => null } },
    ...parts,
  });

export const keptRecords = define('kept-records', {
  judge: { init: () => [], observe: (begun, seen) => (seen.kind === 'began' ? [...begun, seen.record] : begun) },
  properties: {
    fine: {
      description: 'The judge has each job.',
      check: (world, begun) => world.pending().every((job) => begun.includes(job)),
    },
  },
});

export const setOfProcesses = define('set-of-processes', {
  membership: { populate: () => new Set([0, 1].map(() => ({ role: 'worker', name: null, host: null, boot: null }))) },
});

// These three ended on their mistakes.
export const bareCheck = define('bare-check', { properties: { fine: () => null } });
export const noVerdict = define('no-verdict', { judge: { verdict: undefined } });
export const noObserver = define('no-observer', { judge: { observe: 'none' } });
