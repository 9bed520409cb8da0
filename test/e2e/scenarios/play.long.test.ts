/** Each system has its play, and each challenge is a real one. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { tried } from '../../extensions/support/preview.ts';
import { eachNth, isFull } from '../../support/long.ts';
import { delayEvents, loaded } from '../../support/sim/play.ts';

describe.each(eachNth(3, [...systems.keys()]))('%s', (name) => {
  const text = readFileSync(`scenarios/play/${name}.yaml`, 'utf8');
  const { controls, challenges } = loaded(text).play;

  it('has three to five controls, each at a value of its own', () => {
    expect([3, 4, 5]).toContain(controls.length);
    expect(controls.filter(({ at }) => at === null)).toEqual([]);
    expect(challenges).toHaveLength(3);
  });

  it('accepts any two controls at their ends', () => {
    const ends = controls.map(({ positions }) => [positions[0].edits, positions[positions.length - 1].edits]);
    for (const [index, own] of ends.entries())
      for (const other of ends.slice(index + 1).flat()) for (const edits of own) loaded(text, [...edits, ...other]);
  });

  it.each(challenges)('$title is not solved at its start, and solved by its solution', ({ start, goal, solution }) => {
    const first = tried(text, [...start, goal]);
    expect(first.expectations.map(({ result }) => result)).toContain('failed');
    expect(first.hasPassed).toBe(false);
    const { expectations, hasPassed, shown } = tried(text, [...start, ...solution, goal]);
    expect(expectations.filter(({ result }) => result !== 'passed')).toEqual([]);
    expect(hasPassed).toBe(true);
    expect(shown.filter(({ value }) => value === null)).toEqual([]);
  });

  it.each(eachNth(3, challenges))(
    '$title is solved with later faults too',
    ({ start, goal, solution }) => {
      const fails = (ms: number) => !tried(delayEvents(text, ms), [...start, ...solution, goal]).hasPassed;
      expect((isFull ? [1_700, 3_300, 12_500] : [1_700]).filter(fails)).toEqual([]);
    },
    120_000,
  );
});

it('only the longest interval with few failed operations solves "Fewer health checks"', () => {
  const text = readFileSync('scenarios/play/news.yaml', 'utf8');
  const { controls, challenges } = loaded(text).play;
  const { goal } = challenges.find(({ title }) => title === 'Fewer health checks');
  const { positions } = controls.find(({ name }) => name === 'Health check interval');
  const passing = (expectation: string) =>
    positions.filter(({ edits }) => tried(text, [...edits, expectation]).hasPassed);
  expect(passing(goal)).toEqual(passing('expect={ failed operations: { at most: 5 } }').slice(-1));
});
