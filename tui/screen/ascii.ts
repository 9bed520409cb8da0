/** For terminals and fonts without Unicode: an ASCII character for each symbol. Names keep their letters. */
const SYMBOLS = {
  '-': '─┄–−▱▃▄',
  '=': '━═▅▆',
  '|': '│┊‖▮',
  '#': '┃┏┓┗┛┣┫┳┻╋■▰▇█',
  '+': '┌┐└┘├┤┬┴┼╭╮╯╰╒╕╘╛╞╡╤╧╪▪†',
  '.': '·┈╌∘◌',
  ':': '╎',
  '>': '→▶▷▸▹»›≥',
  '<': '←◀◁◃«≤⌫',
  '^': '↑▲△▴⇧Δ',
  v: '↓▼▽▾▿✓',
  '*': '◆◇•',
  '@': '◉◈Ø',
  o: '●',
  O: '○◍',
  P: '◐',
  '%': '◑◔◕',
  x: '×✕',
  X: '✗',
  z: '↯',
  '/': '▒⊘',
  '~': '…',
  _: '▁▂',
  '!': '⚑',
  "'": '’',
  $: '⏎',
};

const BY_SYMBOL = new Map(Object.entries(SYMBOLS).flatMap(([ascii, all]) => [...all].map((symbol) => [symbol, ascii])));

/**
 * The text keeps its width. In a tree, a last branch must differ from the fork below it. A mark
 * before a name must not become a letter, as in "vsport".
 */
export function toAscii(text: string): string {
  return text
    .replace(/└(?!─)/g, '`')
    .replace(/[✓✗](?=\p{L})/gu, (mark) => (mark === '✓' ? '+' : '!'))
    .replace(/[\u2800-\u28ff]/g, '.')
    .replace(/[\u0080-\u27ff]/g, (symbol) => BY_SYMBOL.get(symbol) ?? symbol);
}
