/** The contract violation or the violated properties, each with a command that reproduces it. */

import { escapeLine } from '../../sim/base/escape.ts';
import { formatFlowWithin } from '../../sim/base/flow-style.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Report } from '../../sim/report/report.ts';
import type { ViolationReport } from '../../sim/report/violations.ts';
import { hangingIndent, paragraph, type ReportLayout } from './layout.ts';

export function contractViolationLines({ breakdown }: Report, { palette, width }: ReportLayout): readonly string[] {
  if (breakdown === null) return [];
  const { rule, description, message, input, stack, timeUs, event, command } = breakdown;
  return [
    ...paragraph(`${rule}: at ${formatDuration(timeUs)}, event ${formatNumber(event)}`, 2, width).map(palette.bad),
    ...paragraph(message, 4, width),
    ...stack.map((frame) => `      at ${frame}`),
    ...(input === null ? [] : paragraph(`on: ${input}`, 4, width)),
    ...paragraph(`contract: ${description}`, 4, width).map(palette.dim),
    '    to reproduce it:',
    `      ${command}`,
  ];
}

/** The text report shows the beginning of a state; `--json` has all of it. */
const MAX_STATES = 4;
const MAX_STATE_CHARACTERS = 400;

/** Only with `--details`: an expectation says itself what was false. */
export function violationLines({ violations }: Report, layout: ReportLayout): readonly string[] {
  return layout.details ? violations.flatMap((violation) => oneViolation(violation, layout)) : [];
}

function oneViolation(violation: ViolationReport, layout: ReportLayout): readonly string[] {
  const { property, description, source, isFailure, timeUs, event, message, command } = violation;
  const { palette, width } = layout;
  const after = event === null ? '' : `, after event ${formatNumber(event)}`;
  const expected = isFailure ? '' : ', as the scenario expects';
  const paint = isFailure ? palette.bad : palette.good;
  return [
    ...paragraph(`${property}: at ${formatDuration(timeUs)}${after}${expected}`, 2, width).map(paint),
    ...(message === null ? [] : message.split('\n').flatMap((line) => paragraph(line, 4, width))),
    ...(layout.definitions
      ? paragraph(source === null ? description : `${description} [${source}]`, 4, width).map(palette.dim)
      : []),
    ...stateLines(violation, layout),
    '    to reproduce it:',
    `      ${escapeLine(command)}`,
  ];
}

function stateLines({ states }: ViolationReport, { width }: ReportLayout): readonly string[] {
  const shown = states.slice(0, MAX_STATES);
  return [
    ...shown.flatMap(({ name, state }) =>
      hangingIndent(`${name}: `, formatFlowWithin(state, MAX_STATE_CHARACTERS), 4, width),
    ),
    ...(states.length > shown.length ? [`    and ${states.length - shown.length} more: --json`] : []),
  ];
}
