import { formatWarning } from '../../../sim/contract/advice.ts';
import type { Simulation } from '../../../sim/index.ts';
import { findWarnings, type Tool } from '../../../sim/report/warnings/table.ts';

/** The texts of a run's warnings. */
export function collectWarnings(simulation: Simulation, tool: Tool = 'report'): readonly string[] {
  return findWarnings(simulation, tool).map(formatWarning);
}
