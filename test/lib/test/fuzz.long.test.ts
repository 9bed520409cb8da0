/** Tests with `fuzz` that would never end, or whose failure would be too long to read. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { hosted } from '../../../lib/hosted.ts';
import { modify } from '../../../lib/index.ts';
import { defineSystem } from '../../../lib/protocol.ts';
import { chord, supernode } from '../../../lib/systems.ts';
import { fuzz } from '../../../lib/test.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();

/** The message of the failure; null if the test passes. */
function runFuzz(system, options) {
  const context = { task: { file: { filepath: join(folder, 'a.test.ts') } } };
  const ended = new Promise((end) =>
    fuzz('a', system, { ...options, test: (_name, _options, body) => end(body(context)) }),
  );
  return ended.then(
    () => null,
    ({ message }) => message,
  );
}

test('an endless handler makes the test undecided, with its seed', async () => {
  const stabilize = () => {
    for (;;);
  };
  const system = modify(chord, { name: 'loop', rules: { stabilize } });
  expect(await runFuzz(system, { nodes: 3, always: () => null, seconds: 2 })).toMatch(/undecided.*seed 1/);
});

test('an endless loop in hosted code fails its own test, and not the next one', async () => {
  writeFiles(folder, {
    'loop.mjs': 'export default () => void setTimeout(() => { for (;;); }, 100);',
    'idle.mjs': 'export default () => void setTimeout(() => {}, 100);',
  });
  const host = (name) => defineSystem({ name, roles: { n: hosted(pathToFileURL(join(folder, `${name}.mjs`))) } });
  const options = { nodes: 1, duration: '1s', always: ['no uncaught error'], runs: 1 };
  expect(await runFuzz(host('loop'), { ...options, seconds: 2 })).toMatch(/undecided|never waits/);
  expect(await runFuzz(host('idle'), options)).toBe(null);
});

test('a counterexample with a periodic exchange has at most 80 lines, and names the faulty handler', async () => {
  const system = modify(supernode, { name: 'lazy', builtInTimers: { supernode: { evaluate: (state) => state } } });
  const message = await runFuzz(system, {
    ...{ variant: 'hardened', nodes: [4, 8], faults: ['restart', 'leave', 'pause'], runs: 3 },
    ...{ operations: { find: '1/s' }, eventually: ['indexes accurate'] },
  });
  expect(message).toContain('code: evaluate');
  expect(message.split('\n').length).toBeLessThanOrEqual(80);
});
