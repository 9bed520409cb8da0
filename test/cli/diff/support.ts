import { execFileSync } from 'node:child_process';
import { greeter, greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';

/** Greeters whose first state has more in it. @param others parts of the system. */
export function greetersWith(more: (patienceUs: number, self: number) => object, others: object = {}) {
  const machine: typeof greeter = {
    ...greeter,
    start: (boot, durable, ctx) => ({ ...greeter.start(boot, durable, ctx), ...more(ctx.config.patienceUs, ctx.self) }),
  };
  return customGreeters(() => undefined, { roles: { greeter: { ...greeters.roles.greeter, machine } }, ...others });
}

/** Makes the folder a git repository with one commit. */
export function commitAll(cwd: string): void {
  for (const command of ['init --quiet', 'add .', 'commit --quiet --message=Earlier'])
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...command.split(' ')], { cwd });
}
