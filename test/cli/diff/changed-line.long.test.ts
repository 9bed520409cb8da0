/** `diff --against`, with a small repository whose last commit has a line that is not in this code. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { diffAgainst } from '../../../cli/diff/against.ts';
import { systems } from '../../../protocols/registry.ts';
import { inShell } from '../../support/cli/fake-shell.ts';
import { root, type SmallRepository, smallRepository } from '../../support/repository.ts';

const SCENARIO = join(root, 'scenarios/supernode-search.yaml');

let repository: SmallRepository;
beforeAll(() => {
  repository = smallRepository(['sim', 'protocols', 'package.json'], {});
  const file = join(repository.path, 'protocols/supernode/node-search.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('state.answered + 1', 'state.answered + 2'));
  for (const command of ['init --quiet', 'add .', 'commit --quiet --message=Planted'])
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...command.split(' ')], {
      cwd: repository.path,
    });
});
afterAll(() => repository.remove());

const against = (revision: string) =>
  inShell((shell) => diffAgainst(SCENARIO, revision, { color: false }, shell, repository.path), { systems });

test('names the first state that a changed line makes different, and the message that led to it', async () => {
  const { code, out } = await against('HEAD');
  expect(out).toMatchInlineSnapshot(`
    "  HEAD                                            | now

    The first state that differs: node-2, at 10.192s
      answered: 2                                     | answered: 1

    What led to it
      event 55: supernode-1 answers node-2: a2bf2fb1    event 55: supernode-1 answers node-2: a2bf2fb1
      http://host-3:8001/files/film.avi                 http://host-3:8001/files/film.avi

    The outcomes are the same.
    "
  `);
  expect(code).toBe(1);
});

test('says which commits it can take', async () => {
  await expect(against('yesterday')).rejects.toThrow(
    '--against: found "yesterday", expected a commit, such as HEAD~1 or main',
  );
});
