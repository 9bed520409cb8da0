/** What only the system can refuse, and what no machine could take: each is told soon, at its place in the file, by every command. */

import { existsSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';

const folder = temporaryFolder();

function written(name: string, text: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

/** The first line of what is told, without the folder. */
async function told(args: readonly string[]): Promise<string> {
  const { code, err } = await sim([...args, ...(args[0] === 'replay' ? [] : ['--quiet'])], { systems });
  return `${code} ${err.split('\n')[0].replace(folder + sep, '')}`;
}

describe('errors from a system have a place in the scenario', () => {
  const SUPERNODE = 'system: supernode\nduration: 20s\n';
  const CHORD = 'system: chord\nduration: 20s\n';

  test.each([
    [
      'what is no name of a file, for a newcomer',
      `${SUPERNODE}script:\n  - { at: 1s, list: {} }\n  - { at: 5s, join: { files: [ a/b.avi ] } }\n`,
      '5:32: script.1.join.files.0: "a/b.avi" is no file name; expected a name without /',
    ],
    [
      'a request without files to draw, in a workload',
      `${SUPERNODE}workload:\n  - request: { rate: 1/s }\n`,
      '4:5: workload.0.request: found no file to request, expected a `file`, `publishFile`, or participants that name their `files`',
    ],
    [
      'a process that is not there, by a fault after an event',
      `${CHORD}faults:\n  - { after-event: 30, join: { via: 0 } }\n`,
      '4:37: faults.0.join.via: join: there is no process "0"',
    ],
    [
      'more places than a ring has',
      `${CHORD}nodes: 300\nconfig: { idBits: 8 }\n`,
      '3:8: nodes: 300 nodes on a ring of 256 identifiers',
    ],
    [
      'a setting that another one forbids',
      `${CHORD}config:\n  successors: 2\n  replicas: 4\n`,
      '5:13: config.replicas: 4 needs successors: 3 or more, found 2',
    ],
    [
      'a setting that is named in the midst of a sentence',
      `${SUPERNODE}config:\n  healthTimeout: 9s\n`,
      '4:18: config.healthTimeout: 9s must be less than healthEvery (5s), because a check must end before the next one is sent',
    ],
  ])('%s', async (name, text, message) => {
    const file = written('refused.yaml', text);
    expect(await told([file]), name).toBe(`2 refused.yaml:${message}`);
  });

  test.each(isLong ? ['verify', 'diff', 'hunt', 'shrink', 'check'] : ['verify'])('also by %s', async (command) => {
    const script = 'script: [ { at: 1s, join: { files: [ a/b.avi ] } } ]\nexpect: [ { no wrong location: always } ]\n';
    const file = written('refused.yaml', SUPERNODE + script);
    const { code, err } = await sim([command, file, ...(command === 'diff' ? [file] : ['--quiet'])], { systems });
    expect(code).toBe(2);
    expect(err).toContain('refused.yaml:3:38: script.0.join.files.0: "a/b.avi" is no file name');
  });
});

test('a recording cannot exceed the limits for scenarios', async () => {
  const action = JSON.stringify({ kind: 'join', arguments: {}, count: 999_999_999 });
  const scenario = 'system: gossip\nduration: 1m\nnodes: 4\n';
  const moments = [{ inject: 'join 999999999', action, at: '1s' }];
  const text = `peerscope-recording: 1\nfile: a.yaml\nmoments: ${JSON.stringify(moments)}\nscenario: ${JSON.stringify(scenario)}\n`;
  const { code, err } = await sim(['replay', written('many.recording', text), '--rewrite'], { systems });
  expect(code).toBe(2);
  expect(err).toContain('moments.0.action: expected an action that a scenario could have');
});

test('a study is no scenario, and the message names its command', async () => {
  const study = written('rings.yaml', 'study: Rings?\nscenario: ring.yaml\nvary: { nodes: [8, 16] }\n');
  const { code, err } = await sim(['why', study], { systems });
  expect(code).toBe(2);
  expect(err).toMatch(/is a study, not a scenario\n {2}hint: .* study .*rings\.yaml/);
});

describe('a file that is too large is refused before it is read completely', () => {
  const large = written('large.yaml', Buffer.alloc(2_000_000, '# '));

  test.each([[[large], 'large.yaml: it is larger than 1 MiB']])('%j', async (args, message) => {
    expect(await told(args)).toBe(`2 ${message}, the limit for such a file`);
  });

  test('list continues with the next file', async () => {
    const { out } = await sim(['list', folder], { systems });
    expect(out.replace(/\s+/g, ' ')).toContain('large.yaml invalid: it is larger than 1 MiB');
  });

  test.runIf(isLong && existsSync('/dev/zero'))('a device', async () => {
    for (const args of [['/dev/zero'], ['replay', '/dev/zero']]) {
      expect(await told(args)).toMatch(/^2 \/dev\/zero: it is larger than \d+ MiB/);
    }
  });
});
