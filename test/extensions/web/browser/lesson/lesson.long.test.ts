/** The components of a lesson, each by itself. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { asksToStay, soon } from '../../../support/browser.ts';
import { Harness } from '../harness.ts';
import { lessonStates } from '../states.ts';

const act = '$act';
const { first: page, atExercise } = lessonStates();
const ended = atExercise.lesson;
const LESSON = 'lesson/lesson Lesson';

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');
  const shown = (changes: object, isOwn = false) => ({ page, lesson: { ...page.lesson, ...changes }, act, isOwn });

  it('the main button of a lesson says what comes next, and waits for a guess', async () => {
    const answered = 1;
    const exercise = (changes = {}) => ({ ...ended, exercise: { ...ended?.exercise, ...changes } });
    const cases: Record<string, object> = {
      'a guess': {},
      'a guess before why': { explains: true },
      why: { explains: true, nextAction: 'next step' },
      'on the way': { isOnTheWay: true, stop: 1, answered },
      'after a question': { nextAction: 'next step', answered },
      'after a note': { nextAction: 'next step', question: null, part: { n: 2, all: 5 } },
      'a part': { nextAction: 'the exercise', part: { n: 2, all: 5 }, stops: 1 },
      'one stop': { nextAction: 'the end', stops: 1, hasExercise: false },
      'an attempt': exercise(),
      'a try that runs': { ...exercise({ trying: 1 }), tries: 1 },
      'too many changes': exercise({ exceeds: 1 }),
      'next part': { isOver: true, nextAction: 'next part', hasExercise: false, next: null, otherIds: ['b'] },
      'a next part that is not at hand': {
        isOver: true,
        nextAction: 'next part',
        hasExercise: false,
        next: null,
        otherIds: [],
      },
      'next lesson': { isOver: true, nextAction: 'next lesson' },
      'the last': { isOver: true, nextAction: null, next: null },
    };
    for (const [name, changes] of Object.entries(cases)) {
      await harness.look(name, 'lesson/steps Steps', shown(changes), '.steps > :not(.dots), [aria-current=true]');
      await harness.clickAll(name === 'after a question' ? 'button' : '.main');
    }
    await harness.pin('steps');
  });

  it('a lesson has its question, its reasons and its end', async () => {
    const question = page.lesson?.question;
    const choices = question?.choices.map((choice, index) => ({ ...choice, mark: ['wrong', 'right', null][index] }));
    const withCard = { ...page, scene: { ...page.scene, card: [['Greetings', ['1']]] } };
    await harness.look('asks', LESSON, { ...shown({ inspects: true }), page: withCard }, '.lesson, .caption');
    await harness.clickAll('.guesses button');
    for (const kind of ['again', 'right', 'shown']) {
      const feedback = { kind, because: 'A reason.', answer: 'This one' };
      await harness.look(
        kind,
        LESSON,
        shown({ question: { ...question, choices, feedback, isOpen: kind === 'again' } }),
        '.guesses, .feedback, :focus.main',
      );
    }
    await harness.look(
      'no choices',
      LESSON,
      shown({ question: { ...question, choices: [] }, paragraphs: [] }),
      '.lesson',
    );
    await harness.look('the end', LESSON, shown({ isOver: true, next: { name: 'a b', title: 'Another' } }), '.lesson');
    await harness.look('the last end', LESSON, shown({ isOver: true, next: null }), '.lesson');
    await harness.pin('lesson');
  });

  it('an exercise shows each run of the last try, and a run can be watched', async () => {
    const runs = (...passed: boolean[]) =>
      passed.map((each, index) => ({
        seed: index + 1,
        passed: each,
        messages: 1200 + index,
        finding: `finding ${index + 1}`,
      }));
    const tries = [
      { changes: [], values: {}, passed: 2, runs: runs(true, true) },
      { changes: ['config.a = 1', 'traits.b = true'], values: { 'config.a': 1 }, passed: 1, runs: runs(true, false) },
    ];
    const settings = [{ key: 'traits.b', letter: 'A', label: 'A switch', values: [true, false, '1s'], value: false }];
    const exercise = (changes: object) =>
      shown({
        ...ended,
        exercise: {
          ...ended?.exercise,
          seeds: [1, 2],
          goal: ['one', 'two'],
          task: 'A task.',
          scenario: 'system: chord',
          settings,
          ...changes,
        },
      });
    await harness.look('new', LESSON, exercise({ exceeds: 1 }), '.lesson, .results');
    await harness.clickAll('input');
    await harness.look('running', LESSON, exercise({ tries, trying: 1, solved: 'Yes.' }), '.seeds, .outcome');
    await harness.look('solved', LESSON, exercise({ tries: tries.slice(0, 1), solved: 'Yes.' }), '.seeds, .outcome');
    await harness.look('missed', LESSON, exercise({ tries, hint: 'A hint.' }), '.results');
    await harness.run('{ window.open = (...given) => calls.push(given) }');
    for (const button of await harness.page.getByText('Watch').all()) {
      await button.click();
      await soon(async () => expect(await harness.run('calls.length')).toBe(1));
      const [[address, ...rest]] = (await harness.calls()) as string[][];
      harness.note('watch', [
        address.split('#')[0],
        ...rest,
        await harness.run('web.link.decodeRun(given)', address.split('#')[1]),
      ]);
    }
    await harness.pin('exercise');
  });

  it('the work of the reader is kept, and the first page shows it', async () => {
    const work = (answers: object, isDone = false) => ({ answers, tries: [], isDone });
    await harness.run(`localStorage.setItem('peerscope.lessons', 'not JSON')`);
    await harness.show(LESSON, shown({ id: 'done', work: work({ a: ['b'] }, true) }, true));
    await harness.show(LESSON, shown({ id: 'begun', work: work({ a: ['b'] }) }, true));
    await harness.show(LESSON, shown({ id: 'seen', work: work({}) }, true));
    await harness.show(LESSON, shown({ id: 'of-another', work: work({ a: ['b'] }, true) }));
    const entry = (number: number | null, ...ids: string[]) => ({
      title: ids.join(' and '),
      number,
      system: number && 'chord',
      stops: 4,
      minutes: number && 9,
      parts: ids.map((id) => ({ id, address: `${id}.html` })),
    });
    const entries = [entry(1, 'done'), entry(2, 'done', 'new'), entry(3, 'begun'), entry(null, 'seen', 'of-another')];
    const statuses = await harness.run("web['site/lessons'].loadLessonStatuses(given)", entries);
    await harness.look('cards', 'site/lessons LessonCards', { statuses }, 'a > :not(.thumbnail)');
    harness.note(
      'links',
      await harness.run(
        "[...document.querySelectorAll('a')].map((a) => a.getAttribute('href') + ' ' + a.dataset.progress)",
      ),
    );
    await harness.pin('cards');
  });

  it('the browser asks before it drops answers that it could not store', async () => {
    await harness.run(`localStorage.setItem('peerscope.lessons', '{ "format": 999 }')`);
    await harness.show(LESSON, shown({ answered: 1, work: { answers: { a: ['b'] }, tries: [] } }, true));
    await soon(async () => expect(await asksToStay(harness.page)).toBe(true));
    await harness.run('localStorage.clear()');
  });

  it('the space bar stays in a lesson, and the reader leaves it when asked', async () => {
    await harness.show(LESSON, shown({ next: { name: 'two', title: 'Two' } }));
    await harness.run("addEventListener('keydown', ({ key }) => calls.push(key))");
    for (const key of ['Space', 'x']) await harness.page.locator('.main').press(key);
    expect(await harness.calls()).toEqual(['x']);
    expect(harness.page.url()).toBe('https://course.example/lessons/one.html?lang=en');
    const onLeave = "=(to) => web['lesson/next'].openLesson(to, { getSnapshot: () => ({ run: {} }) })";
    await harness.show(LESSON, { ...shown({ destination: { name: 'two', part: null }, leaves: 1 }), onLeave }, true);
    await harness.page.waitForURL('https://course.example/lessons/two.html?lang=en');
  });
});
