/** Texts in the encodings and with the line ends of all systems. */
import { expect, test } from 'vitest';
import { decodeText, decodeTextLossy, NotTextError } from '../../../sim/files/text.ts';
import { SAVED } from '../../support/data-files.ts';

const TEXT = 'a: päth\nb: 50 µs\n';

test.each(Object.entries(SAVED))('a text %s', (_, save) => {
  expect(decodeText(save(TEXT)).trimEnd()).toBe(TEXT.trimEnd());
});

test('a byte order mark tells UTF-16, also of letters that have no zero bytes', () => {
  const little = () => Buffer.from('\ufeff小明\n', 'utf16le');
  expect(decodeText(little())).toBe('小明\n');
  expect(decodeText(little().swap16())).toBe('小明\n');
});

test('without a mark, UTF-16 may have some letters that are not Latin', () => {
  expect(decodeText(Buffer.from('abcЖ', 'utf16le'))).toBe('abcЖ');
});

test('a single carriage return stays if the lines end with line feeds', () => {
  expect(decodeText(Buffer.from('a\rb\r\nc\n'))).toBe('a\rb\nc\n');
});

test.each([
  ['Windows-1252', [...Buffer.from('ää\nää\n'), 0xe9, 10, 0xfc], 'not UTF-8: line 3 has a "é" as Windows-1252'],
  ['a truncated letter', Buffer.from('a\nbä').subarray(0, 4), 'not UTF-8: line 2 has a "Ã"'],
  ['UTF-32', [0xff, 0xfe, 0, 0, 65, 0, 0, 0], 'UTF-32'],
  ['damaged UTF-16', [0xff, 0xfe, 65, 0, 66], 'UTF-16LE, but is damaged'],
  ['gzip', [0x1f, 0x8b, 8, 0], 'gzip'],
  ['a workbook', [0x50, 0x4b, 3, 4], 'spreadsheet'],
  ['an old workbook', [0xd0, 0xcf, 0x11, 0xe0], 'Office'],
  ['a program', Buffer.from('\u007fELF\u0002\u0001\u0001\0\0'), 'binary'],
])('%s is refused by its name', (_, bytes, why) => {
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(NotTextError);
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(why);
});

test('lossy decoding replaces what cannot be read', () => {
  expect(decodeTextLossy(Uint8Array.from([65, 0xe1, 13, 10, 66]))).toBe('A\ufffd\nB');
});
