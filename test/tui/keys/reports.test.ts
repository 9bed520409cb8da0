import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { parseMouseReports } from '../../../tui/keys/mouse.ts';
import { parseBackground, withoutReports } from '../../../tui/keys/reports.ts';

/** @param chunks bytes, each as one character. */
function receive(...chunks: readonly string[]) {
  const stdin = new PassThrough({ encoding: 'utf8' });
  const reports: string[] = [];
  const filtered = withoutReports(stdin, (report) => reports.push(report));
  const keys = chunks.map((chunk) => stdin.write(chunk, 'latin1') && filtered.read()).join('');
  return { keys, meanings: reports.flatMap((report) => parseBackground(report) ?? parseMouseReports(report)) };
}

test.each([
  ['a click', '[<0;81;10M', ['click 81 10']],
  ['a click without mode 1006', '[M q*', ['click 81 10']],
  ['its release', '[M#q*', []],
  ['its wheel', '[Ma\xa0*', ['down']],
  ['its click beyond column 95', '[M \xd0q', []],
  ['a white background', ']11;rgb:ffff/ffff/ffff\u001b\\', ['light']],
  ['a blue background', ']11;rgb:01/24/56\u0007', ['dark']],
])('%s types no key, also if it arrives in two parts', (_, report, meanings) => {
  for (let cut = 2; cut <= report.length; cut++)
    expect(receive(`a\u001b${report.slice(0, cut)}`, `${report.slice(cut)}b`)).toEqual({ keys: 'ab', meanings });
});

test.each(['\u001b', '\u001b[A', '\u001b]', '[Mq'])('%j passes at once', (keys) => {
  expect(receive(keys)).toEqual({ keys, meanings: [] });
});
