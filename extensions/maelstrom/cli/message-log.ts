/** `--log-net-send` and `--log-net-recv`: the lines that each node writes and reads. */
import { randomUUID } from 'node:crypto';
import type { Shell } from '../../../cli/shell/shell.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { formatDuration } from '../../../sim/index.ts';
import type { Program } from '../../hosted/program.ts';
import type { MaelstromOptions } from './command.ts';

export function withMessageLog(
  program: Program,
  { logNetSend, logNetRecv }: MaelstromOptions,
  { err }: Shell,
): Program {
  if (!logNetSend && !logNetRecv) return program;
  return {
    name: program.name,
    // A new identity: a step that is known from an earlier run would not be logged.
    identity: `${program.identity} ${randomUUID()}`,
    start(launch) {
      const process = program.start(launch);
      return {
        step(atUs, input, wallOffsetUs) {
          const log = (verb: string, line: string) =>
            err.write(`${formatDuration(atUs)} ${launch.name} ${verb}: ${escapeLine(line)}\n`);
          if (logNetRecv) for (const line of input?.split('\n') ?? []) log('recv', line);
          const output = process.step(atUs, input, wallOffsetUs);
          if (logNetSend) for (const line of output.lines) log('send', line);
          return output;
        },
        stop: () => process.stop(),
      };
    },
  };
}
