import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { Harness } from '../harness.ts';
import { RING, RUN } from '../states.ts';

const PLAY = `${RING}play:
  controls:
    Peers: { set: nodes, values: [4, 5] }
    Bits: { set: config.idBits, values: [6, 7] }
  challenges:
    Five: { task: Take five., start: { Bits: 7 }, move: Peers, goal: { lookups correct: { at least: 50% } }, solution: { Peers: 5 } }
`;

describe.skipIf(executablePath === undefined)('the page', () => {
  const harness = new Harness('https://course.example/run.html');
  const until = (code: string) =>
    harness.page.waitForFunction(`{ const state = session.getSnapshot(); const { page } = state; ${code} }`);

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

  it('plays each position of the controls to its end, and keeps the run before', async () => {
    await open(PLAY);
    await harness.show('lesson/next NextLessonLink', { next: null });
    await harness.run(
      "{ window.store = new web['play/store'].PlayStore(session, session.getSnapshot().playable); window.stopPlay = store.start() }",
    );
    const step = async (name: string, code: string) => {
      const first = await harness.run(
        `{ ${code}; const { positions, progress, isAhead } = store.getSnapshot(); return { positions, progress, isAhead }; }`,
      );
      await until(
        'const now = store.getSnapshot(); now.progress === null && (now.error !== null || (!now.isAhead && page.seekProgress === null))',
      );
      const facts = `{ const { positions, before, now, solved, guess, error: refusal, challenge } = store.getSnapshot(); const { run, page } = session.getSnapshot();
        const short = (tried) => tried && [tried.positions, tried.live, tried.changes, tried.guess, tried.expectations.length];
        return { positions, before: short(before), now: short(now), solved: solved.length, guess, refusal: refusal?.slice(0, 40), challenge: challenge?.title, overrides: run.overrides, us: page.nowUs, playing: page.playing }; }`;
      harness.note(name, `${JSON.stringify(first)}\n${JSON.stringify(await harness.run(facts))}`);
    };
    const changed = (code: string) =>
      `await new Promise((resolve) => { const stop = store.subscribe(() => (stop(), resolve())); ${code} })`;
    await step('the start', '');
    await harness.run("session.act({ kind: 'goTo', timeUs: 3e6 })");
    await until('page.nowUs === 3e6 && page.seekProgress === null');
    await step('a guess and two moves', "store.setGuess('75'); store.move(1, 1); store.move(0, 1)");
    await step('the same again', 'store.move(0, 1)');
    await step(
      'a change by hand',
      changed("session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } })"),
    );
    await step('a challenge', 'store.choose(store.getSnapshot().play.challenges[0])');
    // This page has no URL for its run, so a reload would drop the challenge.
    expect(await harness.run('store.getSnapshot().isUnsaved')).toBe(true);
    await step('no challenge', 'store.choose(null)');
    expect(await harness.run('store.getSnapshot().isUnsaved')).toBe(false);
    await step(
      'a file with the same scenario',
      changed("session.open({ ...session.getSnapshot().run, overrides: ['nodes=5'] })"),
    );
    await step('values without a run', "store.restart(['nodes=many'])");
    await step('a run again', 'store.restart([])');
    await harness.pin('playing');
    await harness.run(
      "{ stopPlay(); store.subscribe(() => calls.push('changed')); session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } }) }",
    );
    await until('page.injections.length === 1');
    expect(await harness.calls()).toEqual([]);
  });
});
