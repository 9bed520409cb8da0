/** The child process of `runner.ts`: runs each command line that it receives, and sends the outcome. */
import { on } from 'node:events';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../extensions/support/shell.ts';

const env = { INIT_CWD: process.cwd() };
for await (const [args] of on(process, 'message', { close: ['disconnect'] })) {
  process.send?.(await sim([...args, '--json', '--quiet'], { systems, env }));
}
