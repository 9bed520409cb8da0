/** What some hosts lack. `npm test` must pass for a user who has only Node. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { TestRunner } from 'vitest';
import { LAST_RELEASE } from './releases.ts';

const isPosix = () => process.platform !== 'win32';

const FEATURES = {
  git: () => spawnSync('git', ['--version']).status === 0,
  'the git history': () => spawnSync('git', ['cat-file', '-e', LAST_RELEASE.commit]).status === 0,
  'a POSIX system': isPosix,
  // Windows lets only administrators create them.
  'symbolic links': isPosix,
  Linux: () => process.platform === 'linux',
  '/dev/full': () => isPosix() && existsSync('/dev/full'),
};

/** Skips the running test if the feature is missing. The summary of the run gives the reason. */
export function needs(feature: keyof typeof FEATURES): void {
  if (!FEATURES[feature]()) TestRunner.getCurrentTest()!.context.skip(`for lack of ${feature}`);
}
