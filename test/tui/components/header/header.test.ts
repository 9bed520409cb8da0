import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SPEEDS } from '../../../../player/pacing/speed.ts';
import { findTimeAt, Header } from '../../../../tui/components/header/header.tsx';
import type { HeaderProps } from '../../../../tui/components/header/props.ts';
import { openScenario, SMALL } from '../../../support/ui/open-scenario.ts';
import { renderPart, unstyled } from '../../render-part.ts';

const { ui, state } = openScenario('demo/chord', { size: SMALL }).dashboard.getSnapshot();

/** What stays the same while a user watches a run. */
const anyScreen = fc.record({
  form: fc.constantFrom('compact', 'tall', 'calm'),
  columns: fc.integer({ min: 80, max: 160 }),
  title: fc.string({ unit: fc.constant('x'), minLength: 1, maxLength: 90, size: 'max' }),
  durationUs: fc.constantFrom(30e6, 60e6, 600e6, 7200e6),
  speed: fc.constantFrom(...SPEEDS),
});

/** What changes meanwhile. */
const anyMoment = fc.record({
  progress: fc.double({ min: 0, max: 1, noNaN: true }),
  playing: fc.boolean(),
  direction: fc.constantFrom(1, -1),
  isStepping: fc.boolean(),
  lagging: fc.boolean(),
  isBranch: fc.boolean(),
  recording: fc.constantFrom(null, 'kept'),
  note: fc.option(fc.constantFrom('Short', 'word '.repeat(60))),
});

function toProps({ form, columns, title, durationUs, speed }, moment): HeaderProps {
  const { progress, playing, direction, isStepping, lagging, isBranch, recording, note } = moment;
  const lecture = note && { bookmarks: [{ title: 'Title', note }], boundary: null };
  const view = {
    ...state.view,
    about: { ...state.view.about, title, durationUs },
    nowUs: Math.floor(progress * durationUs),
    timeline: isBranch ? { ...state.view.timeline, id: 1, name: 'branch 1' } : state.view.timeline,
  };
  const pace = { ...ui.pace, playing, direction, speed };
  const size = { columns, rows: 24 };
  return {
    form,
    columns,
    view,
    ui: { ...ui, size, pace, isStepping, lecture },
    activity: { ...state, lagging, recording },
  };
}

const drawRows = (props: HeaderProps) => unstyled(renderPart(Header, props, props.columns)).split('\n');
const TRACK = /━*●─*(?= \d)/;

/** The track, as a user sees it. */
function readTrack(props: HeaderProps) {
  const rows = drawRows(props);
  const y = rows.findIndex((row) => TRACK.test(row));
  const { index, 0: cells } = TRACK.exec(rows[y]);
  return { y, first: index, last: index + cells.length - 1 };
}

test('playing, pausing, stepping, a branch, a recording and a note leave the track where it is', async () => {
  await fc.assert(
    fc.property(anyScreen, anyMoment, anyMoment, (screen, before, after) => {
      expect(readTrack(toProps(screen, after))).toEqual(readTrack(toProps(screen, before)));
    }),
  );
});

test('clicks on the ends of the drawn track lead to the ends of the run', async () => {
  await fc.assert(
    fc.property(anyScreen, anyMoment, (screen, moment) => {
      const props = toProps(screen, moment);
      const { y, first, last } = readTrack(props);
      const times = [first - 1, first, last, last + 1].map((x) => findTimeAt(props, x, y));
      expect(times).toEqual([null, 0, screen.durationUs, null]);
    }),
    { numRuns: 40 },
  );
});
