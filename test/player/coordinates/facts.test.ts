import { expect, test } from 'vitest';
import { writeFacts } from '../../../player/coordinates/facts.ts';
import { SceneLayout } from '../../../player/coordinates/scene-layout.ts';
import { plainText } from '../../../player/wording/rich-text.ts';

test.each([
  [60, 'all is well · a server is down · 9 peers'],
  [29, 'all is well  a server is down'],
  [20, 'a server is down'],
])('a picture of %i columns has only whole facts, and keeps the bad news', (width, expected) => {
  const layout = new SceneLayout({ width, height: 20, isTerminal: true, widthOf: ({ length }) => length });
  const facts = [[['all is well', 'right']], [['a server is down', 'wrong']], ['9 peers']];
  writeFacts({ form: 'circle', facts }, layout);
  expect(layout.texts.map(({ words }) => plainText(words))).toEqual([expected]);
});
