import { expect, test } from 'vitest';
import { formatJson, type JsonObject, parseJson } from '../../../extensions/maelstrom/json.ts';
import { SERVICES } from '../../../extensions/maelstrom/services/index.ts';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/index.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { seedOf } from '../../../sim/random/streams.ts';

/** Each request comes `stepUs` after the last one. */
function open(name: string, stepUs = SECOND, seed = 1) {
  const env = { config: {}, nowUs: 0, random: new Stream(seedOf(String(seed), 'test')) };
  let data = SERVICES[name].initial;
  return (body: JsonObject, src = 'n0', afterUs = stepUs) => {
    env.nowUs += afterUs;
    const [response, next] = SERVICES[name].respond(data, { src, dest: name, body }, env);
    data = next;
    return response;
  };
}

test.each(['lin-kv', 'seq-kv'])('%s is a plain store for one slow client', (name) => {
  const ask = open(name);
  const steps: [JsonObject, JsonObject][] = [
    [{ type: 'read' }, { type: 'error', code: 20 }],
    [
      { type: 'cas', from: 1, to: 2 },
      { type: 'error', code: 20 },
    ],
    [{ type: 'cas', from: 1, to: { a: 1, b: 2 }, create_if_not_exists: true }, { type: 'cas_ok' }],
    [
      { type: 'cas', from: 1, to: 3, create_if_not_exists: true },
      { type: 'error', code: 22, text: 'current value {"a":1,"b":2} is not 1' },
    ],
    [{ type: 'cas', from: { b: 2, a: 1 }, to: 4 }, { type: 'cas_ok' }],
    [{ type: 'read' }, { type: 'read_ok', value: 4 }],
    [
      { type: 'read', key: '1' },
      { type: 'error', code: 20 },
    ],
    [{ type: 'write', value: null }, { type: 'write_ok' }],
    [{ type: 'read' }, { type: 'read_ok', value: null }],
    [{ type: 'delete' }, { type: 'error', code: 10 }],
  ];
  for (const [request, response] of steps) expect(ask({ key: 1, ...request })).toMatchObject(response);
});

test('a store returns a 64-bit integer as it was written', () => {
  const ask = open('lin-kv');
  ask(parseJson('{"type":"write","key":"k","value":[9007199254740993]}') as JsonObject);
  expect(formatJson(ask({ type: 'read', key: 'k' }).value)).toBe('[9007199254740993]');
});

test('seq-kv may show another node the past, but never goes back, and a write ends that', () => {
  const firstReads = indices(20).map((seed) => {
    const ask = open('seq-kv', 0, seed);
    const read = () => Number(ask({ type: 'read', key: 'x' }, 'n1').value ?? 0);
    for (let value = 1; value <= 10; value++) ask({ type: 'write', key: 'x', value });
    const values = [read(), read(), read()];
    expect(values).toEqual(values.toSorted((a, b) => a - b));
    ask({ type: 'write', key: 'y', value: 1 }, 'n1');
    expect(read()).toBe(10);
    return values[0];
  });
  expect(Math.min(...firstReads)).toBeLessThan(10);
});

test('lww-kv creates a key only by a write', () => {
  const ask = open('lww-kv');
  const cas = { type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true };
  expect(ask(cas).code).toBe(20);
  ask({ type: 'write', key: 'x', value: 1 });
  expect([ask(cas).type, ask({ type: 'read', key: 'x' }).value]).toEqual(['cas_ok', 2]);
});

test('lww-kv may lose sight of a write at first, and then converges', () => {
  const ask = open('lww-kv', 0);
  for (const value of [1, 2, 3, 4, 5, 6]) ask({ type: 'write', key: 'x', value });
  const readAll = (afterUs: number) =>
    new Set(indices(30).map(() => ask({ type: 'read', key: 'x' }, 'n0', afterUs).value));
  expect(readAll(0).size).toBeGreaterThan(1);
  expect([...readAll(SECOND)]).toEqual([expect.any(Number)]);
});

test('lin-tso counts up', () => {
  const ask = open('lin-tso');
  expect(['n0', 'n1', 'n0'].map((src) => ask({ type: 'ts' }, src).ts)).toEqual([0, 1, 2]);
});
