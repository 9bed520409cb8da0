// Systems whose programs cannot be run, or are not deterministic.
import { moduleRole } from '../../../../../extensions/hosted/module/role.ts';
import { missingProgram } from '../../../../../extensions/hosted/program.ts';
import { defineSystem } from '../../../../../sim/protocol.ts';

let starts = 0;

/** It shows how many processes were started before it, and crashes after a second. */
const leaky = {
  name: 'leaky.js',
  identity: 'leaky',
  start() {
    const lines = [JSON.stringify({ kind: 'view', value: { start: starts++ } })];
    const crash = { kind: 'crash', message: 'Error: boom' } as const;
    return { step: (atUs: number) => ({ lines, log: [], wakeUs: 1e6, exit: atUs > 0 ? crash : null }), stop() {} };
  },
};

export const leaks = defineSystem({ name: 'leaks', roles: { n: moduleRole(leaky) } });
export const missing = defineSystem({
  name: 'missing',
  roles: { n: moduleRole(missingProgram('gone.py', 'gone.py needs Python')) },
});
