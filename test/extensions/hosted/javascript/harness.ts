/** Runs programs step by step, without the engine. */
import { execFileSync } from 'node:child_process';
import { loadScript } from '../../../../extensions/hosted/javascript/index.ts';
import type { Exit, Program } from '../../../../extensions/hosted/program.ts';

export interface Transcript {
  readonly lines: string[];
  readonly log: string[];
  exit: Exit | null;
  /** The time of the last step. */
  nowUs: number;
}

/** Gives the inputs at time 0, and then runs the timers, for at most a virtual minute. */
export function runProgram(program: Program | string, inputs: readonly string[] = [], seed = 1): Transcript {
  const process = (typeof program === 'string' ? loadScript(program) : program).start({ name: 'n1', seed });
  const transcript: Transcript = { lines: [], log: [], exit: null, nowUs: 0 };
  const waiting = [...inputs];
  for (let atUs: number | null = 0; atUs !== null && atUs <= 60e6 && transcript.exit === null;) {
    const { lines, log, exit, wakeUs } = process.step(atUs, waiting.shift() ?? null);
    transcript.lines.push(...lines);
    transcript.log.push(...log);
    Object.assign(transcript, { exit, nowUs: atUs });
    atUs = waiting.length > 0 ? 0 : wakeUs;
  }
  process.stop();
  return transcript;
}

/** The lines that the real Node prints. */
export function runInNode(file: string, locale = 'en_US.UTF-8'): string[] {
  const env = { ...process.env, TZ: 'UTC', LC_ALL: locale, NODE_NO_WARNINGS: '1' };
  return execFileSync(process.execPath, [file], { encoding: 'utf8', maxBuffer: 1e8, env }).trimEnd().split('\n');
}
