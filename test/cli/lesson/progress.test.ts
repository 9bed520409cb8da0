import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadProgress, saveProgress } from '../../../cli/lesson/progress.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../../support/cli/outside.ts';
import { writeCourse } from '../../support/cli/small-course.ts';

const folder = temporaryFolder();
const read = await writeCourse(folder);
const [first, second] = ['first', 'second'].map((name) => read(`lessons/${name}`));

const newHome = () => ({ INIT_CWD: folder, XDG_STATE_HOME: mkdtempSync(join(folder, 'home-')) });

describe('the work on lessons', () => {
  const [one, other] = [first, second].map((recording) => createLesson(recording, ''));
  const work = { ...NO_PROGRESS, answers: { 0: ['Enough'] } };
  const keep = (env: Record<string, string>, lesson = one, kept: typeof NO_PROGRESS = work) =>
    withShell((shell) => saveProgress(lesson, kept, shell), { env });

  test.each([
    [['XDG_STATE_HOME', 'LOCALAPPDATA', 'HOME'], 'XDG_STATE_HOME'],
    [['LOCALAPPDATA', 'HOME'], 'LOCALAPPDATA'],
    [['HOME'], 'HOME/.local/state'],
  ])('with %j is in %s', async (names, place) => {
    const home = newHome().XDG_STATE_HOME;
    const env = Object.fromEntries(names.map((name) => [name, join(home, name)]));
    for (const lesson of [one, other]) await keep(env, lesson);
    expect(readFileSync(join(home, place, 'peerscope/lessons.json'), 'utf8')).toBe(
      `${JSON.stringify({ format: 1, [one.id]: work, [other.id]: work })}\n`,
    );
  });

  test('is not written without a home, or without a change', async () => {
    const env = newHome();
    await keep(env, one, NO_PROGRESS);
    expect((await keep({})).err).toBe('');
    expect(existsSync(join(env.XDG_STATE_HOME, 'peerscope'))).toBe(false);
  });

  test.each(['"a text"', 'null', '{'])('replaces a file with %s', async (text) => {
    const env = newHome();
    writeFiles(env.XDG_STATE_HOME, { 'peerscope/lessons.json': text });
    expect(loadProgress(one, env)).toEqual(NO_PROGRESS);
    await keep(env);
    const kept = readFileSync(join(env.XDG_STATE_HOME, 'peerscope/lessons.json'), 'utf8');
    expect(JSON.parse(kept)).toEqual({ format: 1, [one.id]: work });
  });

  test('that cannot be written is told', async () => {
    const env = newHome();
    writeFiles(env.XDG_STATE_HOME, { peerscope: '' });
    expect((await keep(env)).err).toBe(
      `${env.XDG_STATE_HOME}/peerscope/lessons.json: your answers are not kept: a file with this name exists now\n`,
    );
  });
});
