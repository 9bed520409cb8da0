/** Texts in the encodings and with the line ends of all systems, for each kind of file. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { decodeText } from '../../sim/files/text.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { SAVED } from './support.ts';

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
    cpSync('test/files/cases/windows-1252.yaml', join(folder, 'windows-1252.yaml'));
    const { code, err } = await run('windows-1252.yaml');
    expect([code, err]).toEqual([2, expect.stringContaining('windows-1252.yaml: it is not UTF-8: line 5 has a "á"')]);
  });
});
