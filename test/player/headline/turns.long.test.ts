/** Reads the screen as a viewer does, and compares what its parts are about. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../sim/base/time.ts';
import { CHURN_AND_LOSS, openLargeRing } from '../../support/ui/large-ring.ts';
import { MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const FRAME_MS = 500;

/** The peers that the ring names with an event. */
const listNamedEvents = (ring: string) =>
  [...ring.matchAll(/(n\d+) (?:crashed|joined|joining|left|leaving)/g)].map(([, name]) => name);

/** Checks that all parts of the frame have the subject of the headline, and returns that subject. */
function readSubject(run: ReturnType<typeof openScenario>): string {
  const screen = run.screen();
  const rows = screen.split('\n');
  const { followed, scene, closeUp, texts } = run.view();
  const caption = /Close-up: (.*?) ─/.exec(screen)?.[1];
  const inCloseUp = closeUp.peers.map(({ label }) => label);
  const lower = rows.findIndex((row) => /^ (Steps|What happened)/.test(row));
  const ring = rows.slice(4, lower).map((row) => row.split('│')[0]);
  const inSteps = (scene.steps ?? []).flatMap(({ from, to }) => [texts.name(from), texts.name(to)]);
  const onRoute = [...inCloseUp, ...inSteps, texts.name(followed?.issuer ?? closeUp.centre)];
  expect(onRoute, screen).toEqual(expect.arrayContaining(listNamedEvents(ring.join('\n'))));
  expect(/Steps/.test(screen) && /What happened/.test(screen), screen).toBe(false);

  const [, name, verb] = /^ (n\d+) (crashed|joined) (?:just now|\d+s ago)/.exec(rows[2]) ?? [];
  if (name !== undefined) {
    expect(caption, screen).toMatch(new RegExp(`^${name} `));
    expect(ring.join(), screen).not.toMatch(/ asks|key \d/);
    const events = rows.slice(lower).flatMap((row) => /^ +\d+:\d\d ▾ (n\d+)/.exec(row)?.[1] ?? []);
    expect(rows[lower], screen).toMatch(/^ What happened/);
    expect(events.filter((each) => each !== name)).toEqual([]);
    return `${name} ${verb}`;
  }
  const issuer = texts.name(followed.issuer);
  expect(rows[2], screen).toContain(issuer);
  expect(rows[lower], screen).toMatch(/^ Steps/);
  // The table of files takes the place of the close-up.
  if (caption !== undefined) expect(caption, screen).toMatch(/^around key|^at the wrong result/);
  const [, key] = /up key (\d+)/.exec(rows[2]) ?? [];
  if (key !== undefined) expect(screen).toMatch(new RegExp(`key ${key} belong`));
  return `request ${followed.id}`;
}

/** Plays, and returns each subject with the seconds for which it has stayed. The last one is not over, and is left out. */
function watch(run: ReturnType<typeof openScenario>, seconds: number) {
  const stays: { subject: string; seconds: number }[] = [];
  run.session.act({ kind: 'play' });
  while (run.view().nowUs < seconds * SECOND) {
    run.session.driver.elapse(FRAME_MS, () => false);
    if (run.view().followed === null && run.view().story === null) continue;
    const subject = readSubject(run);
    if (stays.at(-1)?.subject !== subject) stays.push({ subject, seconds: 0 });
    stays[stays.length - 1].seconds += FRAME_MS / 1000;
  }
  return stays.slice(0, -1);
}

test('in the first two minutes of chord-churn, each frame has one subject, which stays for four seconds or more', () => {
  const stays = watch(openScenario('chord-churn', { size: SMALL }), 120);
  expect(stays.filter(({ seconds }) => seconds < 4)).toEqual([]);
  const kinds = stays.map(({ subject }) => /request|crashed|joined/.exec(subject)[0]);
  expect(new Set(kinds)).toEqual(new Set(['request', 'crashed', 'joined']));
});

test('a large screen has one subject too, and requests keep a good part of the time under heavy churn', () => {
  const stays = watch(openLargeRing([...CHURN_AND_LOSS, 'workload={ lookup: { rate: 8/s } }'], { size: MIDDLE }), 50);
  const ofRequests = stays.filter(({ subject }) => subject.startsWith('request'));
  expect(stays.filter(({ seconds }) => seconds < 4)).toEqual([]);
  expect(ofRequests.length / stays.length).toBeGreaterThan(0.4);
});
