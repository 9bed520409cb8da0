import { describe, expect, test, vi } from 'vitest';
import { type sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { customGreeters } from '../custom-greeters.ts';

/** Tests that each command refuses its output in time. @param lines a command and its option, such as `run --trace`. */
export function testUnwritableOutputs(lines: readonly string[], runCommand: typeof sim): void {
  const folder = temporaryFolder();
  writeFiles(folder, { old: 'old', 'a.yaml': 'system: greeters\nnodes: 2\nduration: 3s\n' });

  describe.each(['missing/file', 'old/file', '.'])('the output %s, which cannot be written,', (path) => {
    test.each(lines)('is refused before "%s" starts a process', async (line) => {
      const [command, option] = line.split(' ');
      const onInput = vi.fn();
      const setting = { env: { INIT_CWD: folder }, systems: customGreeters(onInput) };
      const { code, err } = await runCommand([command, 'a.yaml', option, path], setting);
      expect([code, err]).toEqual([2, expect.stringContaining(`${option}: ${path} cannot be written`)]);
      expect(onInput).not.toHaveBeenCalled();
    });
  });
}
