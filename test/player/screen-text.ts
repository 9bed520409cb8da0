/** The state of a session as lines of text: everything that a screen shows. */

import { speedText } from '../../player/pacing/speed.ts';
import type { SessionState } from '../../player/session/state.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { whatIfChoices } from '../../player/view-model/what-if-menu.ts';
import { inLine, linesOf } from '../support/lines-of.ts';

/** What every screen shows, without the parts of `partLines`. */
export function screenLines(state: SessionState): readonly string[] {
  const { view, pace, selected, lesson, lecture, notice, alert, explanation, seekProgress, ...rest } = state;
  const { hasUnsavedEdits: _, ...activity } = rest;
  const next = notice?.next === undefined ? '' : `, next ${inLine(notice.next)}`;
  return [
    `${view.timeline.name}, event ${view.events} at ${view.nowUs / 1e6} s${view.finished ? ', the end' : ''}`,
    `${pace.playing ? 'plays' : 'paused'}, ${pace.direction === 1 ? 'forward' : 'back'}, ${speedText(pace.speed)}`,
    `now: ${view.sentence}`,
    `activity: ${inLine({ travelling: seekProgress, ...activity })}`,
    ...(selected === null ? [] : [`selected: ${view.peers[selected].name}`]),
    ...(lesson === null
      ? []
      : [
          `lesson: ${inLine({ stop: lesson.state.stop, isOver: lesson.state.isOver, from: lesson.from, opened: lesson.opened })}`,
        ]),
    ...(lecture === null
      ? []
      : [`lecture: ${inLine({ ...lecture, bookmarks: lecture.bookmarks.map(({ title }) => title) })}`]),
    ...(notice === null ? [] : [`notice (${notice.tone}): ${notice.text}${next}`]),
    ...(alert === null ? [] : linesOf('finding', alert)),
    ...(explanation === null ? [] : [`why: ${explanation.question}`]),
  ];
}

/** A part of the view model, such as `counts`, or the menu "What if …?". */
export function partLines({ view, selected }: SessionState, part: string): readonly string[] {
  if (part === 'menu') {
    return whatIfChoices({ selected, marked: [], message: null }, view).map(
      ({ key, text, obstacle }) => `${key}  ${text}${obstacle === null ? '' : ` (${obstacle})`}`,
    );
  }
  return linesOf(part, view[part as keyof ViewModel]);
}
