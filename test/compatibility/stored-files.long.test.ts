/**
 * What users stored with an earlier release opens, whole, and stays unchanged. The table has a row
 * for each format and each of its variants; `checks/` says what "whole" means for each kind of file.
 *
 * No row says whether its run is still the same, since any fix may change that. The checks compare
 * with the fingerprint in the file.
 */
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { report, trace } from './checks/exports.ts';
import { hunt, study } from './checks/journals.ts';
import { link, liveLog, page, recording } from './checks/recordings.ts';
import { savedData } from './checks/saved-data.ts';
import { finding, keyScript, scenario } from './checks/scenarios.ts';
import { progress, submissions } from './checks/students.ts';
import { Release } from './release.ts';

/** By the release that wrote it: what the file is, its check, its path in `old/<release>/`, and what the check needs. */
const STORED_FILES = {
  '0.1.0': [
    ['a recording', recording, 'gossip-zombie.recording'],
    ['a recording with other identifiers', recording, 'chord-churn.recording'],
    ['a recording with `config.files`', recording, 'supernode-crossed-answers.recording'],
    ['a finding', finding, 'gossip-no-flicker.yaml'],
  ],
  '0.2.0': [
    ['a recording with changes and bookmarks', recording, 'recordings/lesson.recording'],
    ['a recording with transfers', recording, 'recordings/transfers.recording'],
    ['a page', page, 'page/lesson-4ec9504.html'],
    ['a link to a scenario', link, 'link/small.txt'],
    ["a hunt's journal", hunt, 'hunt/journal.ndjson'],
    ['a study', study, 'study'],
    ['a report of format 2', report, 'scenarios/supernode.report.json', { scenario: 'scenarios/supernode.yaml' }],
  ],
  '0.4.0': [
    ['a recording with data files', recording, 'recordings/data-files.recording'],
    ['a lesson', recording, 'lesson/lesson.recording'],
    ['a submission in a page', page, 'page/jose-lesson.html'],
    ['submissions', submissions, 'sheets', { against: 'sheets-task', grades: 'outputs/marks.csv' }],
    ['progress', progress, 'lesson/progress-lessons.json', { lesson: 'sheets-task/02-a-peer-joins.recording' }],
    ['a trace of format 2', trace, 'outputs/disk.trace.ndjson', { scenario: 'scenarios/disk.yaml' }],
  ],
  '0.5.0': [
    ['a live log', liveLog, 'live/supernode.recording'],
    ['a live log with a repair', liveLog, 'live/chord-repair.recording'],
    ['outputs of hosted code', recording, 'hosted/counter.recording', { systems: 'hosted/system.ts' }],
    ['outputs of a program', recording, 'maelstrom/broadcast.recording'],
    ['saved data without a format', savedData, 'live/saved.json'],
  ],
  '0.6.0': [
    ['an appended live log', liveLog, 'live/chord.recording'],
    ['a live log whose command was killed', recording, 'live/killed.recording'],
    ['a live log whose last line is torn', recording, 'live/torn.recording'],
    ['saved data of format 2', savedData, 'live/saved.json'],
    ['typed answers', submissions, 'submissions', { grades: 'outputs/grades.csv' }],
    [
      'progress with typed answers',
      progress,
      'lesson/progress-lessons.json',
      { lesson: 'lesson/chord-homework.recording' },
    ],
  ],
  '0.8.0': [
    ['a live log of format 4', liveLog, 'live/chord.recording'],
    ['outputs of format 2', recording, 'hosted/echo.recording', { systems: 'hosted/system.ts' }],
    ['a branch that outlasts its scenario', recording, 'branches/beyond.recording'],
    ['a study whose runs a later fix changed', study, 'corrected-study'],
  ],
  '0.9.0': [
    ['a study of several scenarios', study, 'study/out'],
    ['submissions for lesson 10', submissions, 'submissions', { grades: 'outputs/grades.csv' }],
  ],
  '0.10.0': [['a study that a JSON file describes', study, 'study/out']],
  '0.11.0': [
    ['a lecture', recording, 'lectures/ring.recording'],
    ['a link to a lecture', link, 'lectures/ring.link'],
  ],
  '0.17.0': [
    ['a draft with its scenario', recording, 'drafts/inline.recording'],
    ['a draft beside its scenario', recording, 'drafts/beside.recording'],
  ],
  '0.18.0': [
    ['a judge that keeps records', recording, 'mistakes/kept-records.recording', { systems: 'mistakes/systems.mjs' }],
    ['a mistake that is accepted now', recording, 'mistakes/no-verdict.recording', { systems: 'mistakes/systems.mjs' }],
  ],
  '0.20.0': [
    ['a recording with a data file', recording, 'runs/data.recording'],
    ['a recording whose data file is refused now', recording, 'data/trace.recording'],
    ['a recording with guesses about its data files', recording, 'data/guesses.recording'],
    ['a recording with a cut title and an ambiguous `join`', recording, 'data/spellings.recording'],
    ['a recording with an empty graph', recording, 'data/embedded.recording'],
    ['a recording with `commission`', recording, 'spellings/commission.recording'],
    ['a recording with `filesUseLinks`', recording, 'spellings/links-true.recording'],
    ['a recording with `violated for good`', recording, 'spellings/for-good.recording'],
    ['a lecture', recording, 'lectures/ring.recording'],
    ['a lecture that drops a message', recording, 'lectures/pinned.recording'],
    ['a lecture that crashes a missing process', recording, 'lectures/gone.recording'],
    ['a lesson', recording, 'lessons/quiz.recording'],
    ['a lesson with former panels', recording, 'spellings/panels.recording'],
    ['a draft of a lesson', recording, 'lessons/draft.recording'],
    ['a page', page, 'links/pinned.html'],
    ['a link to a lecture', link, 'links/pinned.link'],
    ['submissions', submissions, 'submissions', { against: 'lessons', grades: 'grades.csv' }],
    ['progress', progress, 'lessons/progress-lessons.json', { lesson: 'lessons/quiz.recording' }],
    ['a live log', liveLog, 'live/chord.recording'],
    ['saved data', savedData, 'live/saved.json'],
    ['outputs of hosted code', recording, 'hosted/counter.recording', { systems: 'hosted/system.ts' }],
    [
      'outputs of code that has changed',
      recording,
      'changed-code/counter.recording',
      { systems: 'changed-code/system.ts' },
    ],
    ['outputs of a program', recording, 'maelstrom/broadcast.recording'],
    ["a hunt's journal", hunt, 'hunt/out/journal.ndjson'],
    ['a finding', finding, 'hunt/out/supernode-no-wrong-location.yaml'],
    ['a study', study, 'study/results'],
    ['a scenario with `version`', scenario, 'lectures/pinned.yaml'],
    ['a key script with `version`', keyScript, 'lectures/ring.keys', { scenario: 'lectures/ring.yaml' }],
  ],
};

const folder = temporaryFolder();

describe.each(Object.entries(STORED_FILES))('of release %s', (version, rows) => {
  test.each(rows)('%s opens', async (_, check, path, options = {}) => {
    const release = new Release(version, folder);
    const before = release.readAll();
    await check(release, path, options);
    expect(release.readAll()).toEqual(before);
  });
});
