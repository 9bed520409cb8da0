import type { ProcessView } from './world.ts';

/** The public fields of a process, as they are now. The compiler checks that none is missing. */
export function copyView(process: ProcessView): Required<ProcessView> {
  const { address, name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs } = process;
  const { isSaving = false, isLeaving = false } = process;
  return { address, name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs, isSaving, isLeaving };
}
