import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { systems } from '../../../protocols/registry.ts';

test.each([...systems])('the example on the page of %s runs, and its results are right', (name, system) => {
  const page = readFileSync(`docs/systems/${name}.md`, 'utf8');
  const [, scenario] = /## In a scenario\n\n```yaml\n([^`]*)/.exec(page) ?? [];
  const { operations } = simulate(system, scenario).finish();
  const verdicts = operations.flatMap(({ judgement }) => judgement?.verdict ?? []);
  expect(verdicts).not.toEqual([]);
  expect(verdicts.filter((verdict) => !system.judge.verdicts[verdict].good)).toEqual([]);
});
