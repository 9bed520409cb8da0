/** The live logs of earlier versions survive a refactoring, and still notice another behaviour. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { changeValues, editSystem } from '../support/systems/edit-system.ts';
import { renamePrivateFields } from './rename-private.ts';
import { FIVE_SYSTEMS, RELEASES } from './support.ts';

const folder = temporaryFolder();
const pathOf = (log: string) => join(RELEASES, `${log}.recording`);
const replay = (file: string, system, option = '--json') =>
  sim(['replay', file, option], { systems: new Map([[system.name, system]]) });
const withOtherMessages = (system) =>
  editSystem(system, {
    effects: changeValues(system.name === 'gossip' ? 'send' : 'reply', (message) => ({ ...message, added: 1 })),
  });

describe.each([
  ...['0.5.0', '0.6.0', '0.8.0'].flatMap((version) => FIVE_SYSTEMS.map((name) => [`${version}/live/${name}`, name])),
  ['0.5.0/live/chord-repair', 'chord'],
])('%s', (log, name) => {
  test('replays after a change of the fields of states, tags and timers', async () => {
    const system = editSystem(systems.get(name), { state: (state) => ({ added: 1, ...state }) });
    expect(await replay(pathOf(log), renamePrivateFields(system))).toMatchObject({ code: 0 });
  });

  test('differs after a message has changed too', async () => {
    const system = renamePrivateFields(withOtherMessages(systems.get(name)));
    expect(await replay(pathOf(log), system)).toMatchObject({ code: 3 });
  });
});

test('an old recording says what was compared, and which steps could not be', async () => {
  const supernode = systems.get('supernode');
  const read = async (log: string, system = supernode) => JSON.parse((await replay(pathOf(log), system)).out);
  expect((await read('0.6.0/recordings/supernode')).compared).toEqual(['events', 'verdicts']);
  expect(await read('0.6.0/live/supernode')).not.toHaveProperty('uncomparedSteps');
  expect((await read('0.6.0/live/supernode', renamePrivateFields(supernode))).uncomparedSteps).toBeGreaterThan(0);
});

describe('--rewrite of a run that cannot be repeated', () => {
  const file = join(folder, 'copy.recording');
  const chord = systems.get('chord');

  test.each(['0.5.0/live/chord', '0.6.0/live/chord'])(
    'leaves %s as it is, if the code behaves otherwise',
    async (log) => {
      writeFileSync(file, readFileSync(pathOf(log)));
      expect(await replay(file, withOtherMessages(chord), '--rewrite')).toMatchObject({ code: 3 });
      expect(readFileSync(file, 'utf8')).toBe(readFileSync(pathOf(log), 'utf8'));
    },
  );

  test.each(['live/chord', 'live/killed', 'maelstrom/out/echo-real-time'])(
    'adds a bookmark to %s, and keeps each event',
    async (log) => {
      const run = async (path: string) => JSON.parse((await sim(['replay', path, '--json'], { systems })).out);
      const old = pathOf(`0.6.0/${log}`);
      writeFileSync(file, readFileSync(old, 'utf8').replace('moments: []', 'moments: [{ bookmark: Here, at: 1s }]'));
      expect(await sim(['replay', file, '--rewrite'], { systems })).toMatchObject({ code: 0 });
      const { events, fingerprint } = await run(old);
      expect(await run(file)).toMatchObject({ same: true, events, fingerprint });
    },
  );
});
