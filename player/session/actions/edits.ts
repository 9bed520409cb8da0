/** The actions that edit a lecture: they add, correct and delete bookmarks, and delete branches. */

import { readMoment } from '../../time-travel/player.ts';
import { type Bookmark, bookmarksOn, bookmarksShownOn, type PlacedBookmark } from '../../timeline/bookmarks.ts';
import { compareMoments, findFork, type Timeline, TRUNK } from '../../timeline/timeline.ts';
import type { ActionOfKind } from '../action.ts';
import type { SessionContext } from '../context.ts';
import { switchTo } from './branches.ts';

/** With the title and the question of a bookmark at this moment, it corrects that one. */
export function addBookmark(context: SessionContext, action: ActionOfKind<'bookmark'>): void {
  const { bookmarks, player, feedback } = context;
  const created = createBookmark(context, action);
  const namesakes = listNamesakes(context, created);
  const shown = action.title === '' ? [] : bookmarksShownOn(player.timeline, namesakes);
  const old = shown.findLast(({ text }) => (text.ask ?? null) === action.ask);
  const marker = { ...created, text: { ...created.text, serial: old ? old.text.serial : nextSerial(namesakes) } };
  const edited = old
    ? bookmarks.map((each) => (each.marker === old ? { ...each, marker } : each))
    : [...bookmarks, { timeline: player.timeline, marker, nextTimeline: player.nextTimelineId }];
  setBookmarks(context, edited);
  feedback.notify(old ? `Replaced the bookmark: ${marker.label}` : `Bookmark: ${marker.label}`, 'good');
}

/** Changes only the texts, so the bookmark keeps its selected process and its panel. */
export function editBookmark(context: SessionContext, { index, title, note, ask }: ActionOfKind<'editBookmark'>): void {
  const { bookmarks, player, feedback } = context;
  const old = bookmarksOn(player.timeline, bookmarks).at(index);
  if (old === undefined || isLessonStep(context, old)) return;
  const label = title || old.label;
  const isUnchanged = label === old.label && note === (old.text.note ?? '') && ask === (old.text.ask ?? null);
  if (isUnchanged) return;
  const serial = label === old.label ? old.text.serial : nextSerial(listNamesakes(context, { ...old, label }));
  const marker = { ...old, label, text: { ...old.text, title: label, note, ask, serial } };
  setBookmarks(
    context,
    bookmarks.map((each) => (each.marker === old ? { ...each, marker } : each)),
  );
  feedback.notify(`Replaced the bookmark: ${label}`, 'good');
}

function nextSerial(namesakes: readonly PlacedBookmark[]): number | undefined {
  return Math.max(0, ...namesakes.map(({ marker }) => (marker.text.serial ?? 0) + 1)) || undefined;
}

function createBookmark(context: SessionContext, { title, note, ask, panel }: ActionOfKind<'bookmark'>): Bookmark {
  const { player, selected, follower, pacer } = context;
  const { world } = player.simulation;
  const label = title === '' ? 'bookmark' : title;
  // The selected process may not have started yet at this moment.
  const look = selected === null || selected >= world.size ? null : world.process(selected).name;
  const showsSteps = follower.heldAt === null && pacer.readStep() !== null;
  const text = { title: label, note, ask, look, panel, ...(showsSteps && { showsSteps }) };
  return { kind: 'bookmark', ...readMoment(player), label, text };
}

/** The bookmarks of all timelines with the same title and moment. */
function listNamesakes(context: SessionContext, created: Bookmark): readonly PlacedBookmark[] {
  return context.bookmarks.filter(
    ({ marker }) =>
      marker.label === created.label && compareMoments(marker, created) === 0 && !isLessonStep(context, marker),
  );
}

function isLessonStep({ recordings }: SessionContext, marker: Bookmark): boolean {
  return recordings?.lecture === null && recordings.stops.includes(marker);
}

export function deleteBookmark(context: SessionContext, index: number): void {
  const { player, bookmarks, feedback } = context;
  const deleted = bookmarksOn(player.timeline, bookmarks).at(index);
  if (deleted === undefined || isLessonStep(context, deleted)) {
    feedback.notify('The steps of a lesson cannot be deleted here.', 'warn');
    return;
  }
  setBookmarks(
    context,
    bookmarks.filter(({ marker }) => marker !== deleted),
  );
  feedback.notify(`Deleted the bookmark: ${deleted.label}`, 'good');
}

export function deleteBranch(context: SessionContext, id: number): void {
  const { player, recordings, feedback } = context;
  const branch = player.timelines.find((each) => each.id === id);
  if (branch === undefined) return;
  const parts = recordings?.remainingParts ?? [];
  if (branch === TRUNK || (parts.length === 1 && parts[0].timeline === branch)) {
    feedback.notify('The trunk and the only part of a recording cannot be deleted.', 'warn');
    return;
  }
  context.explainer.dismiss();
  player.deleteBranch(branch);
  setBookmarks(
    context,
    context.bookmarks.flatMap((each) => (each.timeline.id === id ? rescue(context, each, branch) : each)),
  );
  if (branch === player.timeline) switchTo(context, recordings?.lecture ? TRUNK.id : (branch.parent ?? TRUNK.id));
  feedback.notify(`Deleted ${branch.name}.`, 'good');
}

/** Moves a bookmark of a deleted branch to a timeline that has its moment too, if there is one. */
function rescue(
  { player, recordings }: SessionContext,
  placed: PlacedBookmark,
  branch: Timeline,
): readonly PlacedBookmark[] {
  const hasMoment = (each: Timeline) =>
    [findFork(branch, each), recordings?.findEnd(each) ?? player.furthestMoment(each)].every(
      (limit) => compareMoments(placed.marker, limit) <= 0,
    );
  const heirs = [...(recordings?.remainingParts.map(({ timeline }) => timeline) ?? []), ...player.timelines].filter(
    hasMoment,
  );
  const timeline = heirs.find((each) => bookmarksShownOn(each, [placed]).length > 0) ?? heirs.at(0);
  return timeline === undefined ? [] : [{ ...placed, timeline }];
}

function setBookmarks(context: SessionContext, bookmarks: readonly PlacedBookmark[]): void {
  context.bookmarks = bookmarks;
  context.recordings?.reviseLecture();
}
