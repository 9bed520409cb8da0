/** In any shipped scenario, at any moment and size, what the default screen shows can be read. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { plainText } from '../../player/wording/rich-text.ts';
import { briefResult, listWrong } from '../../tui/components/requests.tsx';
import type { Ui } from '../../tui/model/ui.ts';
import { isCalm } from '../../tui/model/ui.ts';
import { isDrawnWithBoxes } from '../../tui/picture/boxes/boxes.ts';
import { arrangeBoxes, arrangePicture } from '../../tui/picture/picture.ts';
import type { Size } from '../../tui/screen/surface.ts';
import { widthOf } from '../../tui/screen/width.ts';
import { SHIPPED, scenariosFor } from '../support/shipped.ts';
import { plainRows } from '../support/ui/frames.ts';
import { MIDDLE, openScenario, SMALL } from '../support/ui/open-scenario.ts';
import { listFlaws } from './picture/boxes/flaws.ts';
import { splitPanels } from './split-panels.ts';

const SCENARIOS = scenariosFor('readability');

const anySize = fc.oneof(
  fc.constantFrom(SMALL, MIDDLE),
  fc.record({ columns: fc.integer({ min: 40, max: 180 }), rows: fc.integer({ min: 12, max: 56 }) }),
);

const checked = { labels: 0, results: 0 };

/** Each text of the layout is on the screen, whole and in its place. So none covers another. */
function expectWholeLabels(lines: readonly string[], size: Size, ui: Ui, view: ViewModel): void {
  if (isDrawnWithBoxes(view.scene, size.columns)) {
    const drawn = arrangeBoxes(view, ui, size);
    expect(listFlaws(drawn), lines.join('\n')).toEqual([]);
    checked.labels += drawn.board.areas.length;
    return;
  }
  for (const { words, x, y, align } of arrangePicture(view, ui, size).texts) {
    const text = plainText(words);
    const left = Math.round(x - align * text.length);
    expect(lines[Math.floor(y / 2)].slice(left, left + text.length).trimEnd(), lines.join('\n')).toBe(text.trimEnd());
    checked.labels++;
  }
}

function expectWholeResults(lines: readonly string[], records: ViewModel['answers'], view: ViewModel): void {
  const withoutSpaces = (text: string) => text.replace(/\s/g, '');
  const entries = `\n${lines.join('\n')}`.split(/\n [✓✗–·] /).slice(1);
  // The counts of unserved requests stand above the list, and have no results.
  const requests = entries.filter((entry) => !/^[\d,]+ .*unserved/s.test(entry));
  for (const [index, shown] of requests.toReversed().entries()) {
    const record = records[index];
    const results = [
      briefResult(record, view),
      ...(record.outcome === null ? [] : [view.texts.outcome(record.outcome)]),
    ];
    expect(
      results.some((result) => withoutSpaces(shown).includes(withoutSpaces(`→ ${result}`))),
      shown,
    ).toBe(true);
    checked.results++;
  }
}

test.each(SCENARIOS)(
  '%s: no label over another, no response without its result, nothing beyond the edge',
  async (file) => {
    const { dashboard, session, view, press } = openScenario(file, { colours: 'none' });
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 1500 }),
        anySize,
        fc.option(fc.nat(2), { freq: 2 }),
        (events, size, peer) => {
          session.player.forward(Infinity, events);
          dashboard.resize(size);
          // A selected node takes the place of the requests.
          for (const selected of peer === null ? [null] : [peer % view().peers.length, null]) {
            session.act({ kind: 'select', peer: selected });
            const screen = plainRows(dashboard);
            expect(screen).toHaveLength(size.rows);
            expect(screen.filter((row) => widthOf(row) > size.columns)).toEqual([]);
            for (const panel of splitPanels(screen, dashboard.ui, view())) {
              if (panel.name === 'picture') expectWholeLabels(panel.lines, panel.size, dashboard.ui, view());
              const listed = isCalm(dashboard.ui, view()) ? listWrong(view()) : view().answers;
              if (panel.name === 'requests') expectWholeResults(panel.lines, listed, view());
            }
          }
          press('7');
          for (const { name, lines } of splitPanels(plainRows(dashboard), dashboard.ui, view()))
            if (name === 'requests') expectWholeResults(lines, view().answers, view());
          press('1');
        },
      ),
      // The run only goes forward, so a smaller case would be at another moment.
      { numRuns: 6, endOnFailure: true, seed: (fc.readConfigureGlobal().seed ?? 0) + SHIPPED.indexOf(file) },
    );
  },
);

test('has seen many labels and results', () => {
  expect(Math.min(checked.labels, checked.results)).toBeGreaterThan(4.5 * SCENARIOS.length);
});
