import { selectorText } from '../scenario/selector.ts';
import { defineFault } from './fault.ts';
import { guard, nodeFaultEntry, restartDelay, restartEntry, restartText, zNodeFault } from './parts.ts';

export const crash = defineFault({
  schema: zNodeFault({ restart: restartDelay, guard })
    .transform(({ who, restart: restartAfterUs, guard }) => ({ who, restartAfterUs, guard }))
    .meta({ id: 'crash', description: 'Processes end without notice and lose their volatile state.' }),
  label: ({ who, restartAfterUs }) => `crash ${selectorText(who)}${restartText(restartAfterUs)}`,
  entry: ({ who, restartAfterUs, guard }) => nodeFaultEntry(who, { restart: restartEntry(restartAfterUs), guard }),
  inject: ({ who, restartAfterUs, guard }, run) =>
    run.eachProcess(who, (process) => {
      if (guard && !run.mayFail(process)) return run.noChange(`the failure guard protects ${process.name}`);
      const hasStarted = process.status !== 'gone' && run.start(process, restartAfterUs);
      return hasStarted || run.noChange(`${process.name} was not running`);
    }),
  lasting: {
    on: 'process',
    apply: (active, process, control) => (active.length > 0 ? control.crash(process) : control.restart(process)),
  },
  explored: 'crash',
  members: 'go',
});

export const restart = defineFault({
  schema: zNodeFault({}).meta({
    id: 'restart',
    description: 'Crashed processes start again with the data that they saved.',
  }),
  label: ({ who }) => `restart ${selectorText(who)}`,
  entry: ({ who }) => nodeFaultEntry(who),
  inject: ({ who }, run) =>
    run.eachProcess(who, (process) => {
      // If its host is down, it now starts with the host.
      const wasCrashed = run.isCrashed(process);
      if (run.control.restart(process) || wasCrashed) return true;
      const { name, status, hostRecord } = process;
      const isHeldBack = status === 'down' && !hostRecord.up;
      return run.noChange(isHeldBack ? `host ${hostRecord.name} is down` : `${name} was not down but ${status}`);
    }),
  explored: 'restart',
  members: 'return',
});
