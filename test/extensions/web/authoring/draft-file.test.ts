/** Drafts of lessons: their order, their one run, their mistakes, and the way to a file and back. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  type CurrentLocation,
  type Draft,
  type DraftStop,
  emptyStop,
  placeStop,
  swapWithPrevious,
} from '../../../../extensions/web/authoring/draft.ts';
import { parseDraft, serializeDraft, validateStop } from '../../../../extensions/web/authoring/draft-file.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import type { Injection } from '../../../../player/timeline/timeline.ts';
import { systems } from '../../../../protocols/registry.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import type { Recording } from '../../../../sim/recording/recording.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';

function opened(file: string) {
  const recording = readRecording(readFileSync(file), file);
  const { scenario, overrides, seed } = recording;
  const loaded = loadScenario(scenario.text, { file, systems, overrides, stored: true, ...(seed && { seed }) });
  if (!loaded.ok) throw new Error(`${file} cannot be read`);
  return { recording, plan: loaded.plan, draft: parseDraft(recording, loaded.plan, packageJson.version) };
}

const { draft } = opened('docs/examples/course/lookup.recording');
const titles = (result: ReturnType<typeof placeStop>) =>
  'inTheWay' in result ? `not with ${result.inTheWay.title}` : result.stops.map(({ title }) => title[0]).join('');

const crashAfter = (afterEvent: number): Injection => ({
  afterEvent,
  label: 'crash 3',
  action: { kind: 'crash', who: [{ kind: 'name', name: '3' }], restartAfterUs: null, guard: false },
  entry: {},
});

function added(to: Draft, event: number, ...changes: readonly Injection[]) {
  const injections = changes.filter(({ afterEvent }) => afterEvent <= event).length;
  const timeUs = to.stops.find(({ place }) => place.event === event)?.place.timeUs ?? 0;
  const here: CurrentLocation = { origin: to.origin, changes, place: { event, injections, timeUs, look: null } };
  return placeStop(to, { ...emptyStop(to, here.place), title: 'New' }, here);
}

const LESSONS = readdirSync('scenarios/lessons').filter((name) =>
  /^(0[1578]|chord-broken|chord-homework).*\.recording$/.test(name),
);

test.each(LESSONS)('%s stays the same lesson if its author changes nothing', (name) => {
  const { recording, plan, draft } = opened(`scenarios/lessons/${name}`);
  // The browser keeps a draft as JSON.
  const text = String(serializeDraft(JSON.parse(JSON.stringify(draft)), plan));
  const trimmed = (value: Recording) =>
    JSON.parse(JSON.stringify(value, (_, each) => (typeof each === 'string' ? each.trim() : each)));
  expect(trimmed(readRecording(new TextEncoder().encode(text), name))).toEqual({
    ...trimmed({ ...recording, engine: packageJson.version }),
    // A lesson without the checksum of its results gains one.
    ended: { observed: expect.any(Object), ...recording.ended },
  });
});

test('only the steps of one moment can change places', () => {
  const together = added(draft, 263) as Draft;
  expect(titles(swapWithPrevious(together, 2))).toBe('AN5T');
  expect(titles(swapWithPrevious(together, 1))).toBe('A5NT');
});

test('a stop takes a change into the lesson, unless a later stop was made without it', () => {
  const changed = added(draft, 1250, crashAfter(1200)) as Draft;
  expect(titles(changed)).toBe('A5TN');
  expect(changed.changes.length).toBe(1);
  expect(titles(added(draft, 400, crashAfter(300)))).toBe('not with The ring has healed');
  // The run without the change is the same up to there.
  expect(added(changed, 200)).toMatchObject({ changes: changed.changes });
  expect(titles(added(changed, 1300))).toBe('not with New');
});

const choice = (text: string, because = '', right = false) => ({ text, because, right, isPeer: false });
const RIGHT = choice('Yes', '', true);

test.each<[Partial<DraftStop>, string, number | null]>([
  [{ title: ' ' }, 'title', null],
  [{ ask: '' }, 'question', null],
  [{ choices: [RIGHT] }, 'count', null],
  [{ choices: [RIGHT, choice('No')] }, 'reason', 1],
  [{ choices: [RIGHT, choice(' ', 'So.')] }, 'text', 1],
  [{ choices: [RIGHT, choice('Yes', 'So.')] }, 'different', null],
  [{ choices: [choice('Yes', 'So.'), choice('No', 'So.')] }, 'one right', null],
])('a mistake has its field: %j', (changes, rule, choice) => {
  const good = { ...draft.stops[0], choices: [RIGHT, { ...RIGHT, text: 'No', right: false, because: 'So.' }] };
  expect(validateStop(good)).toEqual([]);
  expect(validateStop({ ...good, ...changes })).toEqual([{ stop: 1, rule, choice }]);
});
