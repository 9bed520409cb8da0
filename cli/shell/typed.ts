/** What the user types to start Peerscope. Each message that proposes a command begins it with this. */
import { isClone } from './modules.ts';
import type { Shell } from './shell.ts';

const NPM = 'npm run sim --';

/** `npm run sim --` or `./peerscope` in a clone, `peerscope` or `npx peerscope` with the npm package. */
export function typed({ PEERSCOPE_COMMAND: command, npm_lifecycle_event: script }: Shell['env']): string {
  if (!isClone) return script === undefined ? 'peerscope' : 'npx peerscope';
  if (command === undefined) return NPM;
  return command.includes(' ') ? `"${command}"` : command;
}

/** The end of a command's help. @param lines the arguments of each example. */
export function examples(env: Shell['env'], ...lines: readonly string[]): string {
  const command = typed(env);
  const commands = lines.map((line) => {
    // npm would print two lines of its own into the file.
    const isSilent = command === NPM && line.includes(' > ');
    return `  ${isSilent ? 'npm run --silent sim --' : command} ${line}\n`;
  });
  return `\nExample${lines.length === 1 ? '' : 's'}:\n${commands.join('')}`;
}
