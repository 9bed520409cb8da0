/** A Python program that reads stdin and writes stdout, unchanged and in virtual time. */
import { createHash } from 'node:crypto';
import { readFileSync, realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { noteInput } from '../../../loader/inputs.ts';
import { HASH_SEEDS } from '../machine.ts';
import type { Program } from '../program.ts';
import { isInterpretedBy, readShebang } from '../shebang.ts';
import { findInterpreter } from './interpreter.ts';
import { PythonProcess } from './process.ts';
import { getServer, type NodeLaunch, type Server } from './server.ts';

const DEFAULT_LIMIT_MS = 5000;

/** Whether a file is Python, by its name or its `#!` line. */
export function isPythonProgram(path: string): boolean {
  return path.endsWith('.py') || isInterpretedBy(path, /^(python[\d.]*|uv)$/);
}

/**
 * @param limitMs the processor time after which a step counts as an endless loop.
 * @throws ProgramError if Python is missing or too old.
 */
export function loadPythonProgram(path: string, args: readonly string[] = [], limitMs = DEFAULT_LIMIT_MS): Program {
  const file = realpathSync(path);
  const shebang = readShebang(file);
  const python = findInterpreter(shebang, dirname(file));
  const isUnbuffered = shebang.some((word) => /^-[a-zA-Z]*u/.test(word)) || Boolean(process.env.PYTHONUNBUFFERED);
  const common = { file, args, isUnbuffered, limitMs };

  const files = listFiles(getServer(python.path), { ...common, program: '', seed: 0, listsFiles: true });
  for (const each of files) noteInput(each);
  const others = files
    .filter((other) => other !== file)
    .map((other) => `${basename(other)} ${other.endsWith('.py') ? hashSource(other) : hashFile(other)}`);
  // Tells a recording whether the program has changed. It lacks files read after the first input.
  const identity = hash(JSON.stringify([python.version, args, isUnbuffered, hashSource(file), others.sort()]));
  const program = `${identity} ${file}`;
  const sources = files.filter((each) => each === file || each.endsWith('.py'));
  const hasOneHash = shebang.some((word) => /^PYTHONHASHSEED=\d+$/.test(word));
  const servers = Array.from({ length: HASH_SEEDS }, (_, each) => getServer(python.path, hasOneHash ? 0 : each));
  for (const server of new Set(servers)) server.compile(program, dirname(file), sources);

  return {
    name: basename(path),
    identity,
    start: ({ seed, hashSeed = 0 }) =>
      new PythonProcess(servers[hashSeed], { ...common, program, seed, listsFiles: false }),
  };
}

/** Runs the program until it first waits: only then is it known where it looks for modules. */
function listFiles(server: Server, launch: NodeLaunch): readonly string[] {
  const node = new PythonProcess(server, launch);
  try {
    return node.step(0, null).files ?? [launch.file];
  } finally {
    node.stop();
  }
}

const hash = (data: string | Uint8Array) => createHash('sha256').update(data).digest('hex');

const hashFile = (path: string) => hash(readFileSync(path));

/** Python reads CRLF as a line feed, also inside a string. */
const hashSource = (path: string) => hash(Buffer.from(readFileSync(path, 'latin1').replaceAll('\r\n', '\n'), 'latin1'));
