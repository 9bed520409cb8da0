/**
 * A write makes many properties false for a moment: an index lacks a file until the registration
 * arrives. An expectation can fail for that alone, and the reader would blame an earlier fault.
 */
import type { Simulation } from '../../simulation/simulation.ts';
import { nameOf, textContextOf, valueText } from '../../steps/text.ts';
import { falseIntervals } from './requirement.ts';
import type { Assessment } from './result.ts';

/** Names the request with which the property became false, if that was after the last fault. */
export function withWriteInFlight(found: Assessment, property: string, simulation: Simulation): Assessment {
  const { standing, firstViolatedUs, finding } = found;
  const { monitors, lastDisturbanceUs, checkPeriodUs, world } = simulation;
  const monitor = monitors.find(({ name }) => name === property);
  if (standing !== 'broken' || firstViolatedUs == null || monitor === undefined) return found;
  // A periodic check does not tell when it became false. A property about results names its requests itself.
  if (checkPeriodUs !== null || simulation.observers.properties.isAboutResults(property)) return found;
  const period = falseIntervals(monitor).findLast(({ fromUs }) => fromUs <= firstViolatedUs);
  if (period === undefined || (period.untilUs ?? Infinity) < firstViolatedUs) return found;
  if (period.fromUs <= (lastDisturbanceUs ?? 0)) return found;
  const write = [...simulation.history, ...world.pending()].find(({ startUs, endUs }) =>
    [startUs, endUs].includes(period.fromUs),
  );
  if (write === undefined) return found;
  const context = textContextOf(simulation);
  const request = `#${write.id} (${nameOf(write.issuer, context)}: ${valueText('operation', write.operation, context)})`;
  return { ...found, finding: `${finding}. It became false with ${request} in flight` };
}
