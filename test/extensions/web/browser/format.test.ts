import { describe, expect, it } from 'vitest';
import { attachPunctuation, fileName, formatClock, formatSystem } from '../../../../extensions/web/browser/format.ts';

describe('a time', () => {
  it.each([
    [0, 1, '0:00.0'],
    [103.645, 3, '1:43.645'],
    [59.94, 1, '0:59.9'],
    [59.96, 1, '1:00.0'],
    [119.5, 0, '2:00'],
    [3599, 0, '59:59'],
    [3600, 0, '1:00:00'],
    [7384.5, 1, '2:03:04.5'],
  ])('of %d s with %i decimals is %s', (seconds, decimals, text) =>
    expect(formatClock(seconds * 1e6, decimals)).toBe(text),
  );
});

it('a saved file has the name of the scenario and the event', () => {
  expect(fileName({ about: { file: 'a\\b/ring.v2.yaml' }, events: 12 })).toBe('ring.v2-12');
});

it.each([
  ['chord', 'Chord'],
  ['supernó', 'Supernó'],
  ['dns-plans', 'dns-plans'],
  ['myStore', 'MyStore'],
])('the system %s is named %s', (name, text) => expect(formatSystem(name)).toBe(text));

it('punctuation joins the coloured part before it, and no other part', () => {
  expect(attachPunctuation(['Then ', ['n2 crashed', 'wrong'], '. Now', ', ', ['n3', 'right'], ' leads.'])).toEqual([
    'Then ',
    ['n2 crashed.', 'wrong'],
    ' Now',
    ', ',
    ['n3', 'right'],
    ' leads.',
  ]);
});
