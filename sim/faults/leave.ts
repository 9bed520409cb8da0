import { selectorText } from '../scenario/selector.ts';
import { defineFault } from './fault.ts';
import { guard, nodeFaultEntry, zNodeFault } from './parts.ts';

export const leave = defineFault({
  schema: zNodeFault({ guard }).meta({ id: 'leave', description: 'Processes leave in good order.' }),
  label: ({ who }) => `leave ${selectorText(who)}`,
  entry: ({ who, guard }) => nodeFaultEntry(who, { guard }),
  endedBy: 'restart',
  inject: ({ who, guard }, run) =>
    run.eachProcess(who, (process) => {
      if (guard && !run.mayFail(process)) return run.noChange(`the failure guard protects ${process.name}`);
      if (run.control.askToLeave(process)) return true;
      const why = `${process.name} was not running`;
      return process.status === 'down' ? run.impossible(why) : run.noChange(why);
    }),
  explored: 'leave',
  members: 'go',
  hasGuard: true,
  named: { leave: ({ one }) => one() },
});
