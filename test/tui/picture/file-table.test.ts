import { expect, it } from 'vitest';
import { drawFileTable } from '../../../tui/picture/file-table.ts';
import { toAscii } from '../../../tui/screen/ascii.ts';
import { spansWidth } from '../../../tui/screen/spans.ts';
import { at, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

it.each([SMALL, MIDDLE])('says who holds which version, also in ASCII, at $columns × $rows', (size) => {
  const { press, screen } = openScenario('chord-stale-replica', { size });
  press(...at('10.1s'));
  expect(screen()).toMatch(
    /notes.pdf {2}key 30, latest v2.*32 owner +■v1 stale, paused.*38 replica ■v2.*42 replica ■v2.*51 extra +■v2/s,
  );
  expect(toAscii(screen())).toMatch(/^[ -~\n]*32 #v1[ -~\n]*$/);
});

it('takes the place of the finger tables while the subject is a file, and F switches between them', () => {
  const { press, screen, select } = openScenario('chord-stale-replica', { size: SMALL });
  const title = () => /Files|Finger tables|Node/.exec(screen())?.[0];
  expect(title()).toBe('Finger tables');
  press(...at('14.4s'));
  expect(title()).toBe('Files');
  press('F');
  expect(title()).toBe('Finger tables');
  select('32');
  press('F');
  expect(title()).toBe('Files');
});

it('F says why a picture has no table of files', () => {
  const { press, screen } = openScenario('demo/gossip');
  press('F');
  expect(screen()).toContain('Only a ring with files');
});

it.each([29, 42])('many files with long and wide names stay within %i columns, and are counted', (columns) => {
  const copies = ['current', 'stale', 'missing'].map((state, process) => ({
    process,
    role: 'replica',
    state,
    status: 'paused',
    version: state === 'missing' ? undefined : 'v12',
  }));
  const rows = Array.from({ length: 24 }, (_, index) => ({
    name: `${index % 2 === 0 ? '分布式系统讲义第三章点对点网络' : 'lecture-notes-on-distributed-systems'}-${index}.pdf`,
    key: 13_617_076,
    state: 'stored',
    isFollowed: index === 0,
    copies,
  }));
  const lines = drawFileTable({ count: 500, damaged: 24, rows }, (process) => `server-${process}`, {
    columns,
    rows: 30,
  });
  expect(lines.filter((line) => spansWidth(line) > columns)).toEqual([]);
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(
    lines
      .at(-1)
      .map(([text]) => text)
      .join(''),
  ).toMatch(/^500 files, 24 damaged/);
});

it.each([
  [SMALL, []],
  [MIDDLE, []],
  [MIDDLE, ['i']],
])('the projector mode has the table of files, also with a selection, and F hides it: %j %j', (size, keys) => {
  const { press, screen, select } = openScenario('chord-stale-replica', { size });
  const title = () => /Files|Finger tables|Node/.exec(screen())?.[0];
  press(...keys, 'L', ...at('10.1s'));
  select('32');
  press('F');
  expect(title()).toBeUndefined();
  press('F');
  expect(screen()).toMatch(/Files.*32 owner +■v1 stale, paused/s);
});

it('F says that a narrow screen has no room for the table', () => {
  const { press, screen } = openScenario('chord-stale-replica', { size: { columns: 77, rows: 24 } });
  press(...at('10.1s'), 'F');
  expect(screen()).toContain('The table of files needs 78 columns.');
});
