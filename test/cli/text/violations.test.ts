import { expect, test } from 'vitest';
import { contractViolationLines, violationLines } from '../../../cli/text/violations.ts';
import { textOf } from './sections.ts';

const violation = (parts: object = {}) => ({
  ...{ property: 'ring', description: 'One ring.', source: null, isFailure: true, timeUs: 1e6, event: null },
  ...{ message: null, command: 'again', states: [], ...parts },
});

test('a violation shows four states with 400 characters, and only with details', () => {
  const states = [150, 151, 400, 401, 1].map((length) => ({ name: `n${length}`, state: 'x'.repeat(length) }));
  const shown = (details: boolean) =>
    textOf(violationLines, { violations: [violation({ states })] }, { details, definitions: details }).replace(
      /x+/g,
      ({ length }) => `${length} x`,
    );
  expect(shown(false)).toBe('');
  expect(shown(true)).toMatchInlineSnapshot(`
    "<bad>  ring: at 1s</>
    <dim>    One ring.</>
        n150: 150 x
        n151: 151 x
        n400: 400 x
        n401: 400 x…
        and 1 more: --json
        to reproduce it:
          again"
  `);
});

test('long texts of what broke keep their indentation', () => {
  const long = 'word '.repeat(9).trim();
  const breakdown = {
    rule: long,
    description: long,
    message: long,
    input: long,
    stack: ['a.ts:1'],
    timeUs: 1,
    event: 1200,
    command: 'again',
  };
  const violations = [violation({ property: long, message: `one\n${long}`, source: long, event: 3, isFailure: false })];
  const page = { width: 40, details: true, definitions: true };
  expect(
    [textOf(contractViolationLines, { breakdown }, page), textOf(violationLines, { violations }, page)].join('\n'),
  ).toMatchInlineSnapshot(`
    "<bad>  word word word word word word word</>
    <bad>  word word: at 1us, event 1,200</>
        word word word word word word word
        word word
          at a.ts:1
        on: word word word word word word
        word word word
    <dim>    contract: word word word word word</>
    <dim>    word word word word</>
        to reproduce it:
          again
    <good>  word word word word word word word</>
    <good>  word word: at 1s, after event 3, as</>
    <good>  the scenario expects</>
        one
        word word word word word word word
        word word
    <dim>    One ring. [word word word word word</>
    <dim>    word word word word]</>
        to reproduce it:
          again"
  `);
  expect(textOf(contractViolationLines, { breakdown: { ...breakdown, input: null } })).not.toContain('on:');
});
