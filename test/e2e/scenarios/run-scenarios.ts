/** Runs scenarios with these flags, and sends each outcome to the parent process. */
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';

const env = { INIT_CWD: new URL('../../..', import.meta.url).pathname };
const [flags, ...files] = process.argv.slice(2);
for (const file of files) {
  process.send?.(await sim([file, '--json', '--quiet', ...flags.split(' ').filter(Boolean)], { systems, env }));
}
