import { expect, it } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import { diskWith } from '../../support/ui/memory-disk.ts';
import { bookmark, crashOf, GREETINGS, loaded, open } from '../open.ts';
import { learning, recordingOf, replaying, stopAt } from '../recorded.ts';

const ACTIONS: Record<string, SessionAction> = {
  note: bookmark('One'),
  delete: { kind: 'deleteBookmark', index: 0 },
  crash: { kind: 'whatIf', action: crashOf('greeter-1') },
  trunk: { kind: 'switchTo', timeline: 0 },
  save: { kind: 'save', path: 'a.yaml', mayReplace: true },
  record: { kind: 'record', path: 'b.recording', mayReplace: true },
};
const parse = (names: string) => names.split(' ').map((name) => ACTIONS[name]);

function openWithDisk() {
  const disk = diskWith({ scenario: loaded(GREETINGS).scenario });
  const opened = open(GREETINGS, { recordings: disk, save: () => true });
  opened.goTo(1.5);
  return { disk, ...opened };
}

it.each([
  ['crash', false],
  ['note', true],
  ['note delete', false],
  ['crash note trunk', true],
  ['crash note save', true],
  ['note record', false],
  ['record crash note trunk', false],
])('after %s, edits are unsaved: %s', (names, isUnsaved) => {
  expect(openWithDisk().act(...parse(names)).hasUnsavedEdits).toBe(isUnsaved);
});

it('a recording of one branch does not save the bookmarks of another', () => {
  // In a lesson, only the branch on the screen is recorded.
  const { act } = learning(recordingOf([stopAt(8, 1.5, { title: 'A' })]));
  expect(act(...parse('record crash note')).hasUnsavedEdits).toBe(false);
  expect(act(ACTIONS.trunk).hasUnsavedEdits).toBe(true);
});

it('a recording that cannot be written saves nothing', () => {
  const { act, disk, wait } = openWithDisk();
  disk.refuse('the disk is full');
  act(...parse('note record'));
  expect(wait(10_000).hasUnsavedEdits).toBe(true);
});

it('the bookmarks of a replayed file are saved, and their deletion is not', () => {
  const lecture = { startUs: 0, earlier: [], later: [] };
  const { act, goTo } = replaying({ ...recordingOf([stopAt(8, 1.5, { title: 'Old' })]), lecture });
  expect(goTo(1.5).hasUnsavedEdits).toBe(false);
  expect(act(ACTIONS.delete).hasUnsavedEdits).toBe(true);
});

it('a download saves the edits so far, and no later one', () => {
  const { act, session, state } = openWithDisk();
  act(ACTIONS.note);
  session.savedEdits.update();
  expect(state().hasUnsavedEdits).toBe(false);
  expect(act(ACTIONS.note).hasUnsavedEdits).toBe(true);
});
