/** What is made of a whole run: a trial with its figures, a saved branch, and a page with its catalogues. */
import { describe, expect, it, test } from 'vitest';
import { type PreviewResult, runPreview } from '../../session/lesson/preview.ts';
import { Checkpoints } from '../../session/playback/checkpoints.ts';
import { findFirstFailure } from '../../session/playback/first-failure.ts';
import { parseSpeed, REAL_TIME } from '../../session/playback/speed.ts';
import { type Injection, TRUNK } from '../../session/playback/timeline.ts';
import { branchScenario } from '../../session/recording/branch-scenario.ts';
import { pruneTranslations } from '../../session/recording/prune-translations.ts';
import type { Checkpoint } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';
import { BEATS, crashOf, GREETINGS, playerOf, QUIET } from './support/open.ts';
import { times } from './support/parts.ts';

const CRASH: Injection = {
  afterEvent: 8,
  action: crashOf('greeter-1'),
  label: 'crash it',
  entry: { crash: 'greeter-1' },
};

describe('a trial', () => {
  function tried(text: string, injections: readonly Injection[] = [], show: readonly string[] = []) {
    const steps = runPreview(loadText(text).plan, injections, show);
    const shares: number[] = [];
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done) return { ...(step.value as PreviewResult), shares };
      shares.push(step.value);
    }
  }

  it('has the figures of its run', () => {
    const text = `${GREETINGS}expect: [ all are up: always ]`;
    const { fingerprint, ...figures } = tried(text, [], ['round trip', 'unknown']);
    expect(fingerprint).toBe(playerOf(text, 10e6).simulation.fingerprint);
    expect(figures).toMatchInlineSnapshot(`
      {
        "expectations": [
          {
            "finding": "false at 3s: greeter-2 is missing",
            "result": "failed",
            "text": "all are up: always",
          },
        ],
        "hasPassed": false,
        "live": 3,
        "messages": 7,
        "right": 0.75,
        "shares": [],
        "shown": [
          {
            "name": "round trip",
            "unit": "us",
            "value": 70000,
          },
          {
            "name": "unknown",
            "unit": "",
            "value": null,
          },
        ],
        "unserved": 0,
      }
    `);
  });

  it('has the changes by hand at their events', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    player.inject(CRASH.action, CRASH.label, {});
    player.forward(Infinity);
    expect(tried(GREETINGS, [CRASH])).toMatchObject({ fingerprint: player.simulation.fingerprint, live: 2 });
  });

  it('pauses after 5000 events, and has no share of right answers without any', () => {
    expect(tried(BEATS.replace('1000s', '500s'))).toMatchObject({ shares: [417.02 / 500], right: null });
  });

  it('has a share if as many answers are wrong as right', () => {
    expect(tried(GREETINGS.replace(/.*at: [16]s.*\n/g, '')).right).toBe(0.5);
  });

  it('fails if the system breaks a rule', () => {
    expect(() => tried(QUIET.replace('1h', '1s, breaksAtBeat: 1'))).toThrow(/greeter-0/);
  });
});

test('the search for what went wrong looks after each 10,000 events whether it may go on', async () => {
  const player = playerOf(BEATS);
  await findFirstFailure(player, async () => {}, 10_003);
  expect(player.position.event).toBe(10_003);
});

describe('a saved branch', () => {
  const HEAD = 'system: greeters\n';
  const saved = (text: string, injections = [CRASH], overrides: string[] = [], seed?: number) =>
    branchScenario(HEAD + text, { ...TRUNK, injections }, { overrides, seed }).slice(HEAD.length);
  const ADDED = '  - { after-event: 8, crash: greeter-1 }\n';

  it.each([
    ['no script', '', `script:\n${ADDED}`],
    ['a list', 'script:\n  - { at: 1s, heal: true }\n', `script:\n  - { at: 1s, heal: true }\n${ADDED}`],
    ['one entry', 'script: { at: 1s, heal: true }\n', `script:\n  - { at: 1s, heal: true }\n${ADDED}`],
  ])('of a file with %s has a line for each change', (_, text, expected) => {
    expect(saved(text)).toBe(expected);
  });

  it('has the seed and the edits, and no anchors', () => {
    expect(saved('a: &one 1\nb: *one\nc: { 1: x }\nd: [ x, y ]\ne: 5\n', [], [' d . 1 =z', 'c.n=a=b', 'e='], 7)).toBe(
      'a: 1\nb: 1\nc: { 1: x, n: a=b }\nd: [ x, z ]\nseed: 7\n',
    );
  });

  it('keeps a long line whole', () => {
    const title = `title: ${'word '.repeat(40)}end\n`;
    expect([saved(title, []), saved(title)]).toEqual([title, `${title}script:\n${ADDED}`]);
  });

  it('cannot have a change between two events', () => {
    const save = () =>
      branchScenario(HEAD, { ...TRUNK, injections: [CRASH] }, { overrides: [], seed: undefined }, new Set([CRASH]));
    expect(save).toThrow('"crash it" struck between two events, which a script cannot say');
  });
});

test('a page keeps only the titles and lessons of its run', () => {
  const script = (id: string, json: string) => `<script type="application/json" id="${id}">${json}</script>`;
  const catalogue = {
    words: { less: '</' },
    titles: { "A ring's crash": 'a', Another: 'b', undefined: 'c', null: 'd' },
    lessons: { 'Look: at 52.': 'e', 'Look at 53.': 'f' },
  };
  const other = script('run', '{"titles":1}');
  const page = `${script('language-pt-BR', JSON.stringify(catalogue))}${other}`;
  const narrowed = (recording: string | null) =>
    pruneTranslations(page, { scenario: { text: "title: 'a ring''s\n  crash'" }, recording });
  const expected = (lessons: string) =>
    script('language-pt-BR', `{"words":{"less":"\\u003c/"},"titles":{"A ring's crash":"a"},"lessons":{${lessons}}}`) +
    other;
  expect(narrowed('note: "Look:\\nat 52."')).toBe(expected('"Look: at 52.":"e"'));
  expect(narrowed(null)).toBe(expected(''));
});

test('real time is the speed 1', () => {
  expect(REAL_TIME).toEqual(parseSpeed('1'));
});

describe('checkpoints', () => {
  const at = (events: number) => ({ events, injections: { manual: [] } }) as unknown as Checkpoint;
  const latest = (store: Checkpoints, event: number) => store.before({ event, injections: 0 })?.events;
  /** Pushes all others out of the recent ones. */
  const age = (store: Checkpoints) => times(24, () => store.keepRecent(at(1e9)));

  it.each([
    [1, 200],
    [2_000, 100],
    [1e6, 24],
  ])('of a run with a weight of %i are thinned out when they are more than %i', (weight, most) => {
    const found = [most, most + 1].map((count) => {
      const store = new Checkpoints(weight);
      for (let event = 0; event < count; event++) if (store.isDue(25)) store.keep(at(event));
      age(store);
      return latest(store, 1);
    });
    expect(found).toEqual([1, 0]);
  });

  it('of a part that was executed before are only among the recent ones', () => {
    const store = new Checkpoints(1);
    const [first, again] = [at(10), at(10)];
    for (const checkpoint of [at(0), first, again, at(5)]) if (store.isDue(25)) store.keep(checkpoint);
    expect(latest(store, 9)).toBe(5);
    age(store);
    expect(latest(store, 9)).toBe(0);
    expect(store.before({ event: 10, injections: 0 })).toBe(first);
  });

  it('come later by at most half if one was slow', () => {
    const store = new Checkpoints(1);
    store.keep(at(0), 2);
    store.keep(at(1), 100);
    expect([store.isDue(89), store.isDue(1)]).toEqual([false, true]);
  });
});
