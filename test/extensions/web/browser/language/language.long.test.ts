/** The translation files are complete, and a text finds its translation. `npm run maintain languages` lists the same findings. */
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { negotiateLanguage } from '../../../../../extensions/web/browser/language/negotiate.ts';
import { setLanguage, t, tChoice, tRun } from '../../../../../extensions/web/browser/language/t.ts';
import { translateRichText, translateScene } from '../../../../../extensions/web/browser/language/translate-state.ts';
import { renderHtmlFile } from '../../../../../extensions/web/page/html.ts';
import { EMPTY_TRANSLATIONS, readTranslationFiles } from '../../../../../extensions/web/page/languages.ts';
import type { TranslationFile } from '../../../../../extensions/web/translations/translation-file.ts';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import { leftInPictures } from '../../../../../scripts/languages/pictures.ts';
import {
  addMissingKeys,
  isWarning,
  keysOf,
  review,
  SHIPPED_LANGUAGES,
} from '../../../../../scripts/languages/review.ts';
import {
  callsIn,
  englishTexts,
  shippedRuns,
  sourcesOfRuns,
  textsOfLesson,
  textsOfPlay,
} from '../../../../../scripts/languages/texts.ts';
import { FIRST_LESSON } from './first-lesson.ts';

const all = readTranslationFiles();
const speak = (parts: Partial<TranslationFile>, code = 'es') => setLanguage(code, { ...EMPTY_TRANSLATIONS, ...parts });
afterEach(() => setLanguage('en', null));

describe('the translation files', () => {
  const shipped = [...all].filter(([code]) => SHIPPED_LANGUAGES.includes(code));
  const keys = keysOf(
    englishTexts(shippedRuns()),
    shipped.map(([, file]) => file),
    sourcesOfRuns(),
  );
  const lesson = readFileSync(`scenarios/lessons/${FIRST_LESSON}.recording`, 'utf8');

  it('are compared with the page, the verdicts, the titles and the lessons', () => {
    expect([...all.keys()]).toEqual(expect.arrayContaining(['es', 'pt']));
    expect(keys.page).toContain('Copy link');
    expect(keys.verdicts).toEqual(expect.arrayContaining(['ghost', 'aborted', 'The folder was changed.']));
    expect(keys.titles).toContain('Peers come and go');
    const ofLessons = ['No server', 'Peer that starts the lookup', 'A zombie', 'A similar workload with Chord'];
    const ofPlay = ['a Chord ring under churn: peers join and crash.', 'RPC timeout', 'full mesh', 'Three hops'];
    expect(keys.lessons).toEqual(expect.arrayContaining([...ofLessons, ...ofPlay]));
    expect(keys.lessons).not.toContain('6/min');
    expect(leftInPictures(lesson, EMPTY_TRANSLATIONS)).toContain('8 members');
  });

  it.each(shipped)('%s lacks nothing, and its values agree (npm run maintain languages)', (_, translations) => {
    // A new scenario needs no translation of its title.
    const findings = review(translations, keys);
    expect(findings.filter(({ kind, section }) => kind === 'wrong' || section !== 'titles')).toEqual([]);
    expect(leftInPictures(lesson, translations)).toEqual([]);
  });

  it.each(shipped)('%s translates the headline of a fault, and keeps its colour', (code, translations) => {
    setLanguage(code, translations);
    const headline = translateRichText([['Fault: ', 'wrong'], 'crash max']);
    expect(headline).toContainEqual([expect.stringMatching(/^(Fallo|Falha):/), 'wrong']);
    expect(JSON.stringify(headline)).not.toMatch(/Fault|crash/);
    // A name that is a number is no count.
    for (const several of [
      [['32 crashed', 'wrong'], ' 17s ago.'],
      [['Fault: ', 'wrong'], '32 crashed'],
      [['Faults: ', 'wrong'], '32 crashed; 38 crashed'],
      [['Faults: ', 'wrong'], '32 crashed; 38 crashed; 42 crashed'],
      [['4 faults; latest: ', 'wrong'], '42 crashed'],
    ]) {
      expect(JSON.stringify(translateRichText(several))).toMatch(/"wrong"/);
      expect(JSON.stringify(translateRichText(several))).not.toMatch(/fault|crash|caídos/i);
    }
  });

  it.each(shipped)('%s translates a request that fails', (code, translations) => {
    setLanguage(code, translations);
    const texts = [
      'gave up',
      'lost message',
      'gave up after 4 retries: no node responded, but it may have been executed',
    ];
    expect(texts.map(tRun).join()).not.toMatch(/gave|lost|retries|responded|executed/);
    const news = readFileSync('scenarios/lessons/06-not-noticed-yet.recording', 'utf8');
    expect(leftInPictures(news, translations)).toEqual([]);
  });

  it.each(shipped)('%s counts the crashed peers in the facts of a ring', (code, translations) => {
    setLanguage(code, translations);
    const scene = { marks: [], arrows: [], now: [], detail: [], facts: [[['2 crashed', 'quiet']]] };
    expect(translateScene(scene as never).facts).toEqual([[['2 caídos', 'quiet']]]);
  });
});

it('a page that stands alone has the texts of its own run, and not those of all others', () => {
  const empty = { page: '', engine: '', style: '' };
  const spanishOf = (run: RunData | null): TranslationFile =>
    JSON.parse(/id="language-es">(.*)<\/script>/.exec(renderHtmlFile('', run, empty))?.[1] ?? '');
  const whole = spanishOf(null);
  expect(whole).toEqual(all.get('es'));
  for (const { run, title } of shippedRuns().filter(({ name }) => /^(lessons|play)\//.test(name))) {
    const { page, titles, lessons } = spanishOf(run);
    const own = run.recording === null ? textsOfPlay(run) : textsOfLesson(run.recording);
    expect(own.map((text) => lessons[text])).toEqual(own.map((text) => whole.lessons[text]));
    expect(titles[title]).toEqual(whole.titles[title]);
    expect(page).toEqual(whole.page);
    expect(Object.keys(lessons).length).toBeLessThan(100);
  }
});

describe('a review', () => {
  const keys = {
    page: ['Open {file}?', 'Close', '{n} step|{n} steps'],
    run: [],
    verdicts: [],
    titles: [],
    lessons: [],
  };
  const page = {
    'Open {file}?': '¿Abrir {archivo}?',
    Close: '',
    Old: 'Viejo',
    '{n} step|{n} steps': { one: 'un paso' },
  };
  const translations = { ...EMPTY_TRANSLATIONS, page };

  it('finds what is missing, unused or wrong', () => {
    expect(review(translations, keys).map(({ kind, key, why }) => [kind, key, why])).toEqual([
      ['missing', 'Close', undefined],
      ['unused', 'Old', undefined],
      ['wrong', 'Open {file}?', 'expected the values {file}, but found {archivo}'],
      ['wrong', '{n} step|{n} steps', 'expected a text, or plural forms such as { "one": "…", "other": "…" }'],
    ]);
  });

  it('only warns of an outdated key, whatever its text is', () => {
    const outdated = { ...EMPTY_TRANSLATIONS, page: { 'Stop {n}': 'Arrêt' } };
    expect(review(outdated, { ...keys, page: [] }).map(isWarning)).toEqual([true]);
    expect(review(translations, keys).filter(isWarning)).toMatchObject([{ key: 'Old' }]);
  });

  it('adds empty texts, and deletes an entry only if asked', () => {
    const more = { ...keys, page: [...keys.page, 'New'] };
    expect(addMissingKeys(translations, more, false).page).toEqual({ ...page, New: '' });
    expect(addMissingKeys(translations, more, true).page).toEqual({ ...page, New: '', Old: undefined });
  });

  it('wants the sentences of the other translation files, as long as the code has their words', () => {
    const other = { ...EMPTY_TRANSLATIONS, run: { '{n} members': '', 'a former sentence': '' } };
    expect(keysOf(keys, [other], ["counted(members, 'member')"]).run).toEqual(['{n} members']);
  });

  it('reads literal calls of t, and the texts of a lesson', () => {
    const source = `/** t('no') */\nt('It\\'s {a}', { a }); t(\n"Two"); at('no'); t(name); x.t('no');`;
    expect(callsIn(source)).toEqual(["It's {a}", 'Two']);
    const recording =
      'moments: [ { bookmark: A, look: n1, note: "B\\nC\\n\\nD", choices: [ { text: "7", because: E } ] } ]';
    expect(textsOfLesson(recording)).toEqual(['A', 'B C', 'D', 'E']);
  });
});

describe('a choice', () => {
  it('has its question in its key, unless it is only a number', () => {
    const recording = 'moments: [ { ask: Who?, choices: [ { text: None, because: Why }, { text: "7" } ] } ]';
    expect(textsOfLesson(recording)).toEqual(['Who?', 'Who? → None', 'Why']);
  });

  it('agrees with each question that it answers', () => {
    speak({ lessons: { 'Which peer? → None': 'Ninguno', 'Which difference? → None': 'Ninguna', None: 'Nada' } });
    const questions = ['Which peer?', 'Which\ndifference?', 'What else?'];
    expect(questions.map((question) => tChoice(question, 'None'))).toEqual(['Ninguno', 'Ninguna', 'Nada']);
    expect(tChoice('Which peer?', 'All')).toBe('All');
  });
});

describe('a text', () => {
  const steps = (n: number) => t('{n} step|{n} steps', { n });

  it('has the plural of its language', () => {
    expect([0, 1, 2].map(steps)).toEqual(['0 steps', '1 step', '2 steps']);
    speak({ page: { '{n} step|{n} steps': { one: '{n} krok', few: '{n} kroki', other: '{n} kroków' } } }, 'pl');
    expect([1, 2, 5].map(steps)).toEqual(['1 krok', '2 kroki', '5 kroków']);
  });

  it('stays English if the translation file lacks it', () => {
    speak({ page: { Close: '' } });
    expect(t('Close')).toBe('Close');
    expect(t('constructor')).toBe('constructor');
    expect(steps(1)).toBe('1 step');
    expect(tRun('8 members')).toBe('8 members');
  });

  it('of a run is matched by its form, and keeps its names', () => {
    setLanguage('es', all.get('es') ?? null);
    expect(['1 member', '1,000 members', ' in sport, by key', 'board members', 'who has $&.txt?'].map(tRun)).toEqual([
      '1 miembro',
      '1\u00a0000 miembros',
      ' en sport, de key',
      'board members',
      '¿quién tiene $&.txt?',
    ]);
    expect(tRun('Started branch 1: crash n3.')).toBe('Empieza la rama 1: hacer caer n3.');
    expect(tRun('(false negative)')).toBe('(falso negativo)');
  });

  it('of a goal or a finding is matched part by part', () => {
    setLanguage('es', all.get('es') ?? null);
    const texts = [
      'The maximum path length must be 0.',
      'the number of dark peers is 6; the goal is at most 3.',
      'The share of correct lookups must be at least 95%.',
      '"no false suspicion" is false at 11.769s: n0 suspects n4, which is alive.',
    ];
    expect(texts.map(tRun)).toEqual([
      'El valor de «longitud del camino (máx.)» debe ser 0.',
      'el número de pares apagados es 6; la meta es como máximo 3.',
      'La proporción de búsquedas correctas debe ser al menos 95%.',
      '«ninguna sospecha falsa» deja de cumplirse en el instante 11.769s: n0 sospecha de n4, que está vivo.',
    ]);
  });

  it('has no comma between thousands, unless the user wrote it', () => {
    speak({ run: { sent: 'enviados' } });
    expect(['5,528', '1,234,567.5/s', 'read "1,000 ways"', '3,14', 'n1,200'].map(tRun)).toEqual([
      '5\u00a0528',
      '1\u00a0234\u00a0567.5/s',
      'read "1,000 ways"',
      '3,14',
      'n1,200',
    ]);
    expect(translateRichText(['5,528 ', ['sent', 'right']])).toEqual(['5\u00a0528 ', ['enviados', 'right']]);
  });

  it('keeps its colours when the order of its words changes', () => {
    speak({ run: { '{a} asks who keeps key {key}.': 'La clave {key} la busca {a}.', 'key {key}': 'clave {key}' } });
    expect(translateRichText([['3', 'followed'], ' asks who keeps ', ['key 37', 'sought'], '.'])).toEqual([
      'La ',
      ['clave 37', 'sought'],
      ' la busca ',
      ['3', 'followed'],
      '.',
    ]);
  });

  it('of a lesson is found whatever its line breaks, and one that is not translated stays whole', () => {
    speak({ lessons: { 'No peer at all': 'Ningún par' }, titles: { 'A ring': 'Un anillo' } });
    expect([t('No peer\nat all\n'), t('A ring'), t('a|b in {x}')]).toEqual(['Ningún par', 'Un anillo', 'a|b in {x}']);
  });
});

it.each([
  [['pt', 'es'], 'pt'],
  [[null, 'xx', 'ES-mx', 'en'], 'es'],
  [['de', 'pt-BR'], 'pt'],
  [['de'], undefined],
])('a reader who wishes %j gets %s', (wishes, code) => {
  expect(negotiateLanguage(wishes, ['en', 'es', 'pt'])).toBe(code);
});
