/** Texts in the encodings and with the line ends of all systems, for each kind of file. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { decodeText, decodeTextLossy, NotTextError } from '../../../sim/files/text.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { SAVED } from '../../support/data-files.ts';
import { isLong } from '../../support/long.ts';

const pinned = JSON.parse(readFileSync('test/e2e/scenarios/fingerprints.json', 'utf8'));

const TEXT = 'a: päth\nb: 50 µs\n';

test.each(Object.entries(SAVED))('a text %s', (_, save) => {
  expect(decodeText(save(TEXT)).trimEnd()).toBe(TEXT.trimEnd());
});

test.each([
  ['Windows-1252', Buffer.from(TEXT, 'latin1'), 'it is not UTF-8: line 1 has a "ä" as Windows-1252 (ANSI) writes it'],
  ['a letter that is cut off', Buffer.from('a\nbä').subarray(0, 4), 'it is not UTF-8: line 2 has a "Ã"'],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 65, 0, 0, 0]), 'it is UTF-32: save it as UTF-8'],
  ['a damaged UTF-16', Buffer.from([0xff, 0xfe, 65, 0, 66]), 'it begins as UTF-16LE, but is damaged'],
  ['gzip', Buffer.from([0x1f, 0x8b, 8, 0]), 'it is compressed (gzip): unpack it first'],
  ['a workbook', Buffer.from('PK\u0003\u0004'), 'it is a ZIP archive or a spreadsheet'],
  ['a program', Buffer.from('\u007fELF\u0002\u0001\u0001\0\0'), 'it is a binary file, not a text'],
])('%s is refused by its name', (_, bytes, why) => {
  expect(() => decodeText(bytes)).toThrow(why);
});

describe('files that commands read', () => {
  const folder = temporaryFolder();
  const run = (...args: readonly string[]) => sim(args, { systems, env: { INIT_CWD: folder } });
  const fingerprint = (out: string) => /[0-9a-f]{16}/.exec(out)?.[0];
  const SCENARIO = '# Shows: a ring.\nsystem: chord\nduration: 10s\nnodes: 4\nworkload: { lookup: { rate: 1/s } }\n';

  test.each(Object.entries(SAVED))('a scenario %s', async (_, save) => {
    writeFileSync(join(folder, 'plain.yaml'), SCENARIO);
    writeFileSync(join(folder, 'saved.yaml'), save(SCENARIO));
    const [plain, saved] = [await run('plain.yaml', '--quiet'), await run('saved.yaml', '--quiet')];
    expect(saved).toEqual({ ...plain, out: plain.out.replace('plain.yaml', 'saved.yaml') });
    expect(saved.out).toMatch(/^A ring\./);
  });

  test.each(['chord-ring', 'gossip-flicker', 'news-unread-twice', 'supernode-lost-query', 'superpeer-slow-search'])(
    'the scenario %s from another editor',
    async (name) => {
      const text = readFileSync(`scenarios/${name}.yaml`, 'utf8');
      for (const save of Object.values(SAVED)) expect(decodeText(save(text)).trimEnd()).toBe(text.trimEnd());
      writeFileSync(join(folder, `${name}.yaml`), SAVED['with a byte order mark'](text));
      const { code, out } = await run(`${name}.yaml`, '--quiet');
      expect([code, out]).toEqual([0, expect.stringContaining(pinned[`scenarios/${name}.yaml`].fingerprint)]);
    },
  );

  test.runIf(isLong)('a study, a recording and a draft of a lesson', async () => {
    const save = SAVED['as UTF-16'];
    writeFileSync(join(folder, 'ring.yaml'), SCENARIO);
    writeFileSync(
      join(folder, 'study.yaml'),
      save('study: How long?\nscenario: ring.yaml\nvary: { nodes: [3, 4] }\nrepeat: 2\nmeasure: [lookups]\n'),
    );
    expect(await run('study', 'study.yaml', '--quiet', '--workers', '1', '--out', 'study')).toMatchObject({ code: 0 });

    const lesson = 'scenarios/lessons/gossip-zombie.recording';
    cpSync(lesson, join(folder, 'plain.recording'));
    writeFileSync(join(folder, 'saved.recording'), save(readFileSync(lesson, 'utf8')));
    const [plain, saved] = [
      await run('replay', 'plain.recording', '--quiet'),
      await run('replay', 'saved.recording', '--quiet'),
    ];
    expect([saved.code, fingerprint(saved.out)]).toEqual([0, fingerprint(plain.out)]);

    writeFileSync(join(folder, 'draft.recording'), save(readFileSync(lesson, 'utf8').replace(/^sha256: .*\n/m, '')));
    expect(await run('replay', '--rewrite', 'draft.recording', '--quiet')).toMatchObject({ code: 0 });
  });

  test('a file in another encoding is not misread', async () => {
    cpSync('test/sim/files/testdata/windows-1252.yaml', join(folder, 'windows-1252.yaml'));
    const { code, err } = await run('windows-1252.yaml');
    expect([code, err]).toEqual([2, expect.stringContaining('windows-1252.yaml: it is not UTF-8: line 5 has a "á"')]);
  });
});

describe('bytes', () => {
  const bytes = (...numbers: readonly number[]) => Uint8Array.from(numbers);
  const little = (text: string) => Buffer.from(text, 'utf16le');
  const big = (text: string) => little(text).swap16();

  test.each([
    [bytes(0xff, 0xfe, 0, 0), 'it is UTF-32: save it as UTF-8'],
    [bytes(0x1f, 0x8b), 'it is compressed (gzip): unpack it first'],
    [bytes(0x50, 0x4b, 3, 4), 'it is a ZIP archive or a spreadsheet: unpack it, or save the table as CSV'],
    [bytes(0xd0, 0xcf, 0x11, 0xe0), 'it is an old Office file: save the table as CSV'],
    [bytes(0xfe, 0xff, 0), 'it begins as UTF-16BE, but is damaged'],
    [bytes(0xff, 65), 'it is not UTF-8: line 1 has a "ÿ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(65, 0xfe), 'it is not UTF-8: line 1 has a "þ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(0xfe, 65), 'it is not UTF-8: line 1 has a "þ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(65, 0xff), 'it is not UTF-8: line 1 has a "ÿ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [
      Buffer.concat([Buffer.from('ää\nää\n'), bytes(0xe9, 10, 10, 0xfc)]),
      'it is not UTF-8: line 3 has a "é" as Windows-1252 (ANSI) writes it. Save the file as UTF-8',
    ],
  ])('that are no text: %#', (given, message) => {
    expect(() => decodeText(given)).toThrow(expect.objectContaining({ name: 'NotText', message }));
  });

  describe.each([little, big])('are UTF-16 without a mark, %#', (save) => {
    const isRead = (text: string) => decodeTextLossy(save(text)) === text;

    test('if more than two of three letters are Latin', () => {
      expect(['a', 'abcЖ', 'abЖ'].map(isRead)).toEqual([true, true, false]);
    });

    test('by their first 32 letters', () => {
      expect(isRead(`${'a'.repeat(32)}${'Ж'.repeat(32)}`)).toBe(true);
      expect(isRead(`${'Ж'.repeat(8)}${'a'.repeat(24)}`)).toBe(true);
    });

    test('unless the other bytes have zeros too', () => {
      expect(() => decodeText(save('abcdefg\u4100'))).toThrow('it is a binary file, not a text');
    });
  });

  test('keep a single carriage return if the lines end with line feeds', () => {
    expect(decodeText(Buffer.from('a\rb\r\nc\n'))).toBe('a\rb\nc\n');
  });
});

test.each([
  [[0xff, 0xfe, 0, 0], 'it is UTF-32: save it as UTF-8'],
  [[0x1f, 0x8b], 'it is compressed (gzip): unpack it first'],
  [[0x50, 0x4b, 3, 4], 'it is a ZIP archive or a spreadsheet: unpack it, or save the table as CSV'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'it is an old Office file: save the table as CSV'],
  [[0xfe, 0xff, 0xd8], 'it begins as UTF-16BE, but is damaged'],
  [[65, 0, 66], 'it is a binary file, not a text'],
  [[10, 65, 10, 0xe1], 'it is not UTF-8: line 3 has a "á" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
])('a file that begins with %j', (bytes, why) => {
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(new NotTextError(why));
  expect(typeof decodeTextLossy(Uint8Array.from(bytes))).toBe('string');
});

test('a rough text has a sign in place of what cannot be read', () => {
  expect(decodeTextLossy(Uint8Array.from([65, 0xe1, 13, 10, 66]))).toBe('A\ufffd\nB');
});

test('a byte order mark tells UTF-16, also of letters that have no zeros', () => {
  const text = '\ufeff\u5c0f\u660e\n';
  const [little, big] = [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()];
  expect([decodeText(little), decodeText(big)]).toEqual(['\u5c0f\u660e\n', '\u5c0f\u660e\n']);
});
