/** `new FILE --starter SYSTEM`: copies a starter file, with the copy's name in the commands of its head. */
import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeWhole } from '../../loader/disk/write.mjs';
import { looksLikeFile } from '../../loader/find.ts';
import { describeWriteFailure, InputError } from '../../loader/process/errors.ts';
import { commandName, resolveUserPath } from '../../loader/process/user.ts';
import { readText } from '../../loader/read.ts';
import { type StarterName, starterPath } from '../../loader/starters.ts';
import { escapeLine, shellQuote } from '../../sim/base/escape.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { printLines, type Shell } from '../shell/shell.ts';

export function newScenario(named: string, system: StarterName, shell: Shell): ExitCode {
  const { env } = shell;
  const file = looksLikeFile(named) ? named : `${named}.yaml`;
  const path = resolveUserPath(file, env);
  if (existsSync(path)) throw new InputError(`${file}: this file exists already`);
  const text = readText(starterPath(system, env), env)
    .replaceAll(` ${system}.yaml`, () => ` ${escapeLine(shellQuote(file))}`)
    .replaceAll('./peerscope', () => commandName(env));
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeWhole(path, text);
  } catch (error) {
    throw new InputError(`${file}: ${describeWriteFailure(error)}`);
  }
  const commands = Array.from(text.matchAll(/^# (?:Run|Sweep): +(.*)$/gm), ([, command]) => `  ${command}`);
  printLines(shell, [
    `${escapeLine(file)} is a scenario of ${system === 'five' ? 'all five systems' : system}. Edit it, then run or sweep it:`,
    ...commands,
  ]);
  return EXIT.ok;
}
