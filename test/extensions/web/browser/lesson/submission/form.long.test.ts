import { describe, it } from 'vitest';
import { executablePath } from '../../../../../../scripts/browser.ts';
import { Harness } from '../../harness.ts';
import { lessonStates } from '../../states.ts';

const page = lessonStates().first;

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');

  it('a submission shows its work, and a form says what goes into it', async () => {
    const answers = ['first try', 'second try', 'wrong', 'none'].map((grade, stop) => ({
      stop,
      grade,
      ask: `Question ${stop}?`,
      chosen: ['a', 'b'].slice(0, stop),
    }));
    const submission = {
      name: 'Ana',
      notes: 'A note.',
      challenge: 'Fix it',
      answers,
      score: { first: 1, right: 2, all: 4 },
      tries: 1,
      changes: [
        { label: 'crash n1', us: 2e6 },
        { label: 'heal', us: 3e6 },
      ],
      branch: 'a recording',
    };
    const capture = '=(details) => (calls.push(details), Promise.resolve({ recording: "text" }))';
    const session = (own: object | null) => ({
      getSnapshot: `=() => (${JSON.stringify({ submission: own, run: { event: 5 } })})`,
      open: '$open',
      capture,
      captureFile: capture,
    });
    const reading = (changes: object) => ({
      submission: { ...submission, ...changes },
      session: session(null),
      onAgain: '$again',
      onClose: '$close',
    });
    await harness.look('all', 'lesson/submission/viewer SubmissionViewer', reading({}));
    await harness.clickAll();
    await harness.look(
      'little',
      'lesson/submission/viewer SubmissionViewer',
      reading({ notes: '', challenge: null, answers: [], tries: 0, changes: [], branch: null }),
    );
    await harness.look(
      'one of each',
      'lesson/submission/viewer SubmissionViewer',
      reading({ answers: answers.slice(0, 1), changes: submission.changes.slice(1) }),
      '.sheet',
    );
    const play = (state: object) => ({
      getSnapshot: `=() => (${JSON.stringify({ challenge: { title: 'Fix it' }, error: null, ...state })})`,
    });
    const form = (own: object | null, more = {}) => ({
      page,
      session: session(own),
      play: null,
      onClose: '$close',
      ...more,
    });
    await harness.look('a form', 'lesson/submission/form SubmissionForm', form(null));
    await harness.page.getByLabel('Your name').fill(' Ben ');
    await harness.page.getByLabel('Notes').fill(' My notes ');
    const [download] = await Promise.all([
      harness.page.waitForEvent('download'),
      harness.page.getByText('Save as a recording').click(),
    ]);
    harness.note('saved', [
      download.suggestedFilename(),
      await harness.calls(),
      await harness.page.getByRole('status').textContent(),
    ]);
    const branches = [
      { name: 'trunk', isCurrent: false },
      { name: 'branch 1', isCurrent: true },
    ];
    await harness.look(
      'of a submission, with play',
      'lesson/submission/form SubmissionForm',
      form(submission, { page: { ...page, lesson: null, branches }, play: play({ isAhead: true }) }),
    );
    await harness.page.getByLabel('Your name').fill('Cleo');
    await harness.look(
      'again',
      'lesson/submission/form SubmissionForm',
      form(null, {
        play: play({ isAhead: true, error: 'No.' }),
        page: { ...page, branches: branches.map((line) => ({ ...line, isCurrent: !line.isCurrent })) },
      }),
    );
    await harness.page.getByLabel('Your name').fill('Ben');
    await harness.page.getByText('Copy link').click();
    await harness.page.getByText('Copied').waitFor();
    harness.note('link', await harness.run("web.link.decodeRun((await navigator.clipboard.readText()).split('#')[1])"));
    await harness.pin('submission');
  });
});
