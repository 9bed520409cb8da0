/** Each prompt: its words, what it starts with, and what it makes of right and wrong answers. */
import { expect, it } from 'vitest';
import type { Edit } from '../../../tui/model/action.ts';
import {
  applyEdit,
  initialText,
  insertText,
  promptFor,
  promptLabels,
  submitPrompt,
} from '../../../tui/model/prompt.ts';
import type { PromptPurpose } from '../../../tui/model/ui.ts';
import { inLine } from '../../support/lines-of.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const ANSWERS: Readonly<Record<PromptPurpose, readonly string[]>> = {
  seek: ['start', 'end', '#1,200', '+#3', '-#3', '5s', '+1s', '-1s', '-1h', '5m', '5m1s', 'stop 1', 'soon'],
  filter: ['node:5 ping', 'kind:odd', ''],
  select: ['24', '0', '13', '14', 'ana'],
  bookmark: ['', 'Here', 'Here | a note', ' Here | a note | and then? '],
  operate: ['lookup key=7', 'upload name="a b" size=1kB', 'lookup 7', 'lookup =7'],
  cut: ['24', '178', 'ana'],
  save: ['a.yaml', ' '],
  record: ['a.recording', ''],
};

it('has its labels, its proposal, and a result for each input', async () => {
  const run = openScenario('chord-come-and-go');
  run.press(...at('103.645s'));
  run.select('178');
  const [{ ui }, view] = [run.dashboard.getSnapshot(), run.view()];
  const lines = (Object.keys(ANSWERS) as PromptPurpose[]).flatMap((purpose) => [
    `${inLine(promptLabels(purpose, ui, view))} begins with "${initialText(purpose, ui, view)}"`,
    ...ANSWERS[purpose].map((text) => {
      const answer = submitPrompt(promptFor(purpose, text), ui, view);
      return `  "${text}": ${answer.ok ? inLine(purpose === 'filter' ? answer.ui.scroll : answer.commands) : answer.error}`;
    }),
    `  without a node: ${submitPrompt(promptFor(purpose, '24'), { ...ui, selected: null }, view).ok}`,
  ]);
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/prompts.txt');

  const [{ from, to, sequence }] = view.flights;
  const other = (selected: number, message: number | null) =>
    initialText('cut', { ...ui, selected, message, marked: [from, 9] }, view);
  expect([other(from, sequence), other(to, sequence), other(from, null)]).toEqual(
    [to, from, 9].map((each) => view.peers[each].name),
  );
});

it.each([
  ['left left', 'a|bc'],
  ['start left', '|abc'],
  ['start right', 'a|bc'],
  ['right', 'abc|'],
  ['start end', 'abc|'],
  ['left rub', 'a|c'],
  ['start rub', '|abc'],
  ['start delete', '|bc'],
  ['delete', 'abc|'],
  ['clear', '|'],
])('edits by %s', (edits, result) => {
  const prompt = edits
    .split(' ')
    .reduce((now, edit) => applyEdit(now, edit.replace('rub', 'rub out') as Edit), promptFor('seek', 'abc'));
  expect(insertText(prompt, '|').text).toBe(result);
});

it('an argument can have one letter as its name, and a list as its value', () => {
  const run = openScenario('chord-ring');
  run.press('n');
  expect(submitPrompt(promptFor('operate', 'ask a=[x, 2] b=3'), run.dashboard.ui, run.view())).toMatchObject({
    commands: [{ operation: 'ask', arguments: { a: ['x', 2], b: 3 } }],
  });
});
