/** What a user could ask for now: the proposals and completions of the UIs. */

import { type Action, type Address, SetupError, type Simulation, type System } from '../../sim/index.ts';
import { Streams } from '../../sim/random/streams.ts';
import type { Player } from '../time-travel/player.ts';
import { formatArgument } from './operation-arguments.ts';

export interface OperationInfo {
  readonly name: string;
  readonly description: string;
  readonly arguments: readonly { readonly name: string; readonly description: string }[];
}

export function listOperations({ operations }: System): OperationInfo[] {
  return Object.entries(operations).map(([name, spec]) => ({
    name,
    description: spec.description,
    arguments: Object.entries(spec.arguments.shape).map(([key, schema]) => ({
      name: key,
      description: (schema as { description?: string }).description ?? '',
    })),
  }));
}

/** Where an operation may have its subject, besides the field with the name of its argument. */
interface DrawnFields {
  readonly kind?: string;
  readonly name?: string;
  readonly file?: { readonly name?: string };
  readonly files?: readonly { readonly name: string }[];
  readonly origin?: Address;
}

type OperationAction = Extract<Action, { kind: 'operation' }>;

const FILE_ARGUMENTS = ['file', 'resource', 'resources', 'name'];
/** Each of these can name the subject of an operation in place of its first argument. */
const OTHER_SUBJECTS = ['name', 'key', 'id'];
/** Of the values that a workload would draw for an argument. */
const MAX_DRAWN = 200;

/** Reads the run at its current position, and never changes it. */
export class Suggestions {
  private readonly simulation: Simulation;
  private readonly log: Player['log'];

  constructor({ simulation, log }: Player) {
    this.simulation = simulation;
    this.log = log;
  }

  findAddress(name: string): Address | undefined {
    return this.simulation.world.named(name)?.address;
  }

  /** The operations that a process accepts now. */
  listAccepted(address: Address): readonly string[] {
    const { world, plan } = this.simulation;
    if (address >= world.size || !world.alive(address)) return [];
    const { operations } = plan.system;
    return Object.keys(operations).filter((name) => operations[name].issuable?.(world.process(address)) !== false);
  }

  /** The names of the processes that were asked, the most useful one first. */
  listIssuers(): readonly string[] {
    return this.listExamples().flatMap(({ node }) => node.flatMap((term) => (term.kind === 'name' ? term.name : [])));
  }

  /** Whether a process accepts the main operation: the first of the workload, or else of the system. */
  isClient(address: Address): boolean {
    const { system, workload } = this.simulation.plan;
    return this.listAccepted(address).includes(workload[0]?.operation ?? Object.keys(system.operations)[0]);
  }

  /** A whole line for a process: the user's last operation, or else one of the scenario. */
  proposeOperation(address: Address): string {
    const { system, workload } = this.simulation.plan;
    const accepted = this.listAccepted(address);
    const example = this.listExamples().find(({ name }) => accepted.includes(name));
    if (example === undefined)
      return workload.find(({ operation }) => accepted.includes(operation))?.operation ?? accepted[0] ?? '';
    const { shape } = system.operations[example.name].arguments;
    // What a script expects holds only at its own process and time.
    const args: OperationAction['arguments'] = {
      ...example.arguments,
      expect: undefined,
      ...this.findDrawnArgument(example),
    };
    const words = Object.keys(shape).flatMap((name, index) => {
      const value = args[name];
      // Defaults are left out, and so are durations and sizes, which have lost their units.
      if (
        value === undefined ||
        value === shape[name].safeParse(undefined).data ||
        !shape[name].safeParse(value).success
      )
        return [];
      return `${index === 0 ? '' : `${name}=`}${typeof value === 'string' ? formatArgument(value) : JSON.stringify(value)}`;
    });
    return [example.name, ...words].join(' ');
  }

  /** If the user has left the first argument to chance: the value that was drawn, to ask the same again. */
  private findDrawnArgument(action: OperationAction): OperationAction['arguments'] {
    const { plan, injections, world } = this.simulation;
    const [first] = Object.keys(plan.system.operations[action.name].arguments.shape);
    const index = injections.findLastIndex((each) => each.action === action);
    if (index < 0 || [first, ...OTHER_SUBJECTS].some((name) => action.arguments[name] !== undefined)) return {};
    const drawn: DrawnFields = this.log.markers.findBegun(index + 1) ?? {};
    if (first === 'peer' && drawn.origin !== undefined) return { peer: world.process(drawn.origin).name };
    const file = drawn.files?.map(({ name }) => name) ?? drawn.file?.name ?? drawn.name;
    return { [first]: (FILE_ARGUMENTS.includes(first) ? file : undefined) ?? Reflect.get(drawn, first) };
  }

  /** Names that an argument could have, such as files, areas or peers. */
  listValues(address: Address, operation: string, argument: string): readonly string[] {
    const { world, plan } = this.simulation;
    if (['peer', 'to', 'about'].includes(argument))
      return Array.from({ length: world.size }, (_, each) => world.process(each).name);
    const isFile = FILE_ARGUMENTS.includes(argument);
    const fields = isFile ? ['file', 'resource', 'name'] : [argument];
    // The draws of a user's own system may have side effects.
    const drawn = plan.code !== 'own' ? this.listAccepted(address).flatMap((name) => this.draw(address, name)) : [];
    const sources = [...this.listExamples().map((each) => each.arguments), ...drawn];
    const values = sources.flatMap((source) => fields.map((field) => source[field]));
    const schema = plan.system.operations[operation]?.arguments.shape[argument];
    const names = [...new Set(values)].filter((value) => typeof value === 'string');
    return names.filter((name) => schema?.safeParse(name).success || schema?.safeParse([name]).success).sort();
  }

  /** The operations that a workload could make, if it chooses among existing items. */
  private draw(issuer: Address, name: string): readonly Readonly<Record<string, unknown>>[] {
    const { world, judged, plan } = this.simulation;
    const spec = plan.system.operations[name];
    const args = spec.arguments.safeParse({}).data;
    if (args === undefined || spec.step === true || Object.keys(spec.arguments.shape).length === 0) return [];
    const random = new Streams(plan.seed).named('suggestions');
    let count = 0;
    const make = (item: number) => {
      const index = (items: number) => {
        count = Math.min(items, MAX_DRAWN);
        return item % Math.max(1, items);
      };
      return { ...spec.make(args, { world, judged, issuer, random, index }) };
    };
    try {
      make(0);
      return Array.from({ length: count }, (_, item) => make(item));
    } catch (error) {
      // The operation is not possible with these settings.
      if (error instanceof SetupError) return [];
      throw error;
    }
  }

  /** The user's operations, then those of the script that have arguments; the latest first. */
  private listExamples(): readonly OperationAction[] {
    const { plan, injections } = this.simulation;
    const scripted = plan.actions.filter(
      ({ action }) => action.kind === 'operation' && Object.keys(action.arguments).length > 0,
    );
    return [...scripted, ...injections].flatMap(({ action }) => (action.kind === 'operation' ? action : [])).reverse();
  }
}
