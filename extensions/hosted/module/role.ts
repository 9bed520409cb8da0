/** A module as a role of a system. This file needs nothing from Node: an HTML file has it too. */
import { allProcesses } from '../../../sim/contract/helpers.ts';
import { plainText } from '../../../sim/contract/messages.ts';
import type { Property } from '../../../sim/contract/property.ts';
import type { Kinded, ProtocolTypes } from '../../../sim/contract/protocol-types.ts';
import type { Role } from '../../../sim/contract/system.ts';
import type { Program } from '../program.ts';
import type { HostTypes } from './host.ts';
import { type ModuleState, moduleMachine } from './machine.ts';

/** The types of a system whose role is a module: `defineSystem<SystemTypes<StoreTypes>>()({ … })`. */
export interface SystemTypes<T extends HostTypes = HostTypes> extends ProtocolTypes {
  Config: T['Config'];
  Boot: T['Boot'];
  State: ModuleState<T['View']>;
  Operation: WithKind<T['Operation']>;
  Outcome: WithKind<T['Outcome']>;
}

/** A value of a module as the simulator has it: one without a `kind` is wrapped. */
export type WithKind<Value> = Value extends Kinded ? Value : Kinded & { readonly $value?: Value };

/** Other roles of the system may be ordinary state machines. */
const isModuleState = (state: unknown): state is ModuleState =>
  typeof state === 'object' && state !== null && 'uncaughtError' in state && 'hosted' in state;

const noUncaughtError: Property<ProtocolTypes> = {
  description: 'No node crashes because of an error that its code does not catch.',
  isRequired: true,
  touchedBy: (_, after) => isModuleState(after) && after.uncaughtError !== null,
  check(world) {
    for (const { name, address, state } of allProcesses(world))
      if (isModuleState(state) && state.uncaughtError !== null)
        return { message: `${name} crashed: ${state.uncaughtError}`, processes: [address] };
    return null;
  },
};

const TIMER_TEXTS: Readonly<Record<string, string>> = {
  wake: 'a timer of its code',
  resolve: 'a DNS lookup returns',
  storageStart: 'storage calls reach the disk',
  storageEnd: 'storage calls return',
};

const fieldsOf = (view: unknown) => (typeof view === 'object' && !Array.isArray(view) ? view : { view });

/** Its type names its property, so that the names of the system's properties are known. */
export interface HostedRole extends Role {
  readonly properties: { readonly 'no uncaught error': Property<ProtocolTypes> };
}

export function moduleRole(program: Program): HostedRole {
  return {
    description: `Runs ${program.name}.`,
    machine: moduleMachine(program),
    properties: { 'no uncaught error': noUncaughtError },
    describe: {
      timer: (timer) => TIMER_TEXTS[timer.kind] ?? plainText(timer),
      state: (state) => (isModuleState(state) ? { ...fieldsOf(state.view), stored: state.stored } : state),
    },
  };
}
