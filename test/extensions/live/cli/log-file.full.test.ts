/** The recording of a live network survives its command. `PEERSCOPE_CASES=10` also measures how much a kill loses. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { eventually } from '../../../support/eventually.ts';
import { CASE_FACTOR } from '../../../support/long.ts';
import { sim } from '../../support/shell.ts';
import { isRunning, listChildren, startNetwork } from './running-network.ts';

const folder = temporaryFolder();
const listRecordings = () => readdirSync(folder).filter((name) => name.startsWith('r.recording'));
/** It has its name only after an orderly end. */
const findFile = () => join(folder, listRecordings()[0]);
const COMMAND = './peerscope live s.yaml --keep --no-multicast --record r.recording';
const SIGNALS = ['SIGHUP', 'SIGTERM', 'SIGKILL'] as const;
const IS_MEASUREMENT = CASE_FACTOR > 1;
const KILLS = Array.from({ length: Math.ceil(3 * CASE_FACTOR) }, (_, i) => SIGNALS[i % 3]);

writeFiles(folder, { 's.yaml': '{ system: chord, duration: 2s, participants: { a: {}, b: {} } }' });

beforeEach(() => {
  for (const name of listRecordings()) rmSync(join(folder, name));
});

/** The files whose upload has reached its process in the recording. */
function listRecordedUploads(): readonly string[] {
  const { live } = readRecording(readFileSync(findFile()), 'r.recording');
  return live.flatMap(({ input }) => (input?.kind === 'operation' ? input.operation.file.name : []));
}

async function replay() {
  const { code, out } = await sim(['replay', findFile()], { systems });
  return { code, isIncomplete: out.includes('The recording is incomplete'), isSame: out.includes('The same run') };
}

/** Uploads files until the network has ended. @returns when each upload was answered. */
async function keepUploading(network): Promise<ReadonlyMap<string, number>> {
  const answered = new Map<string, number>();
  for (let number = 0; ; number++) {
    const response = await network.ask('a', `/uploadFile/${number}.txt`).catch(() => null);
    if (response === null) return answered;
    if (response.status === 200) answered.set(`${number}.txt`, performance.now());
    await sleep(20);
  }
}

test.each(KILLS)(
  'after %s the recording replays with the operations so far, and no process is left',
  async (signal) => {
    const network = await startNetwork(folder, COMMAND);
    const uploads = keepUploading(network);
    // The suite does not depend on the speed of the host, so only the measurement checks the two seconds.
    if (IS_MEASUREMENT) await sleep(6_000 * Math.random());
    else await eventually('uploads are recorded', () => listRecordedUploads().length > 3);
    const [before, children, killedMs] = [listRecordedUploads(), listChildren(network.pid), performance.now()];
    await network.end(signal);
    const answered = [...(await uploads)];
    await eventually('all processes have ended', () => !children.some(isRunning));

    const isOrderly = signal === 'SIGTERM';
    expect(findFile().endsWith('.part')).toBe(!isOrderly);
    expect(await replay()).toEqual({ code: 0, isIncomplete: !isOrderly, isSame: isOrderly });
    const recorded = listRecordedUploads();
    const lostMs = answered.filter(([name]) => !recorded.includes(name)).map(([, ms]) => killedMs - ms);
    expect(recorded).toEqual(expect.arrayContaining(before));
    if (isOrderly) expect(lostMs).toEqual([]);
    if (!IS_MEASUREMENT) return;
    console.log(`${signal}: ${answered.length} answered, lost the last ${Math.round(Math.max(0, ...lostMs))} ms`);
    expect(lostMs.filter((ms) => ms > 2_000)).toEqual([]);
  },
);

/** A limit of the file size fails a write as a full disk does. */
const limitFileSize = (pid: number, bytes: number | string) =>
  execFileSync('prlimit', [`-p${pid}`, `--fsize=${bytes}:`]);

test.runIf(process.platform === 'linux')('on a full disk it says so at once, replays, and catches up', async () => {
  const network = await startNetwork(folder, COMMAND);
  const countWarnings = () => network.printed().split('.part is incomplete: ').length - 1;
  const uploadToFullDisk = async (name: string) => {
    const before = countWarnings();
    limitFileSize(network.pid, readFileSync(findFile()).length + 20);
    await eventually('it warns', () => countWarnings() > before);
    await network.ask('a', `/uploadFile/${name}`);
  };
  await uploadToFullDisk('kept');
  limitFileSize(network.pid, 'unlimited');
  await eventually('it has room again', () => network.printed().includes('r.recording has caught up'));
  await eventually('the upload is recorded', () => listRecordedUploads().includes('kept'));
  await uploadToFullDisk('lost');
  expect((await network.end('SIGINT')).code).toBe(2);
  expect(await replay()).toEqual({ code: 0, isIncomplete: true, isSame: false });
  expect(listRecordedUploads()).toEqual(['kept']);
});
