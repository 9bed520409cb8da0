import { describe, expect, test } from 'vitest';
import { Problems } from '../../../../sim/scenario/errors/problem.ts';
import { parseFactor } from '../../../../sim/scenario/vary/factors.ts';

const factorFor = (written: unknown) => parseFactor('a', written, { kind: 'random' }, new Problems('a.yaml'));

describe('a factor', () => {
  test.each([
    [0.00000000001, ['1', '1.00000000001']],
    [0.000000000014, ['1', '1.00000000001']],
  ])('in steps of %d has twelve digits', (step, labels) => {
    const { levels } = factorFor({ from: 1, to: 1.000000000015, step: step.toFixed(12) }) ?? {};
    expect(levels?.map(({ label }) => label)).toEqual(labels);
  });

  test.each([
    [
      ['10%', '20%', '90%'],
      [0.1, 0.2, 0.9],
    ],
    [
      ['0', '500ms', '2s'],
      [0, 500_000, 2_000_000],
    ],
    [
      ['1', '2.5'],
      [1, 2.5],
    ],
    [
      ['none', '10%'],
      [null, null],
    ],
    [
      ['1s', '10%'],
      [null, null],
    ],
    [
      ['1s', '1000ms'],
      [null, null],
    ],
  ])('with the named levels %j has the numbers %j', (names, numbers) => {
    const factor = factorFor(Object.fromEntries(names.map((name) => [name, { nodes: 2 }])));
    expect(factor?.levels.map(({ number }) => number)).toEqual(numbers);
  });

  test('gives each level an equal part of the places', () => {
    const factor = factorFor(['x', 'y']);
    expect([0, 0.499, 0.5, 0.999].map((place) => factor?.levelAt(place).label)).toEqual(['x', 'x', 'y', 'y']);
  });

  test.each([
    [7, 7],
    ['2s', 2_000_000],
    ['30/m', 0.5],
    ['5%', 0.05],
    ['2kB', 2_000],
    ['many', null],
    [true, null],
    [['2s'], null],
  ])('has for %j the number %s', (value, number) => {
    expect(factorFor([value])?.levels[0].number).toBe(number);
  });

  test('knows where the study has each of its values', () => {
    const placesIn = (written: unknown) =>
      factorFor(written)?.levels.flatMap(({ edits }) => edits.map(({ path, at }) => `${path} ${at.join('/')}`));
    expect(placesIn([8, 9])).toEqual(['a vary/a/0', 'a vary/a/1']);
    expect(placesIn({ nodes: [8] })).toEqual(['nodes vary/a/nodes/0']);
    expect(placesIn({ nodes: { from: 1, to: 2, step: 2 } })).toEqual(['nodes vary/a/nodes']);
    expect(placesIn({ low: { nodes: 8, seed: 1 } })).toEqual(['nodes vary/a/low/nodes', 'seed vary/a/low/seed']);
  });
});
