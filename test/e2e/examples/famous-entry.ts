/** What the gallery promises of an entry, beyond the tests in its own folder. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ProtocolTypes } from '../../../lib/protocol.ts';
import type { AnySystem } from '../../../lib/test/scenario.ts';
import { type FuzzOptions, fuzz, simulate } from '../../../lib/test.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { isFull } from '../../support/long.ts';

/** @param words what a red `fuzz` must say. */
export function testEntry<P extends ProtocolTypes, Settings>(
  entry: string,
  system: AnySystem<P, Settings>,
  variations: FuzzOptions<P, Settings>,
  words: string,
): void {
  const folder = temporaryFolder();
  const text = readFileSync(`docs/examples/famous/${entry}/${entry}.yaml`, 'utf8');
  const [, variant] = /^variant: (.+)/m.exec(text) ?? [];

  test(`${entry}.yaml fails, and passes with the cure`, () => {
    const flawed = simulate(system, text).finish();
    expect(flawed.failures).toHaveLength(1);
    expect(flawed.why()).toContain(words);
    expect(simulate(system, text.replace(`variant: ${variant}`, 'variant: fixed')).finish().failures).toEqual([]);
  });

  test(`the lesson of ${entry} is the run of its scenario`, () => {
    const file = `docs/examples/famous/${entry}/${entry}`;
    const { scenario, ended } = readRecording(readFileSync(`${file}.recording`), entry);
    expect(scenario.text).toBe(readFileSync(`${file}.yaml`, 'utf8'));
    expect(simulate(system, scenario.text).finish().simulation.fingerprint).toBe(ended.fingerprint);
  });

  if (!isFull) return;
  fuzz(`fuzz finds the bug of ${entry}`, system, {
    ...variations,
    variant,
    // It must be red, and write its files into a folder of ours.
    test: (name, options, run) =>
      test(name, options, () => expect(run({ filePath: join(folder, 'some.test.ts') })).rejects.toThrow(words)),
  });
}
