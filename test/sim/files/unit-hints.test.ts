import { expect, test } from 'vitest';
import { parseDelays } from '../../../sim/files/delays.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';

const column = (name: string) => `src,dst,${name}\na,b,2`;
const titled = (title: string) => `${title}\n0,2\n2,0`;
const countWarnings = ({ warnings }) => warnings.filter((text) => text.includes('`unit: ')).length;

test.each([
  [column('latency_us_mean'), 2, 0],
  [column('latencyUsP99'), 2, 0],
  [column('latency_p50_s_avg'), 2e6, 0],
  [column('usec_latency'), 2, 0],
  [titled('Latency (Seconds)'), 2e6, 0],
  [titled('Latency(us)'), 2, 0],
  [titled('# UNIT: US'), 2, 0],
  [column('latency_us_east'), 2e3, 1],
  [titled('Latency(s)'), 2e3, 1],
  [titled('Latency (US)'), 2e3, 1],
  [titled('Latency in Seconds'), 2e3, 1],
  [titled('# Timeout (Seconds): 5'), 2e3, 1],
  [titled('# Delays in ms\n# Interval (Seconds)'), 2e3, 1],
  [column('latency_ms_us_east'), 2e3, 0],
  [column('latency_5s_mean'), 2e3, 0],
  [column('latency_to_us_mean'), 2e3, 0],
  [titled('# Host(s) in the US, every 30 Seconds'), 2e3, 0],
  ['Latency (US)\n0ms,2ms\n2ms,0ms', 2e3, 0],
])('%j has a delay of %d us, and %d warnings', (text, us, warnings) => {
  const read = parseDelays(text);
  expect([read.delaysUs[1], countWarnings(read)]).toEqual([us, warnings]);
});

test('`unit` overrides the unit in a name, without a warning', () => {
  const read = parseDelays(column('latency_us_mean'), { unit: 'ms' });
  expect([read.delaysUs[1], countWarnings(read)]).toEqual([2e3, 0]);
});

test.each([
  ['peer,start (hrs),end\na,1,2', 7200, 0],
  ['peer,start,duration (hrs)\na,1,2', 7201, 0],
  ['Sessions (Minutes)\na,1,2', 120, 0],
  ['Sessions (Days)\na,1634551200,1634551260', 60, 0],
  ['Sessions in Minutes\na,1,2', 2, 1],
])('the session of %j ends at %d s, with %d warnings', (text, seconds, warnings) => {
  const read = parseSessions(text, 0);
  expect([read.participants[0].changesUs[1] / 1e6, countWarnings(read)]).toEqual([seconds, warnings]);
});
