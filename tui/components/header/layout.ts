/**
 * What stands where in the header. The timeline must not move under the user's eyes or mouse, so its
 * width depends only on the screen, the scenario and the speed. Whatever comes and goes takes room from the title.
 */

import { coversResults } from '../../layout/lecture-rows.ts';
import { firstFitting, type Line, spansWidth } from '../../screen/spans.ts';
import { PANEL_KEYS } from '../results.tsx';
import type { HeaderProps } from './props.ts';
import { fitTimeline, type Timeline } from './timeline.ts';
import { badgeSpans, bareTitle, fitEdits, fitTitle, runName } from './title.ts';

export interface HeaderLayout {
  /** It is cut where the labels begin. */
  readonly title: Line;
  /** To the right of the title, such as the badge of a branch. */
  readonly labels: Line;
  /** It ends at the right edge of the screen. */
  readonly timeline: Timeline;
}

export function arrangeHeader(props: HeaderProps): HeaderLayout {
  switch (props.form) {
    case 'compact':
      return arrangeCompact(props);
    case 'tall':
      return arrangeTall(props);
    case 'calm':
      return arrangeCalm(props);
  }
}

/** Enough for the speed, the clock and a short track. */
const MIN_TIMELINE_COLUMNS = 42;
/** However narrow the screen is, the timeline leaves this much to the title. */
const MIN_TITLE_COLUMNS = 14;

/** The timeline gets half of the row. Only on a narrow screen do the badges take from it. */
function arrangeCompact(props: HeaderProps): HeaderLayout {
  const { view, activity, columns } = props;
  const badges = badgeSpans(view, activity);
  const wanted = Math.max(Math.floor(columns / 2), MIN_TIMELINE_COLUMNS);
  const timelineColumns = Math.min(wanted, columns - MIN_TITLE_COLUMNS - spansWidth(badges));
  const title = fitTitle(view, columns - timelineColumns - spansWidth(badges) - 1);
  return { title, labels: badges, timeline: fitTimeline(props, timelineColumns) };
}

function arrangeTall(props: HeaderProps): HeaderLayout {
  const { view, activity, columns } = props;
  const badges = badgeSpans(view, activity);
  const title = fitTitle(view, columns - spansWidth(badges) - 1);
  return { title, labels: badges, timeline: fitTimeline(props, columns) };
}

/** The name of the run stands beside the title. After a long title, it follows the timeline. */
function arrangeCalm(props: HeaderProps): HeaderLayout {
  const { ui, view, activity, columns } = props;
  const title = bareTitle(view);
  const name = runName(view);
  // A lecture's note may cover the row that has these keys.
  const keys = coversResults(ui) ? PANEL_KEYS : [];
  const labels = [...keys, ...badgeSpans(view, activity)];
  if (view.about.edits.length > 0)
    return { title: fitEdits(view, columns - spansWidth(labels) - 1), labels, timeline: fitTimeline(props, columns) };

  const besideTitle = columns - spansWidth(title) - 1;
  if (spansWidth(name) <= besideTitle) {
    const fitting = firstFitting([[...labels, ...name], labels], besideTitle);
    return { title, labels: fitting, timeline: fitTimeline(props, columns) };
  }
  const timeline = fitTimeline(props, columns - spansWidth(name));
  return { title, labels, timeline: { ...timeline, afterTrack: [...timeline.afterTrack, ...name] } };
}
