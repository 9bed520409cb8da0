import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { recordingText } from '../../../../sim/recording/write.ts';
import { customGreeters } from '../../../cli/custom-greeters.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { needs } from '../../../support/needs.ts';
import { plainDraft, recordDraft } from '../../../support/sim/drafts.ts';
import { greeter, greeters } from '../../../support/systems/greeters.ts';
import { compareTranscript, outputOf, sim } from '../../support/shell.ts';

const env = { INIT_CWD: temporaryFolder() };
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'few.recording': recordingText(recordDraft(plainDraft(FEW, 'overrides: [network.latency=20ms]'))),
  'long.yaml': 'system: greeters\nnodes: 1\nduration: 10h\n',
});
const signal = { name: 'SIGTERM', afterTurns: 1 } as const;

/** Greeters that count their inputs. */
function countingGreeters() {
  const seen = { inputs: 0 };
  const handle: typeof greeter.handle = (state, input, ctx) => {
    seen.inputs++;
    return greeter.handle(state, input, ctx);
  };
  const roles = { greeter: { ...greeters.roles.greeter, machine: { ...greeter, handle } } };
  return { seen, systems: customGreeters(() => undefined, { roles }) };
}

describe('export', () => {
  test('says what it wrote, or what is wrong', () =>
    compareTranscript(`${import.meta.dirname}/testdata/export.txt`, { env }));

  test('ends at a signal, and writes nothing', async () => {
    expect(await outputOf('export long.yaml --from 9h --shiviz never.log', { env, signal })).toBe('[exit 143]');
    expect(existsSync(join(env.INIT_CWD, 'never.log'))).toBe(false);
  });

  test('refuses an unknown process before it runs', async () => {
    const { seen, systems } = countingGreeters();
    const { code } = await sim(['export', 'few.yaml', '--who', 'absent', '--shiviz', 'never.log'], { env, systems });
    expect({ code, ...seen }).toEqual({ code: 2, inputs: 0 });
  });

  test('fails if a file is incomplete', async () => {
    needs('/dev/full');
    expect(await outputOf('export few.yaml --shiviz /dev/full', { env })).toBe(
      '! /dev/full was not written: no space left on the device.\n[exit 2]',
    );
  });

  test('has the steps of all processes that are named, and by default those of all', async () => {
    const steps = async (who: string) =>
      Number(/(\d+) steps/.exec(await outputOf(`export few.yaml --shiviz /dev/null ${who}`, { env }))?.[1]);
    expect([await steps(''), await steps('--who greeter-1'), await steps('--who greeter-0,greeter-1')]).toEqual([
      16, 8, 16,
    ]);
  });
});
