import fs, { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lessonEntries, listRuns, loadSiteRun, type SiteRun } from '../../../../extensions/web/cli/contents.ts';
import { systems as shipped } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../../support/cli/small-course.ts';
import { systems } from '../../../support/systems/greeters.ts';

const folder = temporaryFolder();

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

test('originals come first, runs of papers last, and hunts have no page', () => {
  const text = (title: string) => `# Shows: ${title}.\nsystem: greeters\nduration: 1s\n`;
  write({
    'runs/papers/a.yaml': text('a paper'),
    'runs/b.yaml': text('b'),
    'runs/a.yaml': text('a'),
    'runs/originals/z.yaml': text('the original'),
    'runs/hunt/a.yaml': text('a hunt'),
    'runs/check/a.yaml': text('a check'),
    'runs/studies/a.yaml': 'study: a?',
    'runs/notes.txt': '',
  });
  const runs = listRuns(join(folder, 'runs'), systems, () => {});
  expect(runs.map(({ name, title, system, lesson }) => [name, title, system, lesson])).toEqual([
    ['originals/z', 'The original', 'greeters', null],
    ['a', 'A', 'greeters', null],
    ['b', 'B', 'greeters', null],
    ['papers/a', 'A paper', 'greeters', null],
  ]);
  expect(runs[0].run).toMatchObject({ scenario: { file: 'z.yaml', text: text('the original') }, recording: null });
});

test('a scenario or recording that cannot be read is left out, with the reason', () => {
  const folder = join(temporaryFolder(), 'scenarios');
  mkdirSync(folder);
  writeFileSync(join(folder, 'good.yaml'), 'title: Good\nsystem: gossip\nduration: 1s\n');
  writeFileSync(join(folder, 'bad.yaml'), 'system: gossip\nduration: soon\n');
  writeFileSync(join(folder, 'cut.recording'), 'peerscope-recording: 1\n');
  const reasons: string[] = [];
  expect(listRuns(folder, shipped, (reason) => reasons.push(reason)).map(({ title }) => title)).toEqual(['Good']);
  expect(reasons).toEqual([
    expect.stringContaining('2:11: duration: found "soon"'),
    expect.stringContaining('cut.recording: the recording is incomplete'),
  ]);
});

describe('the first page', async () => {
  await writeCourse(folder, { 'lessons/plain': draft('title: No stops', '  []\n') });

  test('the first page lists a lesson with the sums of its parts, and the others behind the course', () => {
    writeFiles(folder, { 'lessons/patience.yaml': SCENARIO });
    const runs = listRuns(join(folder, 'lessons'), systems, expect.unreachable);
    const partsOf = (...names: readonly string[]) =>
      names.map((name) => ({ id: runs.find((run) => run.name === name)?.lesson?.id, address: `${name}.html` }));
    const entriesOf = (all: readonly SiteRun[]) => lessonEntries(all, ({ name }) => `${name}.html`);
    const system = 'greeters';
    expect(entriesOf(runs)).toEqual({
      course: [
        {
          title: 'Waiting',
          number: 1,
          system,
          stops: 3,
          minutes: 5,
          parts: partsOf('first', 'second'),
        },
      ],
      extras: [
        {
          title: 'More',
          number: null,
          system,
          stops: 1,
          minutes: null,
          parts: partsOf('extra'),
        },
      ],
    });
    const details = { number: 1 };
    const other = (run: SiteRun) => ({ ...run, system: 'other', lesson: { ...run.lesson, details } }) as SiteRun;
    expect(entriesOf(runs.map((run) => (run.name === 'first' ? other(run) : run))).course).toMatchObject([
      { system: null, minutes: 3 },
    ]);
  });

  test('runs to play with come before the originals, and those of papers after all others', () => {
    const names = ['play/b', 'play/c', 'originals/a', 'a', 'z', 'papers/a'];
    writeFiles(join(folder, 'ranked'), Object.fromEntries(names.map((name) => [`${name}.yaml`, SCENARIO])));
    expect(listRuns(join(folder, 'ranked'), systems, expect.unreachable).map(({ name }) => name)).toEqual(names);
  });
});

test('a recording has its seed and its edits on its page', async () => {
  const text = `peerscope-recording: 1\nfile: a.yaml\nseed: '5'\noverrides: [title=Edited]\nmoments: []\nscenario: ${JSON.stringify(SCENARIO)}\n`;
  await writeCourse(folder, { edited: text });
  const bytes = fs.readFileSync(join(folder, 'edited.recording'));
  expect(loadSiteRun('edited.recording', bytes, systems)).toMatchObject({
    name: 'edited',
    lesson: null,
    run: { seed: '5', overrides: ['title=Edited'], recording: bytes.toString() },
  });
});
