/** Threads that die, throw, or are ended. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Pool } from '../../../cli/cores/pool.ts';

const worker = join(import.meta.dirname, 'echo-worker.mjs');
const poolOf = (workers: number) =>
  new Pool<string, string>({ workers, worker, data: null, fatal: (task, message) => `${task}: ${message}` });

test('a task that ends three threads has a result of its own, and the others are done', async () => {
  const pool = poolOf(1);
  const results: string[] = [];
  await pool.run(['a', 'dies', 'b'], (result) => void results.push(result));
  expect(results.sort()).toEqual([
    expect.stringMatching(/^dies: its worker thread crashed: .*exit/),
    'done: a',
    'done: b',
  ]);
  expect(pool.crashes).toBe(3);
  await expect(pool.runOne('throws')).rejects.toThrow('as asked');
  const ended = pool.runOne('endless');
  await pool.close();
  expect(await ended).toBeNull();
});

test('a result that is on its way when the pool closes is dropped', async () => {
  const answered = new Int32Array(new SharedArrayBuffer(4));
  const pool = new Pool<string, string>({ workers: 1, worker, data: answered, fatal: (task) => task });
  await pool.runOne('a');
  const late = pool.runOne('signals');
  // While this thread is blocked, the result waits in its queue.
  Atomics.wait(answered, 0, 0);
  Atomics.wait(answered, 0, 1, 100);
  await pool.close();
  expect(await late).toBeNull();
});

test('a worker sees no arguments of the pool', async () => {
  const pool = poolOf(1);
  const args = JSON.parse(await pool.runOne('arguments'));
  await pool.close();
  expect(args).toEqual([]);
});

test.each([1, 2])('the tasks fail if all %i threads end while they load', async (workers) => {
  const exiting = join(import.meta.dirname, 'exiting-worker.mjs');
  const pool = new Pool<string, string>({ workers, worker: exiting, data: null, fatal: (task) => task });
  await expect(pool.run(['a', 'b', 'c'], () => {})).rejects.toThrow('No worker thread is left');
  await expect(pool.runOne('d')).rejects.toMatchObject({ name: 'InputError' });
});
