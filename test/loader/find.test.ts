import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { famousScenarios } from '../../loader/famous.ts';
import { resolveLesson, resolveScenario, similarNames } from '../../loader/find.ts';
import { PROJECT } from '../../loader/process/installation.ts';
import { readScenario } from '../../loader/read.ts';
import { systems } from '../../protocols/registry.ts';
import { type Setting, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../support/cli/outside.ts';
import { root } from '../support/repository.ts';

const folder = realpathSync(temporaryFolder());
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
writeFiles(folder, {
  'package.json': '{}',
});

describe('a name', () => {
  test.each([
    ['chord-ring.yml', 'scenarios/chord-ring.yaml'],
    ['hunt/gossip', 'scenarios/hunt/gossip.yaml'],
    ['gossip', 'scenarios/originals/gossip.yaml'],
    ['paid-twice/hunt', 'docs/examples/famous/paid-twice/hunt.yaml'],
    ['originals', 'originals'],
    ['table-2', 'table-2'],
  ])('%s means %s', (name, file) => {
    expect(resolveScenario(name, envIn(PROJECT))).toBe(file);
  });

  test('of the gallery belongs to a scenario', () => {
    const files = [...famousScenarios().values()];
    expect(files.length > 0).toBe(true);
    expect(files.filter((file) => !file.endsWith('.yaml'))).toEqual([]);
  });

  test('that is near a single scenario gets that as a hint', () => {
    expect(similarNames('news-double-publis')).toEqual(['news-double-publish']);
    expect(messageOf(() => readScenario('news-double-publis', env, []))).toBe(
      'news-double-publis: there is no such file\n  hint: did you mean news-double-publish?',
    );
  });
});

const setting: Setting = { systems, env: { INIT_CWD: root } };

/** The beginning of a run, without the dashboard. */
const start = ['--until', '1s', '--no-tui'];

describe('a name in place of a file', () => {
  test.each([
    ['chord-ring', 'scenarios/chord-ring.yaml: chord,'],
    ['chord-ring.yaml', 'scenarios/chord-ring.yaml: chord,'],
    ['chord', 'scenarios/originals/chord.yaml: chord,'],
    ['hunt/superpeer', 'scenarios/hunt/superpeer.yaml: superpeer,'],
    ['chord-table-2', 'scenarios/papers/chord-table-2.yaml: chord,'],
  ])('%s', async (name, expected) => {
    expect((await sim([name, ...start], setting)).out).toContain(expected);
  });

  test('of several scenarios is refused, with the names that tell them apart', async () => {
    const { code, err } = await sim(['chord-correct', ...start], setting);
    expect(code).toBe(2);
    expect(err).toBe('chord-correct: several scenarios have this name\n  check/chord-correct\n  hunt/chord-correct\n');
  });

  test('of none gets the most similar ones', async () => {
    const { err } = await sim(['chord-chrn'], setting);
    expect(err).toMatch(/^chord-chrn: there is no such file\n {2}hint: did you mean chord-churn, /);
  });
});

test.each([
  ['scenarios/chord-churn.yaml', PROJECT],
  ['./scenarios/demo/chord.yaml', PROJECT],
  ['scenarios/lectures/chord-crash.recording', PROJECT],
  ['scenarios/chord-ring.yaml', resolve(folder, 'own')],
  ['scenarios/gossip.yaml', resolve(folder, 'own')],
])('outside a clone, %s is the shipped file if only that exists', (name, owner) => {
  writeFiles(folder, { 'own/scenarios/chord-ring.yaml': '' });
  const own = envIn(resolve(folder, 'own'));
  expect(resolve(own.INIT_CWD, resolveLesson(resolveScenario(name, own), own))).toBe(resolve(owner, name));
});
