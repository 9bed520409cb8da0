import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isLostInTransit } from '../../../player/timeline/log-entry.ts';
import { Texts } from '../../../player/wording/texts.ts';
import { DROP_REASONS } from '../../../sim/engine/network/counters.ts';
import { loadText } from '../../support/load-text.ts';
import { entryWith } from '../fixtures.ts';
import { open, playerOf, QUIET } from '../open.ts';

const { plan } = loadText(QUIET);
const texts = new Texts(plan.system, playerOf(QUIET).simulation.world);

test('each way to lose a message has its own words in the log', () => {
  const said = DROP_REASONS.map((detail) => texts.entry(entryWith({ kind: 'loss', subject: null, detail })));
  expect(new Set(said).size).toBe(DROP_REASONS.length);
  // An unknown reason is shown as it is.
  expect(DROP_REASONS.filter((reason, index) => said[index] === `, ${reason}`)).toEqual([]);
});

test('texts have a name for any address, and words for any loss', () => {
  expect([-1, 0, 2, 3].map((address) => texts.name(address))).toEqual(['', 'greeter-0', 'greeter-2', 'process 3']);
  expect(texts.message(null)).toBe('');
  expect(texts.timer(undefined)).toBe('');
  const losses = ['lost', 'cut', 'removed', 'dead', 'eaten'].map((detail) =>
    entryWith({ kind: 'loss', subject: { kind: 'beat' }, detail }),
  );
  expect(losses.map((entry) => [texts.entry(entry), isLostInTransit(entry)])).toEqual([
    ['beat, lost in transit', true],
    ['beat, dropped by a partition', true],
    ['beat, dropped manually', true],
    ['beat, the receiver is down', false],
    ['beat, eaten', false],
  ]);
});

test('a line of the log does not depend on when it was first drawn', () => {
  const read = (...times) => {
    const { goTo } = open(readFileSync('scenarios/chord-stale-replica.yaml', 'utf8'));
    return times.map((seconds) => {
      const { entries, texts } = goTo(seconds).view;
      return entries.map((entry) => texts.entry(entry)).filter((text) => text.includes('notes.pdf'));
    });
  };
  const [fresh] = read(10);
  expect(fresh.join()).toContain('v1');
  expect(read(2, 10)[1]).toEqual(fresh);
});
