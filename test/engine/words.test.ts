/** What reports say of rules, verdicts and metrics that every system has. Read the difference, then write it with `-u`. */
import { expect, test } from 'vitest';
import { CONTRACT_RULES, defineMachine, defineSystem, type System, settings } from '../../sim/index.ts';
import { derivedMetrics, STATISTICS } from '../../sim/scenario/language/expect.ts';

test('the words of every system have not changed', async () => {
  const system = defineSystem({
    name: 'small',
    roles: { peer: defineMachine({ start: () => null }) },
    operations: { ask: { description: 'Asks.', arguments: settings({}), make: () => ({ kind: 'ask' }) } },
  }) as unknown as System;
  const metrics = derivedMetrics(system).map(
    ([name, { unit, description }]) => `${name}${unit === '' ? '' : ` (${unit})`}: ${description}`,
  );
  const words = (texts: Readonly<Record<string, string>>) =>
    Object.entries(texts).map(([name, text]) => `${name}: ${text}`);
  const parts = [words(CONTRACT_RULES), metrics, words(STATISTICS)];
  await expect(`${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`).toMatchFileSnapshot('./words.txt');
});
