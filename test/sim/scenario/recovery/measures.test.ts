import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { HEAD, read } from '../../../extensions/study/studies.ts';

function inPlay(name: string): string {
  const text = `system: chord\nduration: 1s\nnodes: 3\nplay: { menu: { Find: lookup }, show: [${name}] }\n`;
  const loaded = loadScenario(text, { file: 'play.yaml', systems });
  return loaded.ok ? '' : formatProblems(loaded.problems);
}

describe.each([
  ['a study', (name: string) => String(read(`${HEAD}measure: ${name}`))],
  ['play.show', inPlay],
])('an unknown measure in %s', (_, errorFor) => {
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
});
