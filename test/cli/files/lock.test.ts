import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { withLock } from '../../../cli/files/lock.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { isLong } from '../../support/long.ts';

const folder = temporaryFolder();

test('the second writer waits for the first, also if that one fails', async () => {
  const steps: string[] = [];
  const write = async () => {
    steps.push('begin');
    await setImmediate();
    steps.push('end');
    throw new Error('the disk is full');
  };
  await Promise.allSettled([withLock(folder, write), withLock(folder, write)]);
  expect(steps).toEqual(['begin', 'end', 'begin', 'end']);
  expect(readdirSync(folder)).toEqual([]);
});

test.each([
  ['a process that has ended', `${spawnSync(process.execPath, ['--version']).pid} ${hostname()}`, new Date()],
  ['an earlier process with the same id', `${process.pid} ${hostname()}`, new Date()],
  ['another host, from long ago', `${process.pid} elsewhere`, new Date(0)],
])('the lock of %s blocks nothing', async (_, holder, time) => {
  const file = join(folder, await withLock(folder, () => readdirSync(folder)[0]));
  writeFileSync(file, holder);
  utimesSync(file, time, time);
  expect(await withLock(folder, () => 'written')).toBe('written');
});

test("the lock of another user's process holds", async () => {
  const file = join(folder, await withLock(folder, () => readdirSync(folder)[0]));
  writeFileSync(file, `1 ${hostname()}`);
  // Root may signal every process, so the test cannot rely on a real refusal.
  vi.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' });
  });
  const written = withLock(folder, () => 'written');
  expect(await Promise.race([written, setImmediate('waits')])).toBe('waits');
  rmSync(file);
  expect(await written).toBe('written');
});

test.runIf(isLong)(
  'a long wait names the file of the lock',
  async () => {
    const file = join(folder, await withLock(folder, () => readdirSync(folder)[0]));
    writeFileSync(file, '77 elsewhere');
    const onWait = vi.fn(() => rmSync(file));
    await withLock(folder, () => {}, onWait);
    expect(onWait).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(file));
  },
  30_000,
);
