import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { hunt } from '../../../../cli/hunt/hunt.ts';
import { copiedFolder } from '../../../cli/transcript.ts';
import { inShell } from '../../support/shell.ts';

test('each finding of a hunt gets a page, also if its thread has died', async () => {
  const env = copiedFolder({
    'few.yaml':
      'system: greeters\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n',
  });
  vi.stubEnv('PEERSCOPE_TEST_FOLDER', env.INIT_CWD);
  const worker = join(import.meta.dirname, '../../../cli/hunt/scripted-worker.mjs');
  const options = { seeds: '2', from: '1', events: '1000', workers: '1', out: 'found', color: false, pages: true };
  const { code } = await inShell((shell) => hunt('few.yaml', options, shell, { worker }), { env, tickMs: 0 });
  expect(code).toBe(1);
  expect(readdirSync(join(env.INIT_CWD, 'found')).filter((name) => name.endsWith('.html'))).toHaveLength(2);
});
