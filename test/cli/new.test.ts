/** What `new` asks, and what it begins with. `test/e2e/package/` runs the projects that it writes. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { NewOptions } from '../../cli/commands/tools.ts';
import { templateFor } from '../../cli/new/purpose.ts';
import { systems } from '../../protocols/registry.ts';
import { inShell, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { answering } from './answering.ts';

const folder = temporaryFolder();

/** @param answers null for no terminal. */
async function chosen(options: NewOptions, answers: readonly string[] | null) {
  let example = '';
  const { out, err } = await inShell(async (shell) => {
    ({ example } = await templateFor(options, answers === null ? shell : answering(shell, answers)));
    return 0;
  });
  return { example, asks: out.includes('What is the project for?'), err };
}

test.each([
  [{}, null, 'ping', false],
  [{}, [''], 'ping', true],
  [{}, ['2'], 'course', true],
  [{}, ['Study'], 'study', true],
  [{ for: 'course' }, ['3'], 'course', false],
  [{ example: 'kademlia' }, ['3'], 'kademlia', false],
] as const)('the options %j and the answers %j give %s', async (options, answers, example, asks) => {
  expect(await chosen(options, answers)).toEqual({ example, asks, err: '' });
});

test('after a typing mistake it asks again', async () => {
  expect(await chosen({}, ['cuorse', 'course'])).toMatchObject({
    example: 'course',
    err: 'cuorse: expected 1, 2 or 3, or one of protocol, course, study\n',
  });
});

test('an example for a course is refused, and nothing is written', async () => {
  const project = join(folder, 'both');
  const { code, err } = await sim(['new', project, '--for', 'course', '--example', 'ping']);
  expect([code, err]).toEqual([2, '--example names a protocol, so it cannot be used with --for course\n']);
  expect(existsSync(project)).toBe(false);
});

test("the course's lesson is the run of its scenario", async () => {
  const setting = { systems, env: { INIT_CWD: join(process.cwd(), 'docs/examples/course') } };
  const { run } = JSON.parse((await sim(['lookup.yaml', '--json'], setting)).out);
  const { code, out } = await sim(['replay', 'lookup.recording'], setting);
  expect([code, out]).toEqual([0, expect.stringContaining(run.fingerprint)]);
});
