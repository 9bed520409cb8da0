/** The state of a session as lines of text: everything that a screen shows. */

import { speedText } from '../../../session/playback/speed.ts';
import type { SessionState } from '../../../session/state.ts';
import type { Explanation } from '../../../session/view/explainer.ts';
import type { Moment } from '../../../session/view/view-model.ts';
import { choices } from '../../../session/view/what-if-menu.ts';
import { formatDuration } from '../../../sim/index.ts';
import { inLine, linesOf } from '../../lines-of.ts';

/** What every screen shows, without the parts of `partLines`. */
export function screenLines(state: SessionState): readonly string[] {
  const { moment, pace, selected, lesson, notice, finding, explanation, ...activity } = state;
  const next = notice?.next === undefined ? '' : `, next ${inLine(notice.next)}`;
  return [
    `${moment.line.name}, event ${moment.events} at ${moment.nowUs / 1e6} s${moment.finished ? ', the end' : ''}`,
    `${pace.playing ? 'plays' : 'paused'}, ${pace.direction === 1 ? 'forward' : 'back'}, ${speedText(pace.speed)}`,
    `now: ${moment.sentence}`,
    `activity: ${inLine(activity)}`,
    ...(selected === null ? [] : [`selected: ${moment.peers[selected].name}`]),
    ...(lesson === null
      ? []
      : [
          `lesson: ${inLine({ stop: lesson.state.stop, isOver: lesson.state.isOver, from: lesson.from, opened: lesson.opened, agreed: lesson.agreed })}`,
        ]),
    ...(notice === null ? [] : [`notice (${notice.tone}): ${notice.text}${next}`]),
    ...(finding === null ? [] : linesOf('finding', finding)),
    ...(explanation === null ? [] : explanationLines(explanation)),
  ];
}

export function explanationLines({ question, sentences, steps, processes }: Explanation): readonly string[] {
  return [
    question,
    ...sentences.map(({ text }) => `- ${text}`),
    ...steps.map(({ entry, text }) => `${formatDuration(entry.timeUs)}  ${text}`),
    `concerned: ${processes.join(' ')}`,
  ];
}

/** A part of the moment, such as `flights`; the menu "What if …?", or the last lines of the log. */
export function partLines({ moment, selected }: SessionState, part: string): readonly string[] {
  if (part === 'menu') {
    return choices({ selected, marked: [], message: null }, moment).map(
      ({ key, text, obstacle }) => `${key}  ${text}${obstacle === null ? '' : ` (${obstacle})`}`,
    );
  }
  if (part !== 'log') return linesOf(part, moment[part as keyof Moment]);
  const { texts, entries } = moment;
  return entries.slice(-25).map((entry) => {
    const mark = entry.mark === null ? '' : ` ${entry.mark}`;
    return `${entry.event} ${texts.name(entry.process)} ${entry.kind}: ${texts.entry(entry)}${entry.bad ? ' !' : ''}${mark}`;
  });
}
