import { describe, expect, test } from 'vitest';
import type { NewOptions } from '../../../cli/commands/tools.ts';
import { chooseTemplate } from '../../../cli/new/purpose.ts';
import { inShell } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';
import { answering } from '../answering.ts';

describe('new', () => {
  const asked = (...answers: readonly string[]) => withShell((shell) => chooseTemplate({}, answering(shell, answers)));

  test('lists the purposes with their numbers', async () => {
    expect((await asked('')).out).toBe(`What is the project for?
  1  protocol  a protocol, a scenario and a test
  2  course    a start page, a scenario and a lesson
  3  study     a scenario, and a study that varies it
  4  library   ordinary async code, and a test that finds its bug
  5  lab       two rules of Chord to write, and their tests
A number or a name, or Enter for a protocol: \n`);
  });

  test.each([
    [['1'], 'ping', 0],
    [['3'], 'study', 0],
    [['c'], 'course', 0],
    [['0', '6', 'st'], 'study', 2],
    [['5'], 'lab', 0],
  ])('takes the answers %j for %s, after %i mistakes', async (answers, example, mistakes) => {
    const { result, err } = await asked(...answers);
    expect(result.example).toEqual(example);
    expect(err.split('\n').length - 1).toEqual(mistakes);
  });
});

/** @param answers null for no terminal. */
async function chosen(options: NewOptions, answers: readonly string[] | null) {
  let example = '';
  const { out, err } = await inShell(async (shell) => {
    ({ example } = await chooseTemplate(options, answers === null ? shell : answering(shell, answers)));
    return 0;
  });
  return { example, asks: out.includes('What is the project for?'), err };
}

test.each([
  [{}, null, 'ping', false],
  [{}, [''], 'ping', true],
  [{}, ['2'], 'course', true],
  [{ for: 'library' }, null, 'library', false],
  [{}, ['Study'], 'study', true],
  [{ for: 'course' }, ['3'], 'course', false],
  [{ example: 'kademlia' }, ['3'], 'kademlia', false],
] as const)('the options %j and the answers %j give %s', async (options, answers, example, asks) => {
  expect(await chosen(options, answers)).toEqual({ example, asks, err: '' });
});

test('after a typing mistake it asks again', async () => {
  expect(await chosen({}, ['cuorse', 'course'])).toMatchObject({
    example: 'course',
    err: 'cuorse: expected 1 to 5, or one of protocol, course, study, library, lab\n',
  });
});
