import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defineSystem } from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';
import { SETTLING, STOPPED } from '../../../../sim/contract/missing-results.ts';
import { copies } from '../../../support/systems/copies.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

const PROPERTIES = ['correct results', 'progress'];
const echo = (at: string, reply: string, node = 0) => ({ at, echo: { node, reply } });

/** The results of both properties, which must be the same after a rewind. */
function assess(scenario: object, system = copies, requirement = 'stable after 10s') {
  const expected = PROPERTIES.map((name) => ({ [name]: requirement }));
  const run = simulate(system, { nodes: 4, duration: '1m', expect: expected, ...scenario });
  const start = run.simulation.snapshot();
  const { expectations } = run.finish().report;
  run.simulation.restore(start);
  expect(run.finish().report.expectations).toEqual(expectations);
  return expectations.map(({ result, leftOut, finding }, i) => ({
    result,
    leftOut: leftOut ?? run.simulation.countLeftOut(PROPERTIES[i]),
    finding,
  }));
}

const both = (result: object) => PROPERTIES.map(() => expect.objectContaining(result));

/** These systems fail with or without their faults. So the first run excuses the failure, and the second one refutes that. */
const refuted = (excuse: string) => ({
  result: 'failed',
  leftOut: { [excuse]: 1 },
  finding: expect.stringContaining('even without any fault or loss'),
});

describe('one operation fails at 20s, after the settling time', () => {
  const script = [echo('20s', 'failed'), echo('30s', 'correct')];
  const at5s = (fault: object) => ({ faults: [{ at: '5s', ...fault }] });

  test.each([
    ['no fault', {}],
    ['a past crash', at5s({ crash: 3 })],
    ['half of the processes that have left', at5s({ leave: [2, 3] })],
    ['a healed partition', at5s({ partition: { between: [3, 'rest'], for: '2s' } })],
    ['a pause that has ended', at5s({ pause: { nodes: 3, for: '2s' } })],
    ['a slow link', at5s({ degrade: { between: [2, 3], latency: '1s' } })],
    ['a slow disk', at5s({ disk: { nodes: 3, latency: '1s' } })],
    ['packet loss before a calm phase', { network: { loss: '10%', calm: '5s' } }],
    ['churn that has ended', { churn: { joins: '1/s', until: '5s' } }],
    ['a partition that begins later', { faults: [{ at: '25s', isolate: 3 }] }],
    ['the error budget of another operation', { errorBudget: { write: '50%' } }],
  ])('%s is no excuse', (_, more) => {
    const finding = expect.stringContaining('echo at peer-0 ended without a result');
    expect(assess({ script, ...more })).toEqual(both({ result: 'failed', finding }));
  });

  test.each([
    ['during packet loss', { network: { loss: '1%' } }],
    ['during packet loss', { network: { links: [{ between: [2, 3], loss: '1%' }] } }],
    ['during packet loss', at5s({ degrade: { between: [2, 3], loss: '1%' } })],
    ['during a partition', at5s({ partition: { between: [3, 'rest'] } })],
    ['during a pause', at5s({ pause: 3 })],
    ['with a closed NAT', { network: { nat: { nodes: 3 } } }],
    ['with a full disk', at5s({ disk: { nodes: 3, writes: 'refused' } })],
    ['during churn', { churn: { joins: '0.1/s' } }],
    ['during churn', { faults: [{ every: '7s', crash: { nodes: 3, restart: '1s' } }] }],
    ['with half of the processes down', at5s({ crash: [2, 3] })],
  ])('the first run excuses it %s: %j', (excuse, more) => {
    expect(assess({ script, ...more })).toEqual(both(refuted(excuse)));
  });

  test('the pass leaves it out if an error budget applies', () => {
    const leftOut = { 'because an error budget applies to them': 1 };
    expect(assess({ script, errorBudget: '50%' })).toEqual(both({ result: 'passed', leftOut }));
  });

  test('with "always", it violates only "progress"', () => {
    expect(assess({ script }, copies, 'always').map(({ result }) => result)).toEqual(['passed', 'failed']);
  });

  test('a later fault starts the settling time again', () => {
    const faults = [{ at: '22s', crash: 3 }];
    expect(assess({ script, faults }, copies, 'stable within 5s of the last fault')).toEqual(
      both({ result: 'passed', leftOut: { [SETTLING]: 1 } }),
    );
  });

  test('"correct results" alone checks the error budget', () => {
    const alone = { script, errorBudget: 0, expect: [{ 'correct results': 'stable after 10s' }] };
    expect(assess(alone)[0].finding).toContain('exceeds its error budget (1 of 2 failed)');
  });

  test('an excuse does not extend the error budget, or cover a wrong result', () => {
    const lossy = { network: { loss: '1%' }, errorBudget: 0 };
    expect(assess({ script, ...lossy }).map(({ result }) => result)).toEqual(['passed', 'failed']);
    expect(assess({ script: [echo('20s', 'wrong'), script[1]], ...lossy })[0].result).toBe('failed');
  });
});

test('a role without a live process excuses a failure', () => {
  const { machine } = copies.roles.peer;
  const { operations, judge, settings } = copies;
  const system = defineSystem({
    name: 'served',
    roles: { peer: machine, server: machine },
    operations,
    judge,
    settings,
  });
  const participants = { a: { role: 'peer' }, b: { role: 'peer' }, s: { role: 'server' } };
  const scenario = { nodes: undefined, participants, script: [echo('20s', 'failed'), echo('30s', 'correct')] };
  expect(assess(scenario, system)).toEqual(both({ result: 'failed' }));
  expect(assess({ ...scenario, faults: [{ at: '5s', crash: 's' }] }, system)).toEqual(
    both(refuted('without a live server')),
  );
});

test('the victims of past churn do not count as down, if newcomers have replaced them', () => {
  const churn = { sessions: { length: '1s', downtime: '100ms', crashes: '100%', return: false }, until: '8s' };
  const script = ['failed', 'correct'].map((reply) => ({ at: '20s', echo: { node: 'any', reply } }));
  expect(assess({ churn, script })).toEqual(both({ result: 'failed' }));
});

test('a run in which all operations fail with an excuse is undecided, and says why', () => {
  const [results] = assess({ network: { loss: '1%' }, script: [echo('20s', 'failed')] });
  expect(results).toMatchObject({ result: 'undecided', leftOut: { 'during packet loss': 1 } });
});

test('a scripted request to a crashed process is no failure, but leaves the run undecided', () => {
  const scenario = { faults: [{ at: '5s', crash: 3 }], script: [echo('20s', 'correct', 3), echo('30s', 'correct')] };
  expect(assess(scenario)).toEqual(both({ result: 'undecided', leftOut: { [STOPPED]: 1 } }));
});

describe('a system that stays silent from its second request on', () => {
  const script = ['15s', '20s'].map((at) => ({ at, ask: { node: 0 } }));
  const silent = { script, config: { sabotage: 'hangs', after: 1 } };

  test('violates both properties when the request is overdue', () => {
    const finding = expect.stringContaining('ask at peer-0 is overdue');
    expect(assess(silent, saboteurs)).toEqual(both({ result: 'failed', finding }));
  });

  test('has an excuse for "correct results" in a partition that began and ended during the wait', () => {
    const results = assess({ ...silent, faults: [{ at: '25s', isolate: { nodes: 3, for: '1s' } }] }, saboteurs);
    expect(results).toMatchObject([refuted('during a partition'), { result: 'failed' }]);
  });

  test('fails also if the request becomes overdue only after the end', () => {
    expect(assess({ ...silent, overdue: '50s' }, saboteurs)).toEqual(
      both({ result: 'failed', finding: expect.stringContaining('after the end') }),
    );
  });
});

test('each failed operation violates the property, or is among those that the pass leaves out', async () => {
  const seconds = fc.integer({ min: 1, max: 40 });
  await fc.assert(
    fc.property(fc.uniqueArray(seconds, { maxLength: 2 }), seconds, fc.boolean(), (failures, crashAt, isLossy) => {
      const script = [...failures.map((at) => echo(`${at}.5s`, 'failed')), echo('55s', 'correct')];
      const scenario = { script, faults: [{ at: `${crashAt}s`, crash: 3 }], network: { loss: isLossy ? 0.1 : 0 } };
      const isViolated = failures.some((at) => at >= crashAt + 5);
      for (const { result, leftOut = {} } of assess(scenario, copies, 'stable within 5s of the last fault')) {
        expect(result).toBe(isViolated ? 'failed' : 'passed');
        if (!isViolated) expect(Object.values(leftOut).reduce((a, b) => a + b, 0)).toBe(failures.length);
      }
    }),
    { numRuns: 40 },
  );
});
