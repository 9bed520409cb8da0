/** The page when something is refused or goes wrong, and play with its real worker. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { soon } from '../../support/ui/browser.ts';
import { Stand } from './stand.ts';
import { RING, RUN, ring, stateOf } from './states.ts';

const PLAY = `${RING}play:
  controls:
    Peers: { set: nodes, values: [4, 5] }
    Bits: { set: config.idBits, values: [6, 7] }
  challenges:
    Five: { task: Take five., start: { Bits: 7 }, move: Peers, goal: { lookups correct: { at least: 50% } }, solution: { Peers: 5 } }
`;

describe.skipIf(executablePath === undefined)('the page', () => {
  const stand = new Stand('https://course.example/run.html');
  const until = (code: string) =>
    stand.page.waitForFunction(`{ const state = session.getSnapshot(); const { page } = state; ${code} }`);
  const click = (name: string) => stand.page.getByRole('button', { name, exact: true }).first().dispatchEvent('click');
  const reads = (text: string) => stand.page.getByText(text).first().waitFor({ state: 'attached' });

  async function open(text = RING): Promise<void> {
    await stand.run("{ window.session?.close(); window.session = new web.remote.RemoteSession('/engine.js', given) }", {
      ...RUN,
      scenario: { file: 'ring.yaml', text },
    });
    await until('page?.seekProgress === null');
  }

  it('plays each position of the controls to its end, and keeps the run before', async () => {
    await open(PLAY);
    await stand.show('lesson/next NextLessonLink', { next: null });
    await stand.run(
      "{ window.store = new web['play/store'].PlayStore(session, session.getSnapshot().playable); window.stopPlay = store.start() }",
    );
    const step = async (name: string, code: string) => {
      const first = await stand.run(
        `{ ${code}; const { positions, progress, isAhead } = store.getSnapshot(); return { positions, progress, isAhead }; }`,
      );
      await until(
        'const now = store.getSnapshot(); now.progress === null && (now.error !== null || (!now.isAhead && page.seekProgress === null))',
      );
      const facts = `{ const { positions, before, now, solved, guess, error: refusal, challenge } = store.getSnapshot(); const { run, page } = session.getSnapshot();
        const short = (tried) => tried && [tried.positions, tried.live, tried.changes, tried.guess, tried.expectations.length];
        return { positions, before: short(before), now: short(now), solved: solved.length, guess, refusal: refusal?.slice(0, 40), challenge: challenge?.title, overrides: run.overrides, us: page.nowUs, playing: page.playing }; }`;
      stand.note(name, `${JSON.stringify(first)}\n${JSON.stringify(await stand.run(facts))}`);
    };
    const changed = (code: string) =>
      `await new Promise((resolve) => { const stop = store.subscribe(() => (stop(), resolve())); ${code} })`;
    await step('the start', '');
    await stand.run("session.act({ kind: 'goTo', timeUs: 3e6 })");
    await until('page.nowUs === 3e6 && page.seekProgress === null');
    await step('a guess and two moves', "store.setGuess('75'); store.move(1, 1); store.move(0, 1)");
    await step('the same again', 'store.move(0, 1)');
    await step(
      'a change by hand',
      changed("session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } })"),
    );
    await step('a challenge', 'store.choose(store.getSnapshot().play.challenges[0])');
    await step('no challenge', 'store.choose(null)');
    await step(
      'a file with the same scenario',
      changed("session.open({ ...session.getSnapshot().run, overrides: ['nodes=5'] })"),
    );
    await step('values without a run', "store.restart(['nodes=many'])");
    await step('a run again', 'store.restart([])');
    await stand.pin('playing');
    await stand.run(
      "{ stopPlay(); store.subscribe(() => calls.push('changed')); session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } }) }",
    );
    await until('page.injections.length === 1');
    expect(await stand.calls()).toEqual([]);
  });

  it('asks before another file takes the place of a changed run', async () => {
    await open();
    await stand.show('components/page Page', { session: '=session' });
    const choose = (name: string, text: string) =>
      stand.page.locator('#open').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    expect(await stand.page.title()).toBe('A small ring · Peerscope');
    await choose('notes.txt', 'some notes');
    await reads('notes.txt has no run in it.');
    await stand.page.locator('dialog button').click();
    await stand.run("session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } })");
    await until('page.branches.length === 2');
    await choose('other.YML', RING.replace('small', 'second'));
    await reads('Open other.YML?');
    const [download] = await Promise.all([stand.page.waitForEvent('download'), click('Save a recording first')]);
    expect(download.suggestedFilename()).toMatch(/^ring-\d+\.recording$/);
    await click('Stay here');
    await stand.page.locator('dialog').waitFor({ state: 'detached' });
    await choose('other.YML', RING.replace('small', 'second'));
    await click('Open it');
    await soon(async () => expect(await stand.page.title()).toBe('A second ring · Peerscope'));
    expect([await stand.page.locator('dialog').count(), await stand.page.locator('#open').inputValue()]).toEqual([
      0,
      '',
    ]);
  });

  it('invites a file, but no text, until it leaves or is dropped', async () => {
    const drag = async (type: string, isFile: boolean, isInside = false) => {
      const code = `{ const dataTransfer = new DataTransfer();
        if (given.isFile) dataTransfer.items.add(new File(['x'], 'a.txt')); else dataTransfer.setData('text/plain', 'x');
        const isFree = document.body.dispatchEvent(new DragEvent(given.type, { dataTransfer, bubbles: true, cancelable: true, relatedTarget: given.isInside ? document.body : null }));
        await drawn();
        return [isFree, document.querySelector('.drop') !== null]; }`;
      return stand.run(code, { type, isFile, isInside });
    };
    expect([await drag('dragover', false), await drag('drop', false)]).toEqual([
      [true, false],
      [true, false],
    ]);
    expect([await drag('dragover', true), await drag('dragleave', true, true), await drag('dragleave', true)]).toEqual([
      [false, true],
      [false, true],
      [false, false],
    ]);
    expect([await drag('dragover', true), await drag('drop', true)]).toEqual([
      [false, true],
      [false, false],
    ]);
    await stand.show('lesson/next NextLessonLink', { next: null });
    for (const type of ['dragover', 'dragleave', 'drop']) expect(await drag(type, true)).toEqual([true, false]);
  });

  it('tells an author what the worker could not do', async () => {
    await open();
    const asked = (more: string) =>
      stand.run(
        `{ const answer = session.call({ kind: 'writeLesson', draft: null }); ${more}; return answer.catch(({ message }) => message); }`,
        RUN,
      );
    expect(await asked('')).toMatch(/null/);
    await stand.run('session.worker.worker.terminate()');
    expect(await asked('session.open(given)')).toBe('Another run was opened.');
    const broken = { ...RUN, scenario: { file: 'a.yaml', text: 'system: none' } };
    expect(
      await stand.run("web['lesson/author/open-run'].openRun(session, given).catch(({ message }) => message)", broken),
    ).toMatch(/^a\.yaml:1:9: system/);
    const kept =
      "['{', '{}', '{\\\"stops\\\":[]}'].map((text) => (web.storage.writeStorage('draft', text), web['lesson/author/storage'].loadDraft('draft')))";
    expect(await stand.run(kept)).toEqual([null, null, { stops: [] }]);
  });

  it('says so if the worker breaks, the site is away or the clipboard is closed', async () => {
    await stand.run(
      "{ session.close(); window.session = new web.remote.RemoteSession(URL.createObjectURL(new Blob(['throw new Error(\\'broken\\')'])), given) }",
      RUN,
    );
    await until("state.failure?.endsWith('broken')");
    await stand.page.route('**/one-page.txt', (route) => route.fulfill({ status: 404 }));
    await stand.run("{ navigator.clipboard.writeText = () => Promise.reject(new Error('no')) }");
    const shared = `=async () => (${JSON.stringify({ url: 'http://localhost/run.html#x', run: RUN, name: 'a' })})`;
    await stand.show('components/copy-link CopyLinkButton', { shared, children: 'Copy' });
    await click('Copy');
    await click('Copy anyway');
    await reads('Not copied: the browser refused it');
    await click('Save as one page');
    await reads('Not saved: the site does not answer.');
    await stand.show('lesson/author/save-dialog SaveDialog', { run: RUN, title: '…', onClose: '$close' });
    await click('Save as one page');
    await reads('Not saved: the site does not answer.');
    await stand.page.unroute('**/one-page.txt');
    await click('Save as one page');
    await reads('Saved as lesson.html.');
    expect(stand.problems().filter((problem) => !/404|broken/.test(problem))).toEqual([]);
  });

  it('gives up a question of the editor after 10 s, and answers the next one', async () => {
    const code = `{ const real = setTimeout; const waits = [];
      const assistant = new web['editor/assistant'].Assistant('/engine.js');
      assistant.worker.worker.terminate();
      window.setTimeout = (call, ms) => (waits.push(ms), real(call, 0));
      const first = web['editor/validation'].validate(assistant, given);
      window.setTimeout = (call) => real(call, 3e5);
      const { diagnostics } = await first;
      const second = await web['editor/validation'].validate(assistant, given);
      window.setTimeout = real;
      return [waits, diagnostics, second.diagnostics]; }`;
    const mistake = { line: null, column: null, text: 'this scenario is too large for a browser', hint: null };
    expect(await stand.run(code, RUN)).toEqual([[10_000], [mistake], []]);
  });

  it('follows the ground that another tab chose', async () => {
    const after = (code: string) => stand.run(`{ ${code}; return document.documentElement.dataset.ground; }`);
    await stand.page.emulateMedia({ colorScheme: 'dark' });
    expect(await after("web['components/theme'].followTheme()")).toBe('dark');
    expect(await after("web.storage.writeStorage('ground', 'light'); dispatchEvent(new Event('storage'))")).toBe(
      'light',
    );
    expect(await after("web.storage.writeStorage('ground', 'dark'); dispatchEvent(new Event('pageshow'))")).toBe(
      'dark',
    );
  });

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
    stand.note(
      'in Spanish',
      await stand.run(code, {
        catalogue,
        page: { ...page, scene, sentence: 'one', held: 'one', notice: { text: 'one', tone: 'info' } },
      }),
    );
    await stand.pin('translated');
  });

  it('keeps nothing where the browser forbids it', async () => {
    const code = `{ Object.defineProperty(window, 'localStorage', { get() { throw new Error('forbidden'); } });
      web.storage.writeStorage('a', 'b'); web['lesson/progress'].saveWork('a', {});
      return [web.storage.readStorage('a'), web['lesson/progress'].loadWork()]; }`;
    expect(await stand.run(code)).toEqual([null, {}]);
  });
});
