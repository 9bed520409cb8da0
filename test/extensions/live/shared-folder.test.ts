import { createHash } from 'node:crypto';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HttpError } from '../../../extensions/live/http.ts';
import { originalOf } from '../../../extensions/live/originals.ts';
import { SharedFolder } from '../../../extensions/live/shared-folder.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { needs } from '../../support/needs.ts';

const home = temporaryFolder();
const added = (content: string) => `addResource a.txt urn:sha256:${createHash('sha256').update(content).digest('hex')}`;

/** A participant that keeps its files as a supernode's node does. `changes` gives the calls and warnings of one scan. */
function share(name: string, system = 'supernode') {
  const meaning = originalOf({ name: system }).folder;
  const calls: string[] = [];
  const participant = { resources: [], isDown: false, outcome: meaning.addedKind };
  const folder = new SharedFolder(join(home, name), meaning, {
    async invoke({ operation, args }) {
      if (participant.isDown) throw new HttpError(503, 'down');
      calls.push([operation, ...Object.values(args)].join(' '));
      participant.resources = participant.resources.filter(({ name }) => name !== args.resource);
      if (operation === 'addResource') participant.resources.push({ name: args.resource, id: args.content.slice(-64) });
      return { outcome: { kind: participant.outcome }, text: participant.outcome };
    },
    getState: () => participant,
    warn: (text) => calls.push(text),
  });
  return { participant, changes: () => folder.synchronize().then(() => calls.splice(0)) };
}

test('a participant learns of each change of a regular file once, and of nothing outside the folder', async () => {
  needs('symbolic links');
  writeFiles(home, { secret: 's', 'shared/a.txt': 'one', 'shared/.hidden': '', 'shared/inner/b.txt': '' });
  symlinkSync(join(home, 'secret'), join(home, 'shared/link'));
  const { participant, changes } = share('shared');
  participant.isDown = true;
  expect((await changes()).sort()).toEqual([
    'does not share ".hidden": hidden files are left out',
    'does not share "inner": subfolders are left out',
    'does not share "link": links and special files are left out',
    'does not yet share "a.txt": down',
  ]);
  participant.isDown = false;
  expect(await changes()).toEqual([added('one')]);
  expect(await changes()).toEqual([]);
  writeFiles(home, { 'shared/a.txt': 'longer' });
  expect(await changes()).toEqual(['removeResource a.txt', added('longer')]);
  rmSync(join(home, 'shared/a.txt'));
  expect(await changes()).toEqual(['removeResource a.txt']);
});

test("a real file replaces the scenario's file of that name", async () => {
  writeFiles(home, { 'same/a.txt': 'real' });
  const { participant, changes } = share('same');
  participant.resources.push({ name: 'a.txt', id: 'of the scenario' });
  expect(await changes()).toEqual(['removeResource a.txt', added('real')]);
});

test('Chord uploads a file until it is stored, and says that it cannot delete it', async () => {
  writeFiles(home, { 'ring/a.txt': 'one' });
  const { participant, changes } = share('ring', 'chord');
  participant.outcome = 'notStored';
  expect(await changes()).toEqual(['upload a.txt 3 true', 'does not yet share "a.txt": notStored']);
  participant.outcome = 'stored';
  expect(await changes()).toEqual(['upload a.txt 3 true']);
  rmSync(join(home, 'ring/a.txt'));
  expect(await changes()).toEqual(['still shares "a.txt": this system cannot delete a file']);
});

test('the files beyond the limit are named', async () => {
  writeFiles(home, Object.fromEntries(Array.from({ length: 1_001 }, (_, i) => [`many/${1_000 + i}`, ''])));
  expect((await share('many', 'chord').changes())[0]).toBe('does not share "2000": a folder has at most 1,000 files');
});

test('a name in another encoding is reported', async () => {
  needs('Linux');
  mkdirSync(join(home, 'latin'));
  writeFileSync(Buffer.concat([Buffer.from(join(home, 'latin/a')), Buffer.of(0xf1)]), '');
  expect(await share('latin').changes()).toEqual(['does not share "a\ufffd": a name must be UTF-8']);
});
