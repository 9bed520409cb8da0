/** The command as a process of its own, as a user starts it. Its threads start sooner than from the sources. */
import { type ChildProcess, spawn } from 'node:child_process';
import { root } from '../repository.ts';
import type { Outcome } from './fake-shell.ts';

export async function simProcess(
  args: readonly string[],
  during: (child: ChildProcess) => unknown = () => {},
  nodeOptions = '',
  /** Where the user is. */
  folder?: string,
): Promise<Omit<Outcome, 'code'> & { readonly code: number | null }> {
  const env = {
    ...process.env,
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} ${nodeOptions}`,
    ...(folder && { PEERSCOPE_COMMAND: 'peerscope', INIT_CWD: folder }),
  };
  const child = spawn(process.execPath, ['scripts/sim.mjs', ...args], { cwd: root, env });
  const [out, err]: [string[], string[]] = [[], []];
  child.stdout.setEncoding('utf8').on('data', (text: string) => out.push(text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => err.push(text));
  const code = new Promise<number | null>((resolve) => child.on('close', resolve));
  await during(child);
  return { code: await code, out: out.join(''), err: err.join('') };
}
