import { expect, it } from 'vitest';
import { LiveText } from '../../tui/live-text.tsx';
import { fakeTerminal } from './fake-terminal.ts';

it('lines below the cursor are replaced, and then removed', async () => {
  const { stdout, output } = fakeTerminal();
  const live = new LiveText(stdout as unknown as NodeJS.WriteStream);
  live.show(['one', 'two']);
  expect(live.columns).toBe(60);
  expect(live.rows).toBe(14);
  live.clear();
  expect(output()).toContain('one\ntwo');
});
