/** The page when something is refused or goes wrong. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../scripts/browser.ts';
import { soon } from '../../support/browser.ts';
import { Harness } from './harness.ts';
import { RING, RUN } from './states.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const harness = new Harness('https://course.example/run.html');
  const until = (code: string) =>
    harness.page.waitForFunction(`{ const state = session.getSnapshot(); const { page } = state; ${code} }`);
  const click = (name: string) =>
    harness.page.getByRole('button', { name, exact: true }).first().dispatchEvent('click');
  const reads = (text: string) => harness.page.getByText(text).first().waitFor({ state: 'attached' });

  async function open(text = RING): Promise<void> {
    await harness.run(
      "{ window.session?.close(); window.session = new web.remote.RemoteSession('/engine.js', given) }",
      {
        ...RUN,
        scenario: { file: 'ring.yaml', text },
      },
    );
    await until('page?.seekProgress === null');
  }

  it('asks before another file takes the place of a changed run', async () => {
    await open();
    await harness.show('components/page Page', { session: '=session' });
    const choose = (name: string, text: string) =>
      harness.page.locator('#open').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    expect(await harness.page.title()).toBe('A small ring · Peerscope');
    await choose('notes.txt', 'some notes');
    await reads('notes.txt has no run in it.');
    await harness.page.locator('dialog button').click();
    await harness.run("session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } })");
    await until('page.branches.length === 2');
    await choose('other.YML', RING.replace('small', 'second'));
    await reads('Open other.YML?');
    await click('Stay here');
    await harness.page.locator('dialog').waitFor({ state: 'detached' });
    await choose('other.YML', RING.replace('small', 'second'));
    await reads('Open other.YML?');
    const [download] = await Promise.all([harness.page.waitForEvent('download'), click('Save a recording first')]);
    expect(download.suggestedFilename()).toMatch(/^ring-\d+\.recording$/);
    await click('Open it');
    await soon(async () => expect(await harness.page.title()).toBe('A second ring · Peerscope'));
    expect(await harness.page.locator('dialog').count()).toBe(0);
    expect(await harness.page.locator('#open').inputValue()).toBe('');
  });

  it('invites a file, but no text, until it leaves or is dropped', async () => {
    const drag = async (type: string, isFile: boolean, isInside = false) => {
      const code = `{ const dataTransfer = new DataTransfer();
        if (given.isFile) dataTransfer.items.add(new File(['x'], 'a.txt')); else dataTransfer.setData('text/plain', 'x');
        const isFree = document.body.dispatchEvent(new DragEvent(given.type, { dataTransfer, bubbles: true, cancelable: true, relatedTarget: given.isInside ? document.body : null }));
        await drawn();
        return [isFree, document.querySelector('.drop') !== null]; }`;
      return harness.run(code, { type, isFile, isInside });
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
    await harness.show('lesson/next NextLessonLink', { next: null });
    for (const type of ['dragover', 'dragleave', 'drop']) expect(await drag(type, true)).toEqual([true, false]);
  });

  it('tells an author what the worker could not do', async () => {
    await open();
    const asked = (more: string) =>
      harness.run(
        `{ const answer = session.call({ kind: 'writeLesson', draft: null }); ${more}; return answer.catch(({ message }) => message); }`,
        RUN,
      );
    expect(await asked('')).toMatch(/null/);
    await harness.run('session.worker.worker.terminate()');
    expect(await asked('session.open(given)')).toBe('Another run was opened.');
    const broken = { ...RUN, scenario: { file: 'a.yaml', text: 'system: none' } };
    expect(
      await harness.run(
        "web['lesson/author/open-run'].openRun(session, given).catch(({ message }) => message)",
        broken,
      ),
    ).toMatch(/^a\.yaml:1:9: system/);
    const kept =
      "['{', '{}', '{\\\"stops\\\":[]}'].map((text) => (web.storage.writeStorage('draft', text), web['lesson/author/storage'].loadDraft('draft')))";
    expect(await harness.run(kept)).toEqual([null, null, { stops: [] }]);
  });

  it('says so if the worker breaks, the site is away or the clipboard is closed', async () => {
    await harness.run(
      "{ session.close(); window.session = new web.remote.RemoteSession(URL.createObjectURL(new Blob(['throw new Error(\\'broken\\')'])), given) }",
      RUN,
    );
    await until("state.failure?.endsWith('broken')");
    await harness.page.route('**/one-page.txt', (route) => route.fulfill({ status: 404 }));
    await harness.run("{ navigator.clipboard.writeText = () => Promise.reject(new Error('no')) }");
    const shared = `=async () => (${JSON.stringify({ url: 'http://localhost/run.html#x', run: RUN, name: 'a' })})`;
    await harness.show('components/copy-link CopyLinkButton', { shared, children: 'Copy' });
    await click('Copy');
    await click('Copy anyway');
    await reads('Not copied: the browser refused it');
    await click('Save as an HTML file');
    await reads('Not saved: the server does not respond.');
    await harness.show('lesson/author/save-dialog SaveDialog', { run: RUN, title: '…', onClose: '$close' });
    await click('Save as an HTML file');
    await reads('Not saved: the server does not respond.');
    await harness.page.unroute('**/one-page.txt');
    await click('Save as an HTML file');
    await reads('Saved as lesson.html.');
    expect(harness.problems().filter((problem) => !/404|broken/.test(problem))).toEqual([]);
  });

  it('gives up a question of the editor after 10 s, and answers the next one', async () => {
    const code = `{ const real = setTimeout; const waits = [];
      const assistant = new web['editor/assistant'].Assistant('/engine.js');
      (await assistant.started).worker.terminate();
      window.setTimeout = (call, ms) => (waits.push(ms), real(call, 0));
      const first = web['editor/validation'].validate(assistant, given);
      const { diagnostics } = await first;
      window.setTimeout = (call) => real(call, 3e5);
      const second = await web['editor/validation'].validate(assistant, given);
      window.setTimeout = real;
      return [waits, diagnostics, second.diagnostics]; }`;
    const mistake = { line: null, column: null, text: 'this scenario is too large for a browser', hint: null };
    expect(await harness.run(code, RUN)).toEqual([[10_000], [mistake], []]);
  });

  it('follows the ground that another tab chose', async () => {
    const after = (code: string) => harness.run(`{ ${code}; return document.documentElement.dataset.ground; }`);
    await harness.page.emulateMedia({ colorScheme: 'dark' });
    expect(await after("web['components/theme'].followTheme()")).toBe('dark');
    expect(await after("web.storage.writeStorage('ground', 'light'); dispatchEvent(new Event('storage'))")).toBe(
      'light',
    );
    expect(await after("web.storage.writeStorage('ground', 'dark'); dispatchEvent(new Event('pageshow'))")).toBe(
      'dark',
    );
  });

  it('keeps nothing where the browser forbids it', async () => {
    const code = `{ Object.defineProperty(window, 'localStorage', { get() { throw new Error('forbidden'); } });
      web.storage.writeStorage('a', 'b'); web['lesson/progress'].saveWork('a', {});
      return [web.storage.readStorage('a'), web['lesson/progress'].loadWork()]; }`;
    expect(await harness.run(code)).toEqual([null, {}]);
  });
});
