/** The keys, badges and dialogs of recordings. `test/player/recording/` tests what is recorded. */
import { describe, expect, it } from 'vitest';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import { loadText } from '../support/load-text.ts';
import { keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { diskWith, playing } from '../support/ui/memory-disk.ts';
import { SMALL } from '../support/ui/open-scenario.ts';
import { openBusyToy, TOY, toyLesson } from '../support/ui/toy.ts';

const type = (text: string) => ['ctrl+u', ...keysOf(text), 'enter'];

function withDisk() {
  const disk = diskWith();
  return { disk, ...openBusyToy({ recordings: disk, size: SMALL, colours: 'none' }) };
}

describe('R', () => {
  it('records the current branch under a free name, and shows a badge', () => {
    const { disk, press, screen } = withDisk();
    disk.files.set('test-branch-1.recording', 'of somebody else');
    press('x', 'c', 'R', 'enter');
    expect(screen()).toContain('● rec');
    expect([...disk.files.keys()]).toEqual(['test-branch-1.recording', 'test-branch-1-2.recording']);
  });

  it('replaces a file only after a second enter for the same name', () => {
    const { disk, press, screen } = withDisk();
    disk.files.set('mine.txt', 'precious');
    press('R', ...type('mine.txt'));
    expect(screen()).toContain('mine.txt exists already; ⏎ again replaces it');
    press('backspace', 'enter');
    expect(disk.files.get('mine.txt')).toBe('precious');
    press('R', ...type('mine.txt'), 'enter');
    expect(disk.read('mine.txt').ended.how).toBe('unfinished');
  });

  it('says that the file cannot be written: at once in its prompt, and later by the badge', () => {
    const { disk, press, screen, clock } = withDisk();
    disk.refuse('no space left');
    press('R', 'enter');
    expect(screen()).toContain('test.recording: no space left');
    disk.refuse(null);
    press('enter');
    disk.refuse('no space left');
    press('x', 'c');
    clock.pass(100);
    expect(screen()).toContain('✗ not recorded');
  });
});

it('b keeps a note, a question, the selected process and the open panel', () => {
  const { disk, press, session } = withDisk();
  press('R', 'enter', 'b', ...type('Here | A note. | And now?'), '5', 'b', 'tab', ...type('Inspector'));
  session.finish('stopped');
  expect(bookmarksOf(disk.read('test.recording'))).toMatchObject([
    { title: 'Here', note: 'A note.', ask: 'And now?', look: 'greeter-1', panel: null },
    { title: 'Inspector', panel: 'inspector' },
  ]);
});

it('a replay that differs opens a dialog, and keeps a badge after it', () => {
  const { plan, scenario } = loadText(TOY.replace('at: 2s', 'at: 2.1s'));
  const { press, screen, clock } = openDashboard(plan, { recordings: playing(toyLesson(), scenario), size: SMALL });
  press('space');
  clock.pass(5_000);
  expect(screen()).toContain('The run differs from the recording');
  press('escape');
  const text = screen();
  expect(text).not.toContain('The run differs from the recording');
  expect(text).toContain('✗ differs');
});
