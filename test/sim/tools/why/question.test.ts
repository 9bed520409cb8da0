import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import type { Fact } from '../../../../sim/steps/recorder.ts';
import { planWithInjections, processesOf } from '../../../../sim/tools/why/question.ts';
import { planWith } from './relays.ts';

const CRASH = 'faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }';

test('changes by hand come behind the actions of the plan', () => {
  const run = new Simulation(planWith(CRASH));
  run.inject({ kind: 'skip', sequence: 9 }, 'by hand');
  expect(planWithInjections(run).actions.map(({ action }) => action.kind)).toEqual(['crash', 'skip']);
});

test.each([
  [{ what: 'drop', drop: { from: 1, to: 2 } }, [1, 2]],
  [{ what: 'event', event: { kind: 'start', process: 3 } }, [3]],
  [{ what: 'event', event: { kind: 'timer', process: 3 } }, []],
  [{ what: 'stopped', process: 4 }, [4]],
  [{ what: 'effect', process: 4 }, []],
  [{ what: 'input', process: 5, input: { from: 6 } }, [6, 5]],
  [{ what: 'input', process: 5, input: { to: 6 } }, [5, 6]],
  [{ what: 'input', process: 5, input: {} }, [5]],
])('%j is about %j', (fact, processes) => {
  expect(processesOf(fact as Fact)).toEqual(processes);
});
