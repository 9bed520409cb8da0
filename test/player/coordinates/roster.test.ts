import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { arrangePicture } from '../../../tui/picture/picture.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test.each([
  [80, 13],
  [120, 19],
])('in %i columns, each peer that still trusts a dead one has a line to it, under a titled chart', (columns, rows) => {
  const { press, view, dashboard } = openScenario('start/gossip');
  press(...at('47s'));
  const { strokes, texts, nodes } = arrangePicture(view(), dashboard.ui, { columns, rows, sceneRows: rows });
  const written = texts.map(({ words }) => plainText(words));
  const [, trusting] = /trusted by (\d+)/.exec(written.join());
  // Unless the 15 peers disagree, no lines at all or lines from all peers would pass.
  expect(Number(trusting)).toBeGreaterThan(0);
  expect(Number(trusting)).toBeLessThan(15);
  expect(strokes.filter(({ kind }) => kind === 'known')).toHaveLength(Number(trusting));
  expect(new Set(nodes.map(({ x, y }) => `${x} ${y}`)).size).toBe(16);
  expect(written).toContain(view().scene.curves.title);
});
