/** Recording and replaying in the dashboard on a real pseudo-terminal, by the command itself. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import { withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { keysOf } from '../support/ui/dashboard.ts';
import { hasTmux, onTerminal, SIM, type TmuxTerminal } from '../support/ui/tmux.ts';

if (!hasTmux) console.warn('SKIPPED: recordings on a real terminal. These tests need tmux: apt-get install tmux');

const SMALL = { columns: 80, rows: 24 };
const MIDDLE = { columns: 120, rows: 40 };

let folder = '';
const at = (name: string) => join(folder, name);
const recordingAt = (path: string): Recording => readRecording(readFileSync(path), path);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerscope-recorded-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What is said after it was left, with that exit code. */
async function whenLeft(terminal: TmuxTerminal, code: number): Promise<string> {
  // Lines are broken where the terminal ends.
  return (await terminal.left(code)).replace(/\n/g, '');
}

function replayedHeadless(path: string) {
  return spawnSync(process.execPath, ['scripts/sim.mjs', 'replay', path, '--quiet'], { encoding: 'utf8' });
}

/** Whether the notice at the bottom, or the top, says all that. */
const says =
  (...parts: readonly (string | RegExp)[]) =>
  (screen: string) =>
    parts.every((part) => (typeof part === 'string' ? screen.includes(part) : part.test(screen)));

describe.skipIf(!hasTmux)('on a terminal', () => {
  it('a run is recorded with two injections and three bookmarks; it replays in a fresh process, and in the dashboard', async () => {
    const path = at('a.recording');
    await onTerminal(`${SIM} scenarios/chord-ring.yaml --paused --record ${path}`, MIDDLE, async (terminal) => {
      await terminal.until(says('‖ paused', '● rec', 'q quit'));
      terminal.press('g', ...keysOf('10s'), 'enter');
      await terminal.until(says('00:10.000'));
      terminal.press('b', ...keysOf('Before | All is well. | What if n1 crashes?'), 'enter');
      await terminal.until(says('Bookmark: Before'));
      terminal.press('s', ...keysOf('n1'), 'enter', 'x', 'c');
      await terminal.until(says('branch 1: crash n1.', / branch 1 +chord/));
      terminal.press('b', ...keysOf('After | It is gone.'), 'enter');
      await terminal.until(says('Bookmark: After'));
      terminal.press('g', ...keysOf('20s'), 'enter');
      await terminal.until(says('00:20.000'));
      terminal.press('s', ...keysOf('n7'), 'enter', 'x', 'i');
      await terminal.until(says('Added to branch 1: isolate n7.'));
      terminal.press('g', ...keysOf('30s'), 'enter');
      await terminal.until(says('00:30.000'));
      terminal.press('b', ...keysOf('End | That was it.'), 'enter');
      await terminal.until(says('Bookmark: End'));
      terminal.press('6');
      const screen = await terminal.until(says(/fingerprint [0-9a-f]{16} after #\d+/));
      const shown = /fingerprint ([0-9a-f]{16})/.exec(screen)?.[1] ?? '';
      terminal.press('q');
      const said = await whenLeft(terminal, 0);
      expect(said).toContain(`fingerprint ${shown}`);
      const recording = recordingAt(path);
      expect(recording.ended).toMatchObject({ us: 30_000_000, how: 'stopped', fingerprint: shown });
      expect(injectionsOf(recording).map(({ label }) => label)).toEqual(['crash n1', 'isolate n7']);
      expect(bookmarksOf(recording).map(({ title, note, look }) => [title, note, look])).toEqual([
        ['Before', 'All is well.', null],
        ['After', 'It is gone.', 'n1'],
        ['End', 'That was it.', 'n7'],
      ]);
      const fresh = replayedHeadless(path);
      expect(fresh.status).toBe(0);
      expect(fresh.stderr).toBe('');
      expect(fresh.stdout).toContain(`fingerprint ${shown}`);
    });
    await onTerminal(`${SIM} replay ${path} --speed max`, SMALL, async (terminal) => {
      await terminal.until(says('A recorded lecture.', / recording +chord/, '‖ paused'));
      for (const pause of ['What if n1 crashes?', 'It is gone.', 'That was it.']) {
        terminal.press('space');
        await terminal.until(says(pause));
      }
      await terminal.until(says('00:30.000 ', 'The end'));
      terminal.press('q');
      expect(await whenLeft(terminal, 0)).toContain('The same run');
    });
  });

  it('a lecture opens without the description, which has the answers to its questions', async () => {
    await onTerminal(`${SIM} replay lectures/chord-replicas`, SMALL, async (terminal) => {
      const screen = await terminal.until(says('A recorded lecture.', '‖ paused'));
      expect(screen).not.toMatch(/old version|goes to 38|stale/);
    });
  });

  it('a recording that was changed is said to differ, where, and the command exits 3', async () => {
    const path = at('changed.recording');
    // The recording of an earlier release may differ without having been changed.
    const original = readFileSync('scenarios/lessons/gossip-zombie.recording', 'utf8').replace(
      /^engine: .*/m,
      `engine: ${packageJson.version}`,
    );
    const changed = original.replace(/^( +)seed: 3$/m, '$1seed: 4');
    expect(changed).not.toBe(original);
    writeFileSync(path, withDigest(withoutDigest(changed)));
    const fresh = replayedHeadless(path);
    expect(fresh.status).toBe(3);
    const [, first, expected, found] =
      /event (\d+) is the first that differs: expected (\w+), found (\w+)/.exec(fresh.stderr) ?? [];
    await onTerminal(`${SIM} replay ${path}`, SMALL, async (terminal) => {
      await terminal.until(
        says(
          'The run differs from the recording',
          `event ${first} is the first that differs: expected ${expected}, found ${found}`,
          '✗ differs',
          '‖ paused',
        ),
      );
      terminal.press('escape');
      await terminal.until((screen) => screen.includes('✗ differs') && !screen.includes('is the first that differs'));
      terminal.press('q');
      const said = await whenLeft(terminal, 3);
      expect(said).toContain(`event ${first} is the first that differs`);
    });
  });

  const signals = [
    ['SIGINT', 130],
    ['SIGHUP', 143],
  ] as const;
  it.concurrent.each(signals)(
    '%s leaves a valid recording of what was done',
    async (signal, code) => {
      const path = at(`${signal}.recording`);
      await onTerminal(`${SIM} scenarios/chord-ring.yaml --paused --record ${path}`, SMALL, async (terminal) => {
        await terminal.until(says('‖ paused', '● rec', 'q quit'));
        terminal.press('g', ...keysOf('10s'), 'enter');
        await terminal.until(says('00:10.000 '));
        terminal.press('s', ...keysOf('n1'), 'enter', 'x', 'c');
        await terminal.until(says('branch 1: crash n1.'));
        terminal.press('f');
        await terminal.until((screen) => !screen.includes('00:10.000 '));
        terminal.signal(signal);
        await whenLeft(terminal, code);
      });
      const recording = recordingAt(path);
      expect(recording.ended.how).toBe('interrupted');
      expect(injectionsOf(recording).map(({ label }) => label)).toEqual(['crash n1']);
      expect(recording.ended.us).toBeGreaterThan(10_000_000);
      expect(replayedHeadless(path).status).toBe(0);
    },
    120_000,
  );

  it('a file that exists is replaced only after a yes; without one, nothing is shown', async () => {
    writeFileSync(at('mine'), 'precious');
    const command = `scenarios/chord-ring.yaml --paused --record ${at('mine')}`;
    await onTerminal(`${SIM} ${command}`, SMALL, async (terminal) => {
      await terminal.until(says('exists. Replace it? [y/N]'));
      terminal.press('enter');
      expect(await whenLeft(terminal, 2)).toContain('mine stays as it is; nothing was run');
    });
    await onTerminal(`${SIM} ${command}`, SMALL, async (terminal) => {
      await terminal.until(says('exists. Replace it? [y/N]'));
      terminal.press('y', 'enter');
      await terminal.until(says('‖ paused', '● rec', 'q quit'));
      expect(readFileSync(at('mine'), 'utf8')).toBe('precious');
      terminal.press('right', 'q');
      await whenLeft(terminal, 0);
    });
    expect(recordingAt(at('mine')).ended.how).toBe('stopped');
  });

  it("a corrected lecture replaces its own file after a yes, and keeps the author's comments", async () => {
    const path = at('talk.recording');
    const moments = 'moments:\n  # Ask first.\n  - { bookmark: Join, at: 1s }';
    writeFileSync(
      path,
      `peerscope-recording: 1\nlecture: {}\n${moments}\nscenario: "{ system: chord, nodes: 3, duration: 2s }"\n`,
    );
    await onTerminal(`${SIM} replay ${path} --speed max`, MIDDLE, async (terminal) => {
      await terminal.until(says('‖ paused'));
      terminal.press('space');
      await terminal.until(says('⚑ Join'));
      terminal.press('b', ...keysOf(' now'), 'enter');
      await terminal.until(says('Join now'));
      terminal.press('R', 'enter');
      await terminal.until(says('talk.recording exists already'));
      terminal.press('enter');
      await terminal.until(says('● rec'));
      terminal.press('q');
      await whenLeft(terminal, 0);
    });
    expect(bookmarksOf(recordingAt(path)).map(({ title }) => title)).toEqual(['Join now']);
    expect(readFileSync(path, 'utf8')).toContain('  # Ask first.\n  - bookmark: Join now\n');
  });

  it('a cast of the session shows the questions that were asked, and writes nothing a second time', async () => {
    writeFileSync(at('branch.yaml'), 'precious');
    await onTerminal(`${SIM} scenarios/chord-ring.yaml --paused --cast ${at('a.cast')}`, MIDDLE, async (terminal) => {
      await terminal.until(says('‖ paused', 'q quit'));
      terminal.press('n', 'x', 'c', 'w');
      await terminal.until(says('Save the branch as', 'branch-1.yaml'));
      terminal.press('ctrl+u');
      await terminal.until((screen) => !screen.includes('branch-1.yaml'));
      terminal.press(...keysOf(at('branch.yaml')), 'enter');
      await terminal.until(says('exists already'));
      // A cast has twelve pictures a second: what was there for less time may be in none.
      await sleep(250);
      terminal.press('enter');
      await terminal.until(says('Saved as'));
      await sleep(250);
      writeFileSync(at('branch.yaml'), 'changed since');
      terminal.press('n');
      await terminal.until((screen) => !screen.includes('Saved as'));
      terminal.press('q');
      await whenLeft(terminal, 0);
    });
    const cast = readFileSync(at('a.cast'), 'utf8');
    expect(cast.indexOf('exists already')).toBeGreaterThan(0);
    expect(cast.indexOf('Saved as')).toBeGreaterThan(cast.indexOf('exists already'));
    expect(readFileSync(at('branch.yaml'), 'utf8')).toBe('changed since');
  });

  it('a place that cannot be written is told before anything is shown, with exit code 2', async () => {
    await onTerminal(`${SIM} scenarios/chord-ring.yaml --record ${at('none')}/a.recording`, SMALL, async (terminal) => {
      const said = await whenLeft(terminal, 2);
      expect(said).toContain('a.recording cannot be written: there is no such directory');
    });
  });
});
