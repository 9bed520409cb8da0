import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { typesIn } from './compare.ts';
import { runIn } from './support.ts';

export async function runJson(folder: string, line: string, exit = 0) {
  const { code, out, err } = await runIn(folder, ...line.split(' '), '--json');
  expect(code, err).toBe(exit);
  return JSON.parse(out);
}

/** Tests the scenarios and recordings in `runs/` of a release's copy against its `expected.json`. */
export function testStoredRuns(version: string, copy: string): void {
  const runs = JSON.parse(readFileSync(join(copy, 'runs/expected.json'), 'utf8'));
  describe.each(Object.entries(runs))(`%s of version ${version}`, (name, expected) => {
    test('still replays, without a file beside it', async () => {
      expect((await runJson(copy, `replay runs/${name}.recording`)).fingerprint).toBe(expected.fingerprint);
    });

    test('gives the fingerprint and the keys that this release gave', async () => {
      const report = await runJson(join(copy, 'runs'), `${name}.yaml --set version=${version}`, expected.exit);
      expect(report.run.fingerprint).toBe(expected.fingerprint);
      expect(typesIn(report)).toEqual(expect.arrayContaining(typesIn(expected.excerpt)));
    });
  });
}
