/** The studies that ship. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadStudy } from '../../../cli/study/load.ts';
import { systems } from '../../../protocols/registry.ts';
import { inShell } from '../../support/cli/fake-shell.ts';

const shipped = readdirSync('scenarios/studies', { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.yaml'),
);

test.each(shipped)('%s loads', async (file) => {
  const { code } = await inShell(
    async (shell) => {
      const { study } = await loadStudy({ file: `scenarios/studies/${file}` }, shell);
      expect(study.warnings).toEqual([]);
      return study.cells.length;
    },
    { systems, env: { INIT_CWD: process.cwd() } },
  );
  expect(code).toBeGreaterThan(0);
});
