import { describe, expect } from 'vitest';
import type { InputFile } from '../../../../extensions/grading/homework/files.ts';
import { findRecordings } from '../../../../extensions/grading/homework/unpack.ts';
import { decodeTextLossy } from '../../../../sim/files/text.ts';
import { withDigest } from '../../../../sim/recording/digest.ts';
import { fc, test } from '../../../support/property.ts';
import { type Contents, FORMS, htmlWith, inputFiles, linkTo, zipOf } from '../../support/homework.ts';

const recordingOf = (name: string) => withDigest(`peerscope-recording: 1\nnotes: ${name} </script>\n`);
const [ANA, BEN] = ['Ana', 'Ben'].map(recordingOf);

/** By the names of the files: the text of a recording, or the status and the reason. */
async function unpack(files: Contents | readonly InputFile[]): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  for await (const each of findRecordings(Array.isArray(files) ? files : inputFiles(files as Contents)))
    found[each.file] = 'bytes' in each ? `${decodeTextLossy(each.bytes).trimEnd()}\n` : `${each.status}: ${each.text}`;
  return found;
}

describe('a recording is found', () => {
  test.each(Object.keys(FORMS))('in %s, once', async (form) => {
    expect(Object.values(await unpack(FORMS[form]('ana', ANA)))).toEqual([ANA]);
  });

  test.each([' ', '\n', ',', ' and\n\n'])('in each of two links that %j separates', async (separator) => {
    expect(await unpack({ 'a.txt': linkTo(ANA) + separator + linkTo(BEN) })).toEqual({
      'a.txt (link 1)': ANA,
      'a.txt (link 2)': BEN,
    });
  });

  test('beside a link that is cut off', async () => {
    expect(await unpack({ 'a.txt': `${linkTo(ANA).slice(0, -30)} ${linkTo(BEN)}` })).toEqual({
      'a.txt (link 1)': 'failed: the link is not complete',
      'a.txt (link 2)': BEN,
    });
  });
});

test.each([
  ['report.pdf', '%PDF\0\u0001', 'other: not a submission: it has no recording, and no link to one'],
  ['empty.txt', '', 'other: not a submission: it is empty'],
  [
    'report.docx',
    zipOf({ '[Content_Types].xml': '', 'word/a.xml': '' }),
    'other: not a submission: an office document',
  ],
  ['scenario.html', htmlWith(null), 'other: not a submission: the HTML file has no recording'],
  ['scenario.url', linkTo(null), 'other: not a submission: the link has no recording'],
  ['a.recording', 'my homework', 'failed: it has no recording, and no link to one'],
  ['cut.html', htmlWith(ANA).split('sha256: ')[0], 'failed: the run in the HTML file is damaged or incomplete'],
  ['cut.zip', zipOf({ a: ANA }).slice(0, 60), 'failed: the zip file is damaged or incomplete'],
])('%s gets a row that says why it has none', async (name, content, row) => {
  expect(await unpack({ [name]: content })).toEqual({ [name]: row });
});

test('the folder of a tool gets one row', async () => {
  const found = await unpack({ 'a/node_modules/b': ANA, 'a/node_modules/c/d': '', '.git/HEAD': '' });
  expect(Object.keys(found)).toEqual(['.git/', 'a/node_modules/']);
});

const content = fc.oneof(
  fc.uint8Array(),
  fc.string().map((text) => `run.html#${text}`),
  fc.tuple(fc.nat(), fc.nat(255)).map(([at, byte]) => {
    const zip = zipOf({ 'a.recording': ANA });
    return zip.with(at % zip.length, byte);
  }),
);

test.prop([content])('whatever a file has, it gets a row, and the next one is read', async (damaged) => {
  const found = await unpack({ a: damaged, b: BEN });
  expect(Object.keys(found).some((name) => name.startsWith('a'))).toBe(true);
  expect(found.b).toBe(BEN);
});

describe('a limit', () => {
  /** A zip file whose entry claims this size. The field is in its central directory. */
  function claiming(bytes: number): Uint8Array {
    const zip = Buffer.from(zipOf({ 'a.recording': ANA }));
    zip.writeUInt32LE(bytes, zip.lastIndexOf('PK\x01\x02') + 24);
    return zip;
  }

  test('keeps a large file from being read', async () => {
    const found = await unpack([{ name: 'talk.mp4', size: 1e9, read: expect.unreachable }]);
    expect(found['talk.mp4']).toMatch(/^other: .* larger than/);
  });

  test('on the size of a zip file does not depend on what it declares', async () => {
    expect(await unpack({ 'a.zip': claiming(30) })).toEqual({ 'a.zip/a.recording': `${ANA.slice(0, 30).trimEnd()}\n` });
  });

  test("stops one student's zip file, and not that of the class", async () => {
    const many = Object.fromEntries(Array.from({ length: 501 }, (_, index) => [`${index}.txt`, '']));
    expect(await unpack({ 'class.zip': zipOf({ 'a.zip': zipOf(many), 'b.zip': zipOf({ b: BEN }) }) })).toEqual({
      'class.zip/a.zip': expect.stringMatching(/^failed: the zip file expands to more than/),
      'class.zip/b.zip/b': BEN,
    });
  });

  test('stops zip files that are nested deeply', async () => {
    const nested = [1, 2, 3, 4].reduce<string | Uint8Array>((inner) => zipOf({ z: inner }), ANA);
    expect(await unpack({ z: nested })).toEqual({ 'z/z/z/z': expect.stringContaining('nested more than') });
  });
});

test.each([`Ours:\n${ANA}\nAnd:\n${BEN}Bye`, ANA + BEN])('each pasted recording is found (%#)', async (text) => {
  expect(await unpack({ 'a.txt': text })).toEqual({ 'a.txt': ANA, 'a.txt (recording 2)': BEN });
});

test('a truncated submission beside a whole one is not dropped', async () => {
  const truncated = 'peerscope-recording: 1\nsheet:\n';
  expect(Object.values(await unpack({ 'a.txt': `Ours:\n${truncated}${BEN}` }))).toEqual([truncated, BEN]);
});

test.each([
  ['UTF-8', 'N\xc3\xba\xc3\xb1ez', 'Núñez'],
  ['a DOS code page', 'N\xa3\xa4ez', 'N\ufffd\ufffdez'],
])('a zip file without the flag for UTF-8 opens with a name in %s', async (_, bytes, name) => {
  const placeholder = 'x'.repeat(bytes.length);
  const zip = Buffer.from(zipOf({ [placeholder]: ANA }))
    .toString('latin1')
    .replaceAll(placeholder, bytes);
  expect(await unpack({ 'a.zip': Buffer.from(zip, 'latin1') })).toEqual({ [`a.zip/${name}`]: ANA });
});
