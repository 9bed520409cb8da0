import { describe, expect, it } from 'vitest';
import type { LogEntry } from '../../../session/playback/event-log.ts';
import { Player } from '../../../session/playback/player.ts';
import { filterText, isFiltering, lastMatching, NO_FILTER, parseFilter } from '../../../session/view/log-filter.ts';
import { Texts } from '../../../session/view/texts.ts';
import { loadText } from '../../support/load-text.ts';
import { entryWith, times } from '../fixtures.ts';
import { playerOf, QUIET } from '../open.ts';

const { plan } = loadText(QUIET);
const texts = new Texts(plan.system, playerOf(QUIET).simulation.world);

describe('a filter', () => {
  it('keeps a name with a space together', () => {
    const filter = { nodes: ['main server', 'b'], kinds: ['loss', 'fault'], words: ['x', 'y'] } as const;
    expect(filterText(filter)).toBe('node:"main server",b kind:loss,fault x y');
    expect(parseFilter(filterText(filter))).toEqual(filter);
  });

  it('filters if it has any part', () => {
    const filters = ['', 'node:a', 'kind:loss', 'a', 'node:a kind:loss', 'kind:loss a'].map(parseFilter);
    expect(filters.map((filter) => 'nodes' in filter && isFiltering(filter))).toEqual([
      false,
      true,
      true,
      true,
      true,
      true,
    ]);
  });

  it('looks at the first entry too', () => {
    const entries = times(3, (event) => entryWith({ event }));
    for (const filter of [NO_FILTER, { ...NO_FILTER, words: ['message'] }]) {
      const found = [0, 2, 3, 4].map((count) => lastMatching(filter, entries, texts, count).map(({ event }) => event));
      expect(found).toEqual([[], [1, 2], [0, 1, 2], [0, 1, 2]]);
    }
  });
});

const { plan: lossyPlan } = loadText(`system: greeters
duration: 10s
nodes: 4
network: { latency: 20ms, loss: 10% }
workload: [ { greet: { rate: 1/s } } ]
faults: [ { at: 3s, crash: greeter-1 } ]
`);
const player = new Player(lossyPlan);
player.forward(4_600_000);
const lossyTexts = new Texts(lossyPlan.system, player.simulation.world);
const { entries } = player.log;
const line = (entry: LogEntry) =>
  `${entry.event} ${lossyTexts.name(entry.process)} ${entry.kind} ${lossyTexts.entry(entry)}`;

describe('the filter of the log', () => {
  const FILTERS = [
    '',
    'node:greeter-1',
    'kind:loss,fault',
    'node:greeter-0,greeter-3 kind:out',
    'HELLO greeter-2',
    'node:nobody',
  ];

  it('chooses the last lines that pass', async () => {
    const lines = FILTERS.flatMap((text) => {
      const filter = parseFilter(text);
      if ('error' in filter) throw new Error(filter.error);
      const found = lastMatching(filter, entries, lossyTexts, 4).map((entry) => `  ${line(entry)}`);
      return [`"${filterText(filter)}"${isFiltering(filter) ? '' : ', all'}`, ...found];
    });
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/filtered.txt');
  });

  it('says which kinds there are', () => {
    expect(parseFilter('a kind:nothing')).toEqual({
      error:
        'there is no kind "nothing"; expected one of message, request, reply, failure, timer, operation, outcome, note, loss, fault, property, start, leave, network, schedule',
    });
    expect(parseFilter('node:,a, kind:t x  y')).toEqual({ nodes: ['a'], kinds: ['timer'], words: ['x', 'y'] });
  });
});
