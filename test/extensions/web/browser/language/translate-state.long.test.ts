import { describe, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { Harness } from '../harness.ts';
import { ring, stateOf } from '../states.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const harness = new Harness('https://course.example/run.html');

  it('translates each part of a scene, but no name of a process', async () => {
    const page = stateOf(ring());
    const scene = {
      marks: [{ process: 0, label: 'one', word: 'one', note: 'one', lines: [['one']] }, { label: 'one' }],
      arrows: [{ words: ['one'] }],
      now: [['one', 'right'], ' and one', ['', 'wrong']],
      detail: ['one', ' → ', 'one'],
      axis: [{ label: 'one' }],
      facts: [['one']],
      card: [['one', ['one']]],
      hint: 'one',
      list: [['one']],
      bars: [{ label: 'one', text: 'one' }],
      table: { columns: ['one'], rows: { 1: ['one'] } },
    };
    const catalogue = {
      page: {},
      lessons: {},
      verdicts: {},
      titles: { 'A small ring': 'Un anillo' },
      run: { one: 'uno', 'one and one': 'ninguno y uno', 'one → one': 'no' },
    };
    const code = `{ web['language/t'].setLanguage('es', given.catalogue);
      const { about, scene, sentence, held, notice } = web['language/translate-state'].translateState(given.page);
      const address = web['language/choice'].withLanguage('https://course.example/?lang=pt&embed#x');
      web['language/t'].setLanguage('en', null);
      return JSON.stringify({ title: about.title, sentence, held, notice, address, ...scene }).replace(/,(?="\\w+":[[{])/g, '\\n'); }`;
    harness.note(
      'in Spanish',
      await harness.run(code, {
        catalogue,
        page: { ...page, scene, sentence: 'one', held: 'one', notice: { text: 'one', tone: 'info' } },
      }),
    );
    await harness.pin('translated');
  });
});
