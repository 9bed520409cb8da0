/** Earlier releases record new runs with faults, and today's code replays them. */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadRevision, type Revision } from '../../cli/diff/revision.ts';
import { systems } from '../../protocols/registry.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { CASE_FACTOR } from '../support/protocols/model-based.ts';
import { COMMITS } from '../support/releases.ts';
import { root } from '../support/repository.ts';
import { randomScenarios } from './random-scenarios.ts';
import { renamePrivateFields } from './rename-private.ts';
import { FIVE_SYSTEMS, RELEASES } from './support.ts';

const folder = temporaryFolder();
const execute = promisify(execFile);
const [scenarioFile, recordingFile] = ['run.yaml', 'run.recording'].map((name) => join(folder, name));

/** Bundles the command of a commit with today's packages, and installs nothing. @returns its path. */
async function buildRelease(commit: string): Promise<string> {
  const cwd = join(folder, commit);
  mkdirSync(join(cwd, 'dist/bundle'), { recursive: true });
  await execute('git', ['archive', '--output', `${cwd}.tar`, commit, '.', ':!test'], { cwd: root });
  await execute('tar', ['xf', `${cwd}.tar`], { cwd });
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  const script = `import('./scripts/bundle/build.mjs').then(({ bundle }) => bundle(process.cwd(), path.resolve('dist/bundle')))`;
  await execute(process.execPath, ['--eval', script], { cwd });
  return join(cwd, 'dist/bundle/main.js');
}

/** A run may fail its expectations, with exit code 1. */
async function record(program: string, command: readonly string[], scenario: string): Promise<void> {
  writeFileSync(scenarioFile, scenario);
  const args = [program, ...command, scenarioFile, '--record', recordingFile, '--force'];
  await execute(process.execPath, args, { cwd: folder }).catch((error) => {
    if (error.code !== 1 || !error.stdout.includes('ingerprint')) throw error;
  });
}

async function expectReplay(system): Promise<void> {
  const { code, err } = await sim(['replay', recordingFile, '--json'], { systems: new Map([[system.name, system]]) });
  expect(code, `${err}\n${readFileSync(recordingFile, 'utf8')}`).toBe(0);
}

/** What to add to the scenario of a live fixture. The rates make requests to one peer overlap. */
const LIVE = {
  chord: {
    victims: ['b'],
    operations: ['upload', 'download', 'lookup'],
    variant: 'paper',
    participants: { a: { files: ['a.txt'] }, b: { files: ['b.txt'] }, c: null },
    config: { idBits: 8, replicas: 2, stabilize: '500ms', repair: '1s' },
  },
  gossip: { victims: ['a'], operations: ['addFile', 'whoHas'] },
  news: { victims: ['database'], operations: ['publish', 'read'] },
  supernode: { victims: ['s1', 'a'], operations: ['addResource', 'find'] },
  superpeer: { victims: ['s1', 'a'], operations: ['upload', 'search', 'download'] },
};

function writeLiveScenario(name: string): string {
  const { victims, operations, ...rest } = LIVE[name];
  return JSON.stringify({
    ...parse(readFileSync(join(RELEASES, `0.6.0/live/${name}.yaml`), 'utf8')),
    ...{ variant: 'hardened', duration: '10s', script: [], seed: fc.sample(fc.nat(), 1)[0], ...rest },
    workload: operations.map((operation) => ({ [operation]: { rate: '4/s' } })),
    faults: { at: '2s', crash: { nodes: victims, restart: 'after 1s' } },
  });
}

describe.each([...Object.entries(COMMITS), ['today', null]])('the code of %s', (version, commit) => {
  let program = join(root, 'scripts/sim.mjs');
  let earlier: Revision;
  beforeAll(async () => {
    if (commit !== null) [program, earlier] = [await buildRelease(commit), await loadRevision(commit)];
  });

  test.runIf(commit !== null).each(FIVE_SYSTEMS)('records random scenarios of %s', async (name) => {
    const property = fc.asyncProperty(randomScenarios(name, earlier, [version]), async (text) => {
      // The recording itself must tell today's code which corrections to leave out.
      await record(program, ['run'], JSON.stringify({ ...JSON.parse(text), version: undefined }));
      await expectReplay(systems.get(name));
    });
    await fc.assert(property, { numRuns: Math.ceil(4 * CASE_FACTOR) });
  });

  test.each(FIVE_SYSTEMS)('logs a live network of %s, which survives a renaming', async (name) => {
    await record(program, ['live', '--no-multicast'], writeLiveScenario(name));
    const { live } = readRecording(readFileSync(recordingFile), 'log');
    expect(live.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['stop', 'start']));
    await expectReplay(systems.get(name));
    // The hashes of 0.6.0 cover saved data.
    await expectReplay(renamePrivateFields(systems.get(name), { savedData: version !== '0.6.0' }));
  });
});
