/** What holds for any sequence of keys. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { loadSource } from '../../loader/load.ts';
import { Simulation } from '../../sim/index.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { loadText, SYSTEMS } from '../support/load-text.ts';
import { isFull, runs } from '../support/long.ts';
import { fc, test } from '../support/property.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { at, openScenario, SMALL } from '../support/ui/open-scenario.ts';

/** With a fixed latency many events share an instant, so a change can fall between them. */
const GREETERS = `system: greeters
duration: 4s
nodes: 3
network: { latency: 20ms }
workload: { greet: { rate: 3/s } }
faults: { at: 2s, join: 1 }
expect: [ all are up: always ]
`;
const CHORD = 'system: chord\nduration: 4s\nnodes: 5\nworkload: { lookup: { rate: 2/s } }\n';

const FILE = 'a.recording';
const folder = temporaryFolder();

/** Each group of keys leaves no dialog open. */
const groupsOf = (...groups: readonly string[]) => groups.map((group) => group.split(' '));
const MOVES = [...groupsOf('right', 'right right', 'left', '>', ']', '!', 'home', 'end', 't'), at('1s'), at('2.02s')];
const CHANGES = ['c', 'r', 'z', 'i', 'g', 'l', 'j', 'h'].map((key) => ['n', 'x', key, 'enter', 'escape']);
const SELECTIONS = groupsOf('n', 'N', 'N v', 'm', 'M');
const LOOKS = [
  ...groupsOf(...'123456789eLC', 'tab', 'shift+tab', 'up', 'down', 'escape', 'x escape', 'o escape', 'b escape'),
  ...groupsOf('c', 'c down pagedown', '6 down c', '? down', 'd', 's 2 enter escape', '/ a enter', 'x k escape', 'y'),
  ...SELECTIONS,
];

const anyKeys = (groups: readonly (readonly string[])[]) =>
  fc.array(fc.constantFrom(...groups), { minLength: 4, maxLength: 12 });
const anySession = anyKeys([...MOVES, ...CHANGES, ...SELECTIONS, ['o', 'enter', 'enter', 'escape']]);

describe.each([['greeters', GREETERS], ...(isFull ? [['chord', CHORD]] : [])])('with %s', (_, text) => {
  const loaded = loadText(text);

  function record(changes: readonly string[][], looks: readonly string[][] = []) {
    const disk = diskWith({ scenario: loaded.scenario, record: FILE });
    const { press, screen, session, dashboard } = openScenario(loaded, { recordings: disk, size: SMALL });
    press(...changes.flat());
    session.act({ kind: 'pause' });
    for (const keys of looks) {
      press(...keys);
      screen();
      if (dashboard.ui.overlay !== null) press('escape');
    }
    session.finish('stopped');
    return disk;
  }

  test.prop([anySession, anyKeys(LOOKS)], { numRuns: runs(36) })(
    'keys that only look never throw, and change no recording',
    (changes, looks) => {
      expect(record(changes, looks).files.get(FILE)).toBe(record(changes).files.get(FILE));
    },
  );

  test.prop([anySession], { numRuns: runs(36) })(
    'a recording with a setting that changes nothing gives the recorded verdicts and fingerprint',
    async (keys) => {
      const disk = record(keys);
      const recording = disk.read(FILE);
      const replay = new Replay(recording, loadText(text, { overrides: recording.overrides }).plan);
      replay.play();
      writeFileSync(join(folder, FILE), disk.files.get(FILE));
      const context = { env: {}, systems: async () => SYSTEMS };
      const { plan } = await loadSource(join(folder, FILE), { set: ['title=Again'] }, context);
      const [recorded, changed] = [replay.simulation, new Simulation(plan)].map((simulation) => {
        simulation.run();
        const verdicts = simulation.world.ended().map(({ judgement }) => judgement?.verdict);
        return { verdicts, fingerprint: simulation.fingerprint };
      });
      expect(changed).toEqual(recorded);
    },
  );
});
