/**
 * No command hides a failed assertion of the engine. A first call of a command lists the places from
 * which it advances a run. Then an assertion fails at each of these places in turn.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { EXIT } from '../../cli/shell/exit-code.ts';
import { systems } from '../../protocols/registry.ts';
import { assert } from '../../sim/base/assert.ts';
import { Engine } from '../../sim/engine/engine.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';

afterEach(() => vi.restoreAllMocks());

const { advance } = Engine.prototype;
const CLAIM = 'the test has not broken the queue';
const env = { INIT_CWD: temporaryFolder() };
writeFileSync(
  join(env.INIT_CWD, 'a.yaml'),
  `system: chord
duration: 4s
config: { idBits: 6, ids: [0, 16, 32] }
faults: [{ at: 1s, crash: 16 }, { at: 2s, pause: { nodes: 32, for: 10ms } }]
script: { at: 1001ms, lookup: { node: 0, key: 9 } }
expect: { lookups correct: 100% }
`,
);

/** The nearest callers outside the engine. */
function findCallers(): string {
  const frames = new Error().stack
    .split('\n')
    .filter((line) => !/sim\/(engine|simulation)|node_modules|\.test\.ts/.test(line));
  return frames.slice(1, 5).join('\n');
}

async function runCommand(args: readonly string[], failsAt: (callers: string) => boolean) {
  vi.spyOn(Engine.prototype, 'advance').mockImplementation(function (...limits) {
    if (failsAt(findCallers())) vi.spyOn(this.queue, 'first').mockImplementationOnce(() => assert(false, CLAIM));
    return advance.apply(this, limits);
  });
  return await sim(args, { env, systems, tickMs: 0 });
}

test.each([
  [['a.yaml', '--record', 'a.recording', '--force']],
  [['why', 'a.yaml']],
  [['shrink', 'a.yaml', '--force']],
  [['diff', 'a.yaml', '--seed', '2']],
  [['replay', join(import.meta.dirname, '../../scenarios/lectures/gossip-crash.recording')]],
])('%j ends as a bug in Peerscope', async (args) => {
  const places = new Set<string>();
  const { code, err } = await runCommand(args, (callers) => !places.add(callers));
  expect(code, err).toBeLessThan(EXIT.wrongInput);
  expect(places.size).toBeGreaterThan(0);
  for (const place of places) {
    let calls = 0;
    const outcome = await runCommand(args, (callers) => callers === place && ++calls === 1);
    expect(outcome, place).toMatchObject({ code: EXIT.internalError, err: expect.stringContaining(CLAIM) });
  }
});
