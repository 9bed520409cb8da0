/** The texts of the header's first row. */

import type { Activity } from '../../../player/session/state.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import { formatTitle } from '../../../sim/base/format.ts';
import { firstFitting, type Line, muted, plain, strong, styled } from '../../screen/spans.ts';
import { ACCENT, BAD, bold, inverted, type Span, type Style, WARN } from '../../screen/style.ts';

/** `Lookups under churn` */
export const bareTitle = ({ about }: ViewModel): Line => [strong(` ${formatTitle(about)}`)];

/** In place of the title, which is about the trunk: how the scenario of a branch differs. What does not fit is counted. */
export function fitEdits({ about: { edits } }: ViewModel, columns: number): Line {
  const short = edits.map((edit) => edit.replace(/\b(config|network|traits)\./, ''));
  const cut = short.slice(1).map((_, index) => [...short.slice(0, -index - 1), `+${index + 1} more`]);
  const titles = [edits, short, ...cut].map((each) => [styled(` ${each.join(', ')}`, bold(WARN))]);
  return firstFitting(titles, columns);
}

/** `chord (paper), seed 8` */
export const runName = ({ about }: ViewModel): Line => [
  muted(` ${about.system} (${about.variant}), seed ${about.seed} `),
];

/** `chord (variant paper)  Lookups under churn`. In a narrow row, the variant is shortened, and then omitted. */
export function fitTitle(view: ViewModel, columns: number): Line {
  const { about } = view;
  if (about.edits.length > 0) return fitEdits(view, columns);
  const namesSystem = formatTitle(about).toLowerCase().includes(about.system);
  if (view.isDemonstration && namesSystem) return bareTitle(view);
  const system = styled(` ${about.system}`, bold(ACCENT));
  const variants = [` (variant ${about.variant})`, ` (${about.variant})`, ''];
  const titles = variants.map((variant) => [system, muted(`${variant}  `), strong(formatTitle(about))]);
  return firstFitting(titles, columns);
}

/** Whether the run differs from its recording, whether it is being recorded, and which branch this is. */
export function badgeSpans({ timeline: branch }: ViewModel, { differs, recording }: Activity): Line {
  const spans: Span[] = [];
  const addBadge = (text: string, style: Style) => spans.push(styled(` ${text} `, inverted(style)), plain(' '));
  if (differs) addBadge('✗ differs', BAD);
  if (recording === 'failing') addBadge('✗ not recorded', BAD);
  if (recording === 'kept') addBadge('● rec', BAD);
  if (branch.id !== TRUNK.id) addBadge(branch.name, WARN);
  return spans;
}
