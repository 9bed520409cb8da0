import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { entriesOf, remove, set, type Trie } from '../../../../protocols/common/trie.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { EMPTY_HISTORY, type OriginHistory } from '../../../../protocols/gossip/judge/ground-truth.ts';
import { OriginSearch } from '../../../../protocols/gossip/judge/origin-search.ts';
import { Simulation } from '../../../../sim/index.ts';
import { runs } from '../../../support/long.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';

const withTime = (ownIndex: number): OriginHistory => ({ ...EMPTY_HISTORY, ownIndex });
const timeOf = ({ ownIndex }: OriginHistory, live: number) => ownIndex + live;

test('a search finds what a loop over all origins finds, also after going back to earlier states', async () => {
  const step = fc.record({
    back: fc.nat(3),
    origin: fc.nat(20),
    time: fc.option(fc.nat(9)),
    live: fc.constantFrom(0, 0, 0, 1),
    untilUs: fc.nat(9),
  });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 40, maxLength: 80 }), (steps) => {
      const search = new OriginSearch(timeOf);
      const versions: Trie<OriginHistory>[] = [null];
      const examine = (_: OriginHistory, origin: number) => (origin % 2 ? { message: '', processes: [origin] } : null);
      for (const { back, origin, time, live, untilUs } of steps) {
        const before = versions.at(-1 - back) ?? null;
        const origins = time === null ? remove(before, origin) : set(before, origin, withTime(time));
        versions.push(origins);
        const first = entriesOf(origins).find(([key, truth]) => Number(key) % 2 && timeOf(truth, live) <= untilUs);
        expect(search.findFirst({ origins, live }, untilUs, examine)?.processes[0]).toBe(first?.[0]);
      }
    }),
    { numRuns: runs(60) },
  );
});

test('after a change of one origin, a search does not look at the others again', () => {
  const look = vi.fn(timeOf);
  const search = new OriginSearch(look);
  let origins: Trie<OriginHistory> = null;
  for (let origin = 0; origin < 500; origin++) origins = set(origins, origin, withTime(9));
  search.findFirst({ origins, live: 0 }, 0, look as never);
  look.mockClear();
  search.findFirst({ origins: set(origins, 7, withTime(8)), live: 0 }, 0, look as never);
  expect(look.mock.calls.length).toBeLessThan(5);
});

test.each(['described', 'hardened'])('%s: the properties skip no origin that violates them', (variant) => {
  const names = ['all up to date', 'convergence', 'no zombie', 'no stale names'];
  const faults = `faults: [
    { at: 20s, crash: { nodes: n1, restart: after 5s } },
    { at: 40s, pause: { nodes: n2, for: 3m } },
    { at: 50s, isolate: { nodes: n3, for: 3m } },
    { at: 1m, crash: n4 } ]`;
  const run = new Simulation(planFrom(gossip, `variant: ${variant}, nodes: 6, duration: 5m, ${faults}`));
  const checkAll = () => names.map((name) => gossip.properties[name].check(run.world, run.judged));
  const examineAll: OriginSearch['findFirst'] = ({ origins }, _untilUs, examine) =>
    entriesOf(origins).reduce((found, [origin, truth]) => found ?? examine(truth, Number(origin)), null);
  const violated = new Set<string>();
  for (let second = 1; second < 300; second++) {
    run.runUntil(second * 1_000_000);
    const found = checkAll();
    const spy = vi.spyOn(OriginSearch.prototype, 'findFirst').mockImplementation(examineAll);
    const expected = checkAll();
    spy.mockRestore();
    expect(found).toEqual(expected);
    for (const [i, name] of names.entries()) if (found[i] !== null) violated.add(name);
  }
  expect(violated.size).toBeGreaterThan(1);
});
