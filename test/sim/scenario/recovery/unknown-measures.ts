import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';

/** The same tests for each place where a user names a measure. @param errorFor a name in a scenario of Chord. */
export function testUnknownMeasures(errorFor: (name: string) => string): void {
  test.each([
    ['hops', 'path length'],
    ['messages', 'messages sent'],
    ['maintenance', 'maintenance rate'],
    ['lookups wrnog', 'lookups wrong'],
  ])('"%s" leads to "%s"', (guess, meant) => {
    expect(/hint: .*/.exec(errorFor(guess))?.[0]).toContain(`"${meant}"`);
  });

  test('lists every metric of the system', () => {
    const error = errorFor('zzzz');
    expect(error).not.toMatch(/and \d+ more/);
    const names = Object.entries(systems.get('chord')?.metrics ?? {}).map(([key, { label = key }]) => label);
    for (const name of [...names, 'lookups', 'latency', 'p99']) expect(error).toContain(name);
  });
}
