/** The pictures of lessons on a phone. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { layOutView } from '../../../../../extensions/web/browser/picture/viewport.ts';
import { distanceToBox } from '../../../../../player/coordinates/collisions.ts';
import { playRun } from '../../../../../scripts/languages/pictures.ts';

test("on a phone, no replica's label in lesson 6 is nearer to a service than to the replica", () => {
  const { frames } = playRun(readFileSync('scenarios/lessons/06-not-noticed-yet.recording', 'utf8'));
  const misplaced = [260, 293, 330].flatMap((height) =>
    frames.flatMap((frame, stop) => {
      const { layout } = layOutView(frame, { width: 390, height, scale: 1, left: 0, top: 0 });
      const services = layout.nodes.filter(({ node }) => /^commission\d$/.test(node.label));
      const labels = layout.texts.filter(({ isLabel }) => isLabel);
      if (height === 293) expect(labels.filter(({ of }) => services.includes(of))).toHaveLength(2);
      return labels
        .filter(({ of }) => /^commission\d-/.test(of?.node.label ?? ''))
        .filter((label) => {
          const box = layout.boxOf(label);
          return services.some((service) => distanceToBox(box, service) < distanceToBox(box, label.of));
        })
        .map(({ of }) => `${of.node.label} in step ${stop + 1}, at a height of ${height}`);
    }),
  );
  expect(misplaced).toEqual([]);
});
