/** The page with its real workers: other runs, the outline, keys, and the draft of an author. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../scripts/browser.ts';
import { asksToStay, soon } from '../../support/browser.ts';
import { Harness } from './harness.ts';
import { RING, RUN, ring, stateOf } from './states.ts';

describe.skipIf(executablePath === undefined)('the page and its workers', () => {
  const harness = new Harness('https://course.example/run.html');
  const STATE = 'session.getSnapshot()';
  const until = (code: string) =>
    harness.page.waitForFunction(`{ const state = ${STATE}; const { page } = state; ${code} }`);
  const button = (name: string | RegExp) => harness.page.getByRole('button', { name, exact: true });

  async function open(changes: object = {}): Promise<void> {
    await harness.run(
      "{ window.session?.close(); window.session = new web.remote.RemoteSession('/engine.js', given) }",
      {
        ...RUN,
        ...changes,
      },
    );
    await harness.show('components/page Page', { session: '=session' });
    await until('state.failure !== null || page?.seekProgress === null');
  }
  const scenario = (text: string) => ({ scenario: { file: 'other.yaml', text } });

  it('the outline has the whole run, and comes again for the same scenario', async () => {
    await open(scenario(`${RING}faults: [ { at: 5s, crash: n2 } ]\nexpect: [ ideal ring: always ]`));
    await until('state.outline !== null');
    harness.note(
      'outline',
      await harness.run(
        `{ const { gauges, ...rest } = ${STATE}.outline; return { ...rest, gauges: gauges.map(({ name }) => name) }; }`,
      ),
    );
    await harness.run(
      `{ session.act({ kind: 'pause' }); session.open({ ...${STATE}.run, seed: '2' }, [{ kind: 'goTo', timeUs: 3e6 }]) }`,
    );
    await until("state.run.seed === '2' && state.outline !== null && page.nowUs === 3e6 && state.hasActed");
    await harness.run('session.open(given)', { ...RUN, ...scenario('system: chord\nnodes: many') });
    await until('state.openError !== null');
    harness.note('refused', await harness.outline('dialog'));
    await button('Close').last().click();
    await harness.run('session.open(given)', RUN);
    await until("state.run.scenario.file === 'folder/ring.yaml' && !state.hasActed && state.openError === null");
    await open(scenario('system: chord\nnodes: many'));
    harness.note('failed', await harness.outline('.failure'));
    await harness.pin('workers');
  });

  it('knows whether an address still gives its run', async () => {
    const { events, fingerprint } = stateOf(ring());
    const isOther = async (changes: object) => {
      await open({ event: events, fingerprint, ...changes });
      return harness.run(`${STATE}.hasDiverged`);
    };
    expect([
      await isOther({}),
      await isOther({ fingerprint: 'another' }),
      await isOther({ fingerprint: null }),
    ]).toEqual([false, true, false]);
    await isOther({});
    await harness.page.keyboard.press('ArrowRight');
    await until(`page.events === ${events + 1}`);
    expect(await harness.run(`${STATE}.hasDiverged`)).toBe(false);
  });

  it('has the keys of the terminal, but not where the reader types', async () => {
    await open();
    await harness.run('{ session.worker.call = async (request) => calls.push(request.action ?? request) }');
    for (const key of [' ', 'ArrowRight', 'ArrowLeft', '!', 'y', 'l', ')', '(', 'Escape'])
      await harness.page.keyboard.press(key);
    await harness.page.getByRole('tab', { name: 'Log' }).dispatchEvent('click');
    await harness.page.getByLabel('Filter').press('y');
    harness.note('keys', (await harness.calls()).map((call) => JSON.stringify(call)).join('\n'));
    await harness.run(
      "session.change({ page: { ...session.getSnapshot().page, notice: { text: 'A notice.', tone: 'good' } } })",
    );
    harness.note('notice', await harness.outline('.notice'));
    await harness.pin('keys');
  });

  it('an author orders, deletes and restores stops, and has one run', async () => {
    const click = (name: string | RegExp) => button(name).first().dispatchEvent('click');
    const look = async (name: string, selector = '.author') => {
      await harness.page.locator('.author[aria-busy=false]').waitFor({ state: 'attached' });
      harness.note(
        name,
        `${await harness.outline(selector)}focus: ${await harness.run('(document.activeElement.labels?.[0] ?? document.activeElement).textContent.slice(0, 20)')}`,
      );
    };
    const add = async (title: string) => {
      await harness.page.locator('body').dispatchEvent('keydown', { key: 'b' });
      await harness.page.locator('.author[aria-busy=false] form').waitFor();
      await harness.page.getByLabel('Title', { exact: true }).fill(title);
    };
    await open({ event: 20 });
    await harness.run("session.act({ kind: 'select', peer: 0 })");
    await harness.page.locator('.menu button', { hasText: 'Add a step here' }).dispatchEvent('click');
    await look('a new stop');
    await click('Done');
    await harness.page.getByText('Give the step a title.').waitFor();
    await look('without a title', '.mistake');
    await click('All steps');
    await look('the list');
    await click(/No title yet/);
    await harness.page.getByLabel('Title', { exact: true }).fill('First');
    await harness.page.locator('.mistake').waitFor({ state: 'detached' });
    await click('Add choices');
    for (const [name, choices] of [
      ['Remove', 1],
      ['Undo', 2],
    ] as const) {
      await click(name);
      await soon(async () => expect(await harness.page.locator('.options fieldset').count()).toBe(choices));
    }
    const hides = harness.page.getByLabel('Hide messages');
    const kept = (code: string) =>
      harness.run(
        `JSON.parse(localStorage.getItem('peerscope.' + web['lesson/author/storage'].draftKey(${STATE}.run)))${code}`,
      );
    for (const _ of [1, 2]) {
      await hides.dispatchEvent('click');
      harness.note(`hides: ${await hides.isChecked()}`, await kept('.stops[0].hide'));
    }
    await click('All steps');
    await harness.run("session.act({ kind: 'select', peer: null })");
    await add('Second');
    await look('no selection', '.head, form > .hint');
    await click('Done');
    await click(/^Put “Second” before/);
    await look('swapped', '.stops');
    await click('Save …');
    await harness.page.getByText('Choices need a question.').waitFor();
    await look('saving finds the mistake', '.head, .mistake');
    await click('Delete');
    await look('deleted', '.stops, .author [role=status]');
    await click('Undo');
    await look('restored', '.stops, .author [role=status]');
    await click(/First/);
    await click('Delete');
    await harness.page.getByLabel('Title of the lesson').fill(`Ü 1: ${'long '.repeat(20)}`);
    await click('Save …');
    const [download] = await Promise.all([harness.page.waitForEvent('download'), click('Save as a file')]);
    await harness.page.getByText('Saved as').waitFor();
    harness.note(download.suggestedFilename(), await harness.outline('dialog'));
    await harness.page.locator('dialog .choices button').click();

    await harness.run("session.act({ kind: 'goTo', timeUs: 0 })");
    await until('page.nowUs === 0 && page.seekProgress === null');
    await harness.run("session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } })");
    await until('page.branches.length === 2');
    await click('Add a step here');
    await harness.page.locator('.author .mistake').waitFor();
    await look('in another run', '.author .mistake, header .back');
    await harness.page.locator('.author .head').getByText('Close').dispatchEvent('click');
    await click('Continue my lesson');
    await look('back at the last stop', '.stops, .timeline .now > strong, header .back');
    await click('Discard');
    harness.note('discard', await harness.outline('dialog'));
    await click('Cancel');
    await harness.page.locator('dialog').waitFor({ state: 'detached' });
    await click('Discard');
    await harness.page.locator('dialog .main').click();
    await harness.page.locator('.author').waitFor({ state: 'detached' });
    expect(await kept('')).toBeNull();
    await harness.pin('author');
  });

  it('an author is told if the browser keeps no draft', async () => {
    await harness.run('localStorage.clear()');
    await open();
    await harness.run("{ Storage.prototype.setItem = () => { throw new Error('full') } }");
    await harness.page.locator('.menu button', { hasText: 'Add a step here' }).dispatchEvent('click');
    await harness.page.getByText('This browser does not keep the draft.').waitFor();
    await soon(async () => expect(await asksToStay(harness.page)).toBe(true));
    await button('Delete').dispatchEvent('click');
    expect(await button('Try the lesson').isDisabled()).toBe(true);
    expect(await button('Save …').isDisabled()).toBe(true);
  });

  it('keeps the values of controls in the address of its own scenario', async () => {
    await harness.page.goto('https://course.example/run.html?set=a=1&set=b=2');
    const [withAddress, writeAddress] = ['applyUrlOverrides', 'writeUrlOverrides'].map(
      (name) => `web['play/url'].${name}`,
    );
    const run = { ...RUN, overrides: ['b=2', 'c=3'], event: 5, fingerprint: 'f' };
    const written = (changes: object) =>
      harness.run(`(${writeAddress}(given), location.search)`, { ...RUN, overrides: ['d=4'], ...changes });
    expect(await harness.run(`${withAddress}(given)`, { ...run, recording: 'text' })).toEqual({
      ...run,
      recording: 'text',
    });
    expect(await written({})).toBe('?set=a=1&set=b=2');
    expect(await harness.run(`${withAddress}(given)`, run)).toEqual({ ...RUN, overrides: ['c=3', 'a=1', 'b=2'] });
    expect([await written(scenario('another')), await written({})]).toEqual(['?set=a=1&set=b=2', '?set=d%3D4']);
  });
});
