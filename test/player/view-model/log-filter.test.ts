import { describe, expect, it } from 'vitest';
import {
  filterText,
  isFiltering,
  lastMatching,
  NO_FILTER,
  parseFilter,
} from '../../../player/view-model/log-filter.ts';
import { Texts } from '../../../player/wording/texts.ts';
import { entryWith, times } from '../fixtures.ts';
import { GREETINGS, playerOf } from '../open.ts';

const { simulation, log } = playerOf(GREETINGS, 4.5e6);
const texts = new Texts(simulation.plan.system, simulation.world);

describe('a filter', () => {
  it('keeps a name with a space together', () => {
    const filter = { nodes: ['main server', 'b'], kinds: ['loss', 'fault'], words: ['x', 'y'] } as const;
    expect(filterText(filter)).toBe('node:"main server",b kind:loss,fault x y');
    expect(parseFilter(filterText(filter))).toEqual(filter);
  });

  it.each([
    ['', NO_FILTER],
    ['node:n1,n2 kind:loss time out', { nodes: ['n1', 'n2'], kinds: ['loss'], words: ['time', 'out'] }],
    ['node:,a, kind:t', { nodes: ['a'], kinds: ['timer'], words: [] }],
    ['node:"Ana María"', { nodes: ['Ana María'], kinds: [], words: [] }],
    ['kind:op', { nodes: [], kinds: ['operation'], words: [] }],
    ['x  y', { nodes: [], kinds: [], words: ['x', 'y'] }],
  ] as const)('is read from %j', (text, filter) => {
    expect(parseFilter(text)).toEqual(filter);
    expect(isFiltering(filter)).toBe(text !== '');
  });

  it('with an unknown kind is refused with the list of kinds', () => {
    expect(parseFilter('a kind:nothing')).toEqual({ error: expect.stringMatching(/"nothing".*message, request/) });
  });

  it.each([
    ['node:greeter-1 kind:request', [7, 12]],
    ['kind:outcome,fault', [8, 13, 14, 17]],
    ['node:greeter-1,greeter-2 kind:operation', [9]],
    ['WELCOME', [8, 13]],
    ['node:nobody', []],
  ])('%j lets the entries of the events %j pass', (text, events) => {
    const filter = parseFilter(text);
    if ('error' in filter) throw new Error(filter.error);
    expect(lastMatching(filter, log.entries, texts, 9).map(({ event }) => event)).toEqual(events);
  });

  it('looks at the first entry too', () => {
    const entries = times(3, (event) => entryWith({ event }));
    for (const filter of [NO_FILTER, { ...NO_FILTER, words: ['message'] }]) {
      const found = [0, 2, 3, 4].map((count) => lastMatching(filter, entries, texts, count).map(({ event }) => event));
      expect(found).toEqual([[], [1, 2], [0, 1, 2], [0, 1, 2]]);
    }
  });
});
