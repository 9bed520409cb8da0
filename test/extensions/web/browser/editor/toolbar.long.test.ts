import { describe, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { Harness } from '../harness.ts';
import { RUN } from '../states.ts';

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');

  it('the editor has its mistakes, its seed and its bar', async () => {
    const mistakes = [
      { line: 2, column: 3, text: 'A mistake.', hint: 'A hint.' },
      { line: null, column: null, text: 'Another.', hint: null },
    ];
    await harness.look('mistakes', 'editor/diagnostics Diagnostics', { diagnostics: mistakes, onSelect: '$select' });
    await harness.clickAll();
    const run = { ...RUN, scenario: { file: 'a/b.yaml', text: 'text' }, seed: '7', overrides: ['a=1'] };
    await harness.look('settings', 'editor/settings Settings', { run, onChange: '$change' });
    await harness.page.getByLabel('Seed').fill('');
    await harness.clickAll();
    await harness.show('editor/toolbar Toolbar', {
      run,
      diagnostics: 0,
      onOpen: '$open',
      onSave: '$save',
      onRun: '$run',
    });
    await harness.clickAll('header > button:nth-of-type(2), .main');
    await harness.pin('editor');
  });
});
