/** The parts of lessons, play, answer sheets and the editor. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { soon } from '../../support/ui/browser.ts';
import { Stand } from './stand.ts';
import { lesson, RUN, stateOf } from './states.ts';

const act = '$act';
const sitting = lesson('03-two-neighbours-crash');
const page = stateOf(sitting);
sitting.session.act({ kind: 'lesson', step: { kind: 'goTo', stop: 5 } });
const ended = stateOf(sitting).lesson;
const LESSON = 'lesson/lesson Lesson';

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const stand = new Stand('https://course.example/lessons/one.html?lang=en');
  const shown = (changes: object, isOwn = false) => ({ page, lesson: { ...page.lesson, ...changes }, act, isOwn });

  it('the main button of a lesson says what comes next, and waits for a guess', async () => {
    const work = { answers: { a: ['b'] }, tries: [] };
    const exercise = (changes = {}) => ({ ...ended, exercise: { ...ended?.exercise, ...changes } });
    const cases: Record<string, object> = {
      'a guess': {},
      'a guess before why': { explains: true },
      why: { explains: true, nextAction: 'next stop' },
      'on the way': { isOnTheWay: true, stop: 1, work },
      'after a question': { nextAction: 'next stop', work },
      'after a note': { nextAction: 'next stop', question: null, part: 2 },
      'a part': { nextAction: 'the exercise', part: 2, stops: 1 },
      'one stop': { nextAction: 'the end', stops: 1, hasExercise: false },
      'a try': exercise(),
      'a try that runs': { ...exercise({ trying: 1 }), work: { answers: {}, tries: [{}] } },
      'too many changes': exercise({ exceeds: 1 }),
      'next part': { isOver: true, nextAction: 'next part', hasExercise: false },
      'next lesson': { isOver: true, nextAction: 'next lesson' },
      'the last': { isOver: true, nextAction: null, next: null },
    };
    for (const [name, changes] of Object.entries(cases)) {
      await stand.look(name, 'lesson/steps Steps', shown(changes), '.steps > :not(.dots), [aria-current=true]');
      await stand.clickAll(name === 'after a question' ? 'button' : '.main');
    }
    await stand.pin('steps');
  });

  it('a lesson has its question, its reasons and its end', async () => {
    const question = page.lesson?.question;
    const choices = question?.choices.map((choice, index) => ({ ...choice, mark: ['wrong', 'right', null][index] }));
    await stand.look('asks', LESSON, shown({ inspects: true }), '.lesson, .caption');
    await stand.clickAll('.guesses button');
    for (const kind of ['again', 'right', 'shown']) {
      const feedback = { kind, because: 'A reason.', answer: 'This one' };
      await stand.look(
        kind,
        LESSON,
        shown({ question: { ...question, choices, feedback, isOpen: kind === 'again' } }),
        '.guesses, .feedback, :focus.main',
      );
    }
    await stand.look(
      'no choices',
      LESSON,
      shown({ question: { ...question, choices: [] }, paragraphs: [] }),
      '.lesson',
    );
    await stand.look(
      'the end',
      LESSON,
      shown({ isOver: true, agreed: 4, next: { name: 'a b', title: 'Another' } }),
      '.lesson',
    );
    await stand.look('the last end', LESSON, shown({ isOver: true, next: null }), '.lesson');
    await stand.pin('lesson');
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
    await stand.look('new', LESSON, exercise({ exceeds: 1 }), '.lesson, .results');
    await stand.clickAll('input');
    await stand.look('running', LESSON, exercise({ tries, trying: 1, solved: 'Yes.' }), '.seeds, .outcome');
    await stand.look('solved', LESSON, exercise({ tries: tries.slice(0, 1), solved: 'Yes.' }), '.seeds, .outcome');
    await stand.look('missed', LESSON, exercise({ tries, hint: 'A hint.' }), '.results');
    await stand.run('{ window.open = (...given) => calls.push(given) }');
    for (const button of await stand.page.getByText('Watch').all()) {
      await button.click();
      await soon(async () => expect(await stand.run('calls.length')).toBe(1));
      const [[address, ...rest]] = (await stand.calls()) as string[][];
      stand.note('watch', [
        address.split('#')[0],
        ...rest,
        await stand.run('web.link.decodeRun(given)', address.split('#')[1]),
      ]);
    }
    await stand.pin('exercise');
  });

  it('the work of the reader is kept, and the first page shows it', async () => {
    const work = (answers: object, isDone = false) => ({ answers, tries: [], isDone });
    await stand.run(`localStorage.setItem('peerscope.lessons', 'not JSON')`);
    await stand.show(LESSON, shown({ id: 'done', work: work({ a: ['b'] }, true) }, true));
    await stand.show(LESSON, shown({ id: 'begun', work: work({ a: ['b'] }) }, true));
    await stand.show(LESSON, shown({ id: 'seen', work: work({}) }, true));
    await stand.show(LESSON, shown({ id: 'of-another', work: work({ a: ['b'] }, true) }));
    const entry = (number: number | null, ...ids: string[]) => ({
      title: ids.join(' and '),
      number,
      system: number && 'chord',
      stops: 4,
      minutes: number && 9,
      sketches: [],
      parts: ids.map((id) => ({ id, address: `${id}.html` })),
    });
    const entries = [entry(1, 'done'), entry(2, 'done', 'new'), entry(3, 'begun'), entry(null, 'seen', 'of-another')];
    const statuses = await stand.run("web['site/lessons'].loadLessonStatuses(given)", entries);
    await stand.look('cards', 'site/lessons LessonCards', { statuses }, 'a > :not(svg)');
    stand.note(
      'links',
      await stand.run(
        "[...document.querySelectorAll('a')].map((a) => a.getAttribute('href') + ' ' + a.dataset.progress)",
      ),
    );
    await stand.pin('cards');
  });

  it('play compares two runs, and judges a challenge', async () => {
    const control = (name: string) => ({ name, positions: ['low', 'high'].map((label) => ({ label })) });
    const challenge = { title: 'Mend it', task: 'A task.', move: ['Speed'], start: ['a=1'], solution: ['b=2'] };
    const play = {
      controls: [control('Speed'), control('Size')],
      show: ['time', 'rate', 'count'],
      challenges: [challenge, { ...challenge, title: 'Another' }],
    };
    const expectations = ['passed', 'failed'].map((result) => ({
      text: `It has ${result}`,
      result,
      finding: 'a finding',
    }));
    const shownValues = [
      { value: 1_234_567, unit: 'us' },
      { value: 1.23456, unit: '1/s' },
      { value: 1.23456, unit: 'keys' },
    ];
    const tried = (changes = {}) => ({
      right: 0.12345,
      unserved: 1,
      live: 2,
      messages: 3000,
      shown: shownValues,
      positions: [0, 1],
      changes: 0,
      guess: null,
      challenge: null,
      hasPassed: false,
      expectations,
      ...changes,
    });
    const state = {
      play,
      positions: [1, null],
      before: null,
      now: null,
      progress: null,
      isAhead: false,
      error: null,
      guess: '5',
      challenge: null,
      solved: [],
    };
    const panel = async (name: string, changes: object, selector?: string, code = '') => {
      await stand.run(`{ window.state = given; ${code} }`, { ...state, ...changes });
      const store = {
        subscribe: '=() => () => {}',
        getSnapshot: '=() => state',
        move: '$move',
        setGuess: '$guess',
        choose: '$choose',
        restart: '$restart',
      };
      await stand.look(name, 'play/panel PlayPanel', { store }, selector);
    };
    await panel('the first run is made', { progress: 0.5 });
    await stand.page.getByLabel('Guess first').fill('7');
    await stand.page.getByLabel('Size').fill('1');
    for (const index of [1, 0]) await stand.page.getByLabel('Challenge').selectOption({ index });
    stand.note('calls', await stand.calls());
    await stand.clickAll('.choose button, .switch button');
    stand.note('closed', await stand.outline());
    await panel(
      'two runs',
      { before: tried({ right: null, positions: [null, 0] }), now: tried({ guess: 0 }) },
      '.comparison',
    );
    const status = '.comparison [role=status], .refusal';
    await panel('one run', { now: tried() }, status);
    await panel('by hand', { now: tried({ changes: 1 }) }, status);
    await panel('without the hand', { before: tried(), now: tried() }, status);
    await panel(
      'refused',
      { now: tried(), error: 'Too many.', isAhead: true, play: { ...play, challenges: [] } },
      `${status}, .old progress, .choose, [aria-busy=true] h2`,
    );
    await panel('ahead', { isAhead: true }, '[aria-busy=true] h2');
    const taken = 'state.challenge = state.now.challenge = state.play.challenges[0]; state.solved = [state.challenge]';
    for (const changes of [{ hasPassed: true }, { hasPassed: true, changes: 1 }, {}])
      await panel(JSON.stringify(changes), { now: tried(changes) }, '.challenges, :disabled, .try', taken);
    await stand.clickAll('.challenges button');
    for (const changes of [{ progress: 0 }, { error: 'No.' }])
      await panel(`not judged: ${JSON.stringify(changes)}`, { now: tried(), ...changes }, '.verdict', taken);
    await panel('the run of another challenge', { now: tried() }, '.verdict', `${taken}; state.now.challenge = null`);
    stand.note('guesses', await stand.run("['-1', '0', '100', '101', '', '7.5'].map(web['play/state'].parseGuess)"));
    await stand.pin('play');
  });

  it('a sheet shows what was handed in, and a form says what goes into it', async () => {
    const answers = ['first try', 'second try', 'wrong', 'none'].map((grade, stop) => ({
      stop,
      grade,
      ask: `Question ${stop}?`,
      chosen: ['a', 'b'].slice(0, stop),
    }));
    const sheet = {
      name: 'Ana',
      notes: 'A note.',
      challenge: 'Mend it',
      answers,
      tries: 1,
      changes: [
        { label: 'crash n1', us: 2e6 },
        { label: 'heal', us: 3e6 },
      ],
      branch: 'a recording',
    };
    const session = (own: object | null) => ({
      getSnapshot: `=() => (${JSON.stringify({ submission: own, run: { event: 5 } })})`,
      open: '$open',
      submission: '=(details) => (calls.push(details), Promise.resolve("text"))',
    });
    const reading = (changes: object) => ({
      submission: { ...sheet, ...changes },
      session: session(null),
      onAgain: '$again',
      onClose: '$close',
    });
    await stand.look('all', 'lesson/submission/viewer SubmissionViewer', reading({}));
    await stand.clickAll();
    await stand.look(
      'little',
      'lesson/submission/viewer SubmissionViewer',
      reading({ notes: '', challenge: null, answers: [], tries: 0, changes: [], branch: null }),
    );
    await stand.look(
      'one of each',
      'lesson/submission/viewer SubmissionViewer',
      reading({ answers: answers.slice(0, 1), changes: sheet.changes.slice(1) }),
      '.sheet',
    );
    const play = (state: object) => ({
      getSnapshot: `=() => (${JSON.stringify({ challenge: { title: 'Mend it' }, error: null, ...state })})`,
    });
    const form = (own: object | null, more = {}) => ({
      page,
      session: session(own),
      play: null,
      onClose: '$close',
      ...more,
    });
    await stand.look('a form', 'lesson/submission/form SubmissionForm', form(null));
    await stand.page.getByLabel('Your name').fill(' Ben ');
    await stand.page.getByLabel('Notes').fill(' My notes ');
    const [download] = await Promise.all([
      stand.page.waitForEvent('download'),
      stand.page.getByText('Save as a recording').click(),
    ]);
    stand.note('saved', [
      download.suggestedFilename(),
      await stand.calls(),
      await stand.page.getByRole('status').textContent(),
    ]);
    const branches = [
      { name: 'trunk', isCurrent: false },
      { name: 'branch 1', isCurrent: true },
    ];
    await stand.look(
      'of a sheet, with play',
      'lesson/submission/form SubmissionForm',
      form(sheet, { page: { ...page, lesson: null, branches }, play: play({ isAhead: true }) }),
    );
    await stand.page.getByLabel('Your name').fill('Cleo');
    await stand.look(
      'again',
      'lesson/submission/form SubmissionForm',
      form(null, {
        play: play({ isAhead: true, error: 'No.' }),
        page: { ...page, branches: branches.map((line) => ({ ...line, isCurrent: !line.isCurrent })) },
      }),
    );
    await stand.page.getByText('Copy link').click();
    await stand.page.getByText('Copied').waitFor();
    stand.note('link', await stand.run("web.link.decodeRun((await navigator.clipboard.readText()).split('#')[1])"));
    await stand.pin('sheet');
  });

  it('the choices of an author are added, marked and removed', async () => {
    const choice = (text: string, more = {}) => ({ text, isPeer: false, right: false, because: '', ...more });
    const fields = (choices: object[], errors: object[] = []) => ({ page, choices, errors, onChange: '$change' });
    await stand.look('none', 'lesson/author/choices ChoiceFields', fields([]));
    await stand.clickAll();
    const choices = [choice('a', { right: true, isPeer: true }), choice(` ${page.peers[0].name} `)];
    const mistakes = [
      { choice: 0, rule: 'process' },
      { choice: 1, rule: 'reason' },
      { choice: null, rule: 'one right' },
    ];
    await stand.look('two', 'lesson/author/choices ChoiceFields', fields(choices, mistakes));
    await stand.clickAll();
    await stand.page.getByLabel('Why it is wrong').fill('No.');
    await stand.page.getByRole('textbox', { name: 'Choice 1' }).fill('b');
    stand.note('typed', await stand.calls());
    for (const count of [1, 5, 6])
      await stand.look(
        `${count}`,
        'lesson/author/choices ChoiceFields',
        fields(Array(count).fill(choice('a'))),
        '.more, .hint, .tick [type=checkbox]',
      );
    for (const rule of ['title', 'question', 'text', 'count', 'different'])
      await stand.look(
        rule,
        'lesson/author/field Field',
        { label: 'Note', value: '', isLong: true, failedRule: rule },
        'textarea, p',
      );
    await stand.pin('choices');
  });

  it('the editor has its mistakes, its seed and its bar', async () => {
    const mistakes = [
      { line: 2, column: 3, text: 'A mistake.', hint: 'A hint.' },
      { line: null, column: null, text: 'Another.', hint: null },
    ];
    await stand.look('mistakes', 'editor/diagnostics Diagnostics', { diagnostics: mistakes, onSelect: '$select' });
    await stand.clickAll();
    const run = { ...RUN, scenario: { file: 'a/b.yaml', text: 'text' }, seed: '7', overrides: ['a=1'] };
    await stand.look('settings', 'editor/settings Settings', { run, onChange: '$change' });
    await stand.page.getByLabel('Seed').fill('');
    await stand.clickAll();
    await stand.show('editor/toolbar Toolbar', {
      run,
      diagnostics: 0,
      onOpen: '$open',
      onSave: '$save',
      onRun: '$run',
    });
    await stand.clickAll('header > button:nth-of-type(2), .main');
    await stand.pin('editor');
  });

  it('a copied link says so for a moment, and one in a local network warns first', async () => {
    const copy = (address: string, isFrame: boolean) => ({
      shared: `=async () => (${JSON.stringify({ url: address, run: RUN, name: 'a b' })})`,
      isFrame,
      children: 'Copy',
    });
    await stand.show('components/copy-link CopyLinkButton', copy('https://course.example/run.html?embed#x', true));
    await stand.page.getByText('Copy').click();
    await stand.page.getByText('Copied').waitFor();
    stand.note('a frame', await stand.run('navigator.clipboard.readText()'));
    await stand.page.getByText('Copy', { exact: true }).waitFor();
    for (const isFrame of [true, false]) {
      await stand.show('components/copy-link CopyLinkButton', copy('http://192.168.0.2/run.html?embed#x', isFrame));
      await stand.page.getByText('Copy', { exact: true }).click();
      await stand.page.locator('dialog').waitFor();
      stand.note(`a warning, frame ${isFrame}`, await stand.outline('dialog'));
      await stand.page.getByText('Copy anyway').click();
      await stand.page.getByText('Copied').waitFor();
      await stand.page.getByLabel('The link').focus();
      stand.note('selected', await stand.run('getSelection().toString()'));
      await stand.page.getByText('Close').click();
      await stand.page.locator('dialog').waitFor({ state: 'detached' });
    }
    await stand.pin('copy');
  });

  it('the space bar stays in a lesson, and the reader leaves it when asked', async () => {
    await stand.show(LESSON, shown({ next: { name: 'two', title: 'Two' } }));
    await stand.run("addEventListener('keydown', ({ key }) => calls.push(key))");
    for (const key of ['Space', 'x']) await stand.page.locator('.main').press(key);
    expect([await stand.calls(), stand.page.url()]).toEqual([['x'], 'https://course.example/lessons/one.html?lang=en']);
    await stand.show(LESSON, shown({ next: { name: 'two', title: 'Two' }, leaves: 1 }), true);
    await stand.page.waitForURL('https://course.example/lessons/two.html?lang=en');
  });
});
