import { describe, it } from 'vitest';
import { executablePath } from '../../../../../../scripts/browser.ts';
import { Harness } from '../../harness.ts';
import { lessonStates } from '../../states.ts';

const page = lessonStates().first;

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');

  it('the choices of an author are added, marked and removed', async () => {
    const choice = (text: string, more = {}) => ({ text, isPeer: false, right: false, because: '', ...more });
    const fields = (choices: object[], errors: object[] = []) => ({ page, choices, errors, onChange: '$change' });
    await harness.look('none', 'lesson/author/choices ChoiceFields', fields([]));
    await harness.clickAll();
    const choices = [choice('a', { right: true, isPeer: true }), choice(` ${page.peers[0].name} `)];
    const mistakes = [
      { choice: 0, rule: 'process' },
      { choice: 1, rule: 'reason' },
      { choice: null, rule: 'one right' },
    ];
    await harness.look('two', 'lesson/author/choices ChoiceFields', fields(choices, mistakes));
    await harness.clickAll();
    await harness.page.getByLabel('Why it is wrong').fill('No.');
    await harness.page.getByRole('textbox', { name: 'Choice 1' }).fill('b');
    harness.note('typed', await harness.calls());
    for (const count of [1, 5, 6])
      await harness.look(
        `${count}`,
        'lesson/author/choices ChoiceFields',
        fields(Array(count).fill(choice('a'))),
        '.more, .hint, .tick [type=checkbox]',
      );
    for (const rule of ['title', 'question', 'text', 'count', 'different'])
      await harness.look(
        rule,
        'lesson/author/field Field',
        { label: 'Note', value: '', isLong: true, failedRule: rule },
        'textarea, p',
      );
    await harness.pin('choices');
  });
});
