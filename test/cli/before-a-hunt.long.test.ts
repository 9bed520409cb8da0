/** What a hunt tries before its first thread begins, and other work of commands that takes a moment. */
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createJournal } from '../../cli/hunt/journal.ts';
import { loadSource } from '../../cli/load/load.ts';
import { findSetupError } from '../../cli/load/raw-scenario.ts';
import { bytesInUse } from '../../cli/load/run-size.ts';
import { built } from '../../cli/page/bundle.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';
import { greeters } from '../support/systems/greeters.ts';
import { oddGreeters } from './odd-greeters.ts';

const env = { INIT_CWD: temporaryFolder(), PEERSCOPE_COMMAND: 'ps' };
const FEW = 'system: greeters\nnodes: 1\nduration: 2s\n';
const BEATS = Array.from({ length: 200 }, (_, index) => `${1_001 + index}ms`);
writeFiles(env.INIT_CWD, { 'few.yaml': FEW, 'varied.yaml': `${FEW}hunt: { vary: { config.beat: [${BEATS}] } }\n` });

test('a hunt tries eight variations of its scenario, always the same ones, before it opens a journal', async () => {
  const beatsMs = new Set<number>();
  const configure: typeof greeters.configure = (said, ...rest) => {
    beatsMs.add(said.beat / 1_000);
    return greeters.configure(said, ...rest);
  };
  const systems = oddGreeters(() => undefined, { configure });
  const { err } = await sim(['hunt', 'varied.yaml', '--resume', '--out', 'none'], { env, systems });
  expect(err).toMatch(/^none: there is no journal to resume/);
  expect([...beatsMs].filter((ms) => ms !== 1_000).join(' ')).toMatchInlineSnapshot(
    `"1157 1073 1178 1128 1184 1165 1027 1008"`,
  );
});

test('a resumed hunt repeats the first seed that has a fingerprint', async () => {
  const { journal } = createJournal('out', { command: 'hunt', scenario: FEW, overrides: [], events: 2_000_000 }, env);
  for (const [seed, fingerprint] of ['', 'another', 'a third'].entries())
    journal.append({ seed, fingerprint, failures: [], events: 1, cutShort: false });
  expect((await sim(['hunt', 'few.yaml', '--resume', '--out', 'out', '--seeds', '1'], { env })).err).toBe(
    'out/journal.ndjson: cannot be resumed: seed 1 now gives another run, so the program has changed\n',
  );
});

test('a system has 300,000 events to refuse its scenario', async () => {
  let beats = 0;
  const systems = oddGreeters(() => void beats++);
  const { result } = await withShell((shell) => loadSource('few.yaml', { set: ['duration=100h'] }, shell), {
    env,
    systems,
  });
  // A single greeter makes two events with each beat.
  expect([findSetupError(result), beats]).toEqual([null, 150_000]);
});

test('the memory in use is measured without garbage', async () => {
  const garbage = new WeakRef({});
  await setImmediate();
  expect(bytesInUse()).toBeGreaterThan(0);
  expect(garbage.deref()).toBeUndefined();
});

test("a page has only the English ones of zod's messages", async () => {
  const { inputs } = await built('./node_modules/zod/v4/locales/index.js');
  expect(inputs.flatMap((file) => /locales\/(.*)/.exec(file)?.[1] ?? []).sort()).toEqual(['en.js', 'index.js']);
});
