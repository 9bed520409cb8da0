/** For the tests of a property at its deadline, and one microsecond later. */
import type { PropertyName } from '../context.ts';
import { JudgeFixture } from '../judge-fixture.ts';

/** The time limit of "convergence" for three peers. */
export const BOUND = new JudgeFixture().world.config.spreadBoundUs;

/** The message at this time, and one microsecond later. */
export function around(fixture: JudgeFixture, name: PropertyName, seconds: number, moreUs: number) {
  return [0, 1].map((later) => fixture.at(seconds, moreUs + later).check(name)?.message);
}
