import { expect, test } from 'vitest';
import { parseDelays } from '../../../sim/files/delays.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';
import { outcomeOf, placeOf } from './outcome.ts';

const column = (name: string) => `src,dst,${name}\na,b,2`;
const titled = (title: string) => `${title}\n0,2\n2,0`;

test.each([
  [column('latency_us_mean'), 2],
  [column('latencyUsP99'), 2],
  [column('latency_p50_s_avg'), 2e6],
  [column('usec_latency'), 2],
  [titled('Latency (Seconds)'), 2e6],
  [titled('Latency(us)'), 2],
  [titled('# UNIT: US'), 2],
  [column('latency_ms_us_east'), 2e3],
  [column('latency_5s_mean'), 2e3],
  [column('latency_to_us_mean'), 2e3],
  [titled('# Timeout (Seconds): 5'), 2e3],
  [titled('# Probes were a few seconds apart'), 2e3],
  [titled('# Host(s) in the US, every 30 Seconds'), 2e3],
  ['Latency (US)\n0ms,2ms\n2ms,0ms', 2e3],
])('%j has a delay of %d us', (text, us) => {
  expect(parseDelays(text).delaysUs[1]).toBe(us);
});

test.each([
  [column('latency us to peer'), '1:9'],
  [column('latency_us_east'), '1:9'],
  [titled('Latency(s)'), '1:1'],
  [titled('Latency (US)'), '1:1'],
  [titled('Latency in Seconds'), '1:1'],
  [titled('# Latency matrix, microseconds'), '1:1'],
  [titled('# median microseconds'), '1:1'],
  [titled('# values: seconds'), '1:1'],
  [titled('# Between our regions - seconds'), '1:1'],
  [titled('# Delays in ms\n# Interval (Seconds)'), '2:1'],
])('the doubtful unit of %j is refused at %s, until `unit` decides', (text, place) => {
  expect(placeOf(() => parseDelays(text))).toBe(place);
  expect(outcomeOf(() => parseDelays(text).form)).toMatch(/`unit: u?s` or `unit: ms`$/);
  expect(parseDelays(text, { unit: 'us' }).delaysUs[1]).toBe(2);
});

test('`unit` overrides the unit in a name', () => {
  expect(parseDelays(column('latency_us_mean'), { unit: 'ms' }).delaysUs[1]).toBe(2e3);
});

test.each([
  ['peer,start (hrs),end\na,1,2', 7200],
  ['peer,start,duration (hrs)\na,1,2', 7201],
  ['Sessions (Minutes)\na,1,2', 120],
  ['Sessions (Days)\na,1634551200,1634551260', 60],
  ['# Collected over several days\na,1,2', 2],
])('the session of %j ends at %d s', (text, seconds) => {
  expect(parseSessions(text, 0).participants[0].changesUs[1] / 1e6).toBe(seconds);
});

test('a doubtful unit of sessions is refused', () => {
  expect(outcomeOf(() => parseSessions('Sessions in Minutes\na,1,2', 0).form)).toContain('`unit: min` or `unit: s`');
});
