import { expect, test } from 'vitest';
import { Help } from '../../../tui/components/help.tsx';
import { KEY_NAMES, keyText } from '../../../tui/keys/bindings.ts';
import { toAscii } from '../../../tui/screen/ascii.ts';
import { openScenario, SMALL } from '../../support/ui/open-scenario.ts';
import { openBusyToy } from '../../support/ui/toy.ts';
import { renderPart, unstyled } from '../render-part.ts';

const run = openBusyToy();
const props = { ui: run.dashboard.getSnapshot().ui, view: run.view(), size: { columns: 120, rows: 190 }, scroll: 1 };
const help = unstyled(renderPart(Help, props, 120));
const section = (title: string) => help.slice(help.indexOf(title)).split(/\n│ +│\n/)[0];

test('the first page fits 80 × 24, has the keys of a class, and leads to all others', () => {
  const { press, screen } = openScenario('start/chord', { size: SMALL });
  press('?');
  expect(screen()).toMatch(/Play or pause.*What if\?.*Compare a branch.*Large type.*↓ all keys and symbols/s);
  expect(screen()).not.toMatch(/\d+ more/);
  press('down');
  expect(screen()).toMatch(/Symbols in this picture.*\d+ more/s);
});

test('the help has every key that a script can press', () => {
  const words = new Set(help.split(/\s+/).flatMap((word) => [word, word.replace(/[,.]$/, '')]));
  expect([...KEY_NAMES].filter((key) => key !== 'backspace' && !words.has(keyText(key)))).toEqual([]);
});

test('the help has every symbol that --ascii replaces, other than lines, bars, arrows and punctuation', () => {
  const needsNoWords = /[─-▐▲△▼▽◁←-↓–’›≤≥⌫]/;
  const characters = Array.from({ length: 0x2800 }, (_, code) => String.fromCodePoint(code));
  const symbols = characters.filter((each) => toAscii(each) !== each && !needsNoWords.test(each));
  expect(symbols).toContain('⊘');
  expect(symbols.filter((symbol) => !help.includes(symbol))).toEqual([]);
});

test.each([
  ['on the timeline', /▒ ✓ .*repair/],
  ['on a ring', /◇9 .*owns/],
  ['in boxes and indexes', /\+ .*new entry/],
  ['in boxes and indexes', /✓ .*has moved/],
])('a symbol with several meanings has that %s: %s', (place, meaning) => {
  expect(section(`Symbols ${place}`)).toMatch(meaning);
});
