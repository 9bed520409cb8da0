/**
 * Finds the first moments at which runs differ in their hosts, faults or requests. It looks at what has
 * happened, and trusts no scenario: with the same seed, another setting can make churn crash other peers.
 */
import { dequal } from 'dequal';
import { allProcesses, type Plan, type Simulation } from '../../sim/index.ts';
import type { Firing } from '../../sim/observers/recovery/fault-log.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import type { Track, TrackedRequest } from './track.ts';

export const CONDITIONS = ['hosts', 'faults', 'requests'] as const;
export type Condition = (typeof CONDITIONS)[number];

/** Something that has happened, in terms that are the same in all systems. A part that is undefined matches any. */
interface Happening {
  readonly atUs: number;
  readonly parts: readonly unknown[];
}

/** Sorted, for each side. */
export function listHostsBySide(split: Split, simulation: Simulation): readonly (readonly string[])[] {
  const bySide = Map.groupBy(allProcesses(simulation.world), ({ address }) => findSide(split, address));
  return split.sides.map((_, side) => [...new Set(bySide.get(side)?.map(({ host }) => host))].sort());
}

export class Fairness {
  /** From when each condition differs; missing while it is the same in all runs. */
  readonly differsFromUs: Partial<Record<Condition, number>> = {};
  private readonly tracks: readonly Track[];
  /** For each run: its hosts, and how many processes they stand for. */
  private readonly hosts: readonly { readonly names: Set<string>; size: number }[];
  /** So many of them are the same in all runs. */
  private readonly agreed = { faults: 0, requests: 0 };

  constructor(tracks: readonly Track[]) {
    this.tracks = tracks;
    this.hosts = tracks.map(() => ({ names: new Set(), size: 0 }));
  }

  /** Call it whenever all runs have reached the same time. */
  update(nowUs: number): void {
    if (this.differsFromUs.hosts === undefined) this.compareHosts(nowUs);
    this.compare('faults', ({ simulation }, index) => {
      const firing = simulation.observers.faultLog.firings[index];
      return firing && describeFiring(firing, simulation);
    });
    this.compare(
      'requests',
      ({ requests, simulation }, index) => requests[index] && describeRequest(requests[index], simulation),
    );
  }

  private compareHosts(nowUs: number): void {
    let firstUs = Infinity;
    for (const [index, hosts] of this.hosts.entries()) {
      const { world } = this.tracks[index].simulation;
      for (; hosts.size < world.size; hosts.size++) {
        const { host, startedAtUs } = world.process(hosts.size);
        hosts.names.add(host);
        firstUs = Math.min(firstUs, startedAtUs, nowUs);
      }
    }
    const [first, ...others] = this.hosts;
    if (firstUs < Infinity && others.some(({ names }) => names.symmetricDifference(first.names).size > 0))
      this.differsFromUs.hosts = firstUs;
  }

  private compare(
    condition: keyof Fairness['agreed'],
    read: (track: Track, index: number) => Happening | undefined,
  ): void {
    while (this.differsFromUs[condition] === undefined) {
      const next = this.tracks.flatMap((track) => read(track, this.agreed[condition]) ?? []);
      if (next.length === 0) return;
      if (next.length === this.tracks.length && areSame(next)) this.agreed[condition]++;
      else this.differsFromUs[condition] = Math.min(...next.map(({ atUs }) => atUs));
    }
  }
}

function areSame(all: readonly Happening[]): boolean {
  const agree = (values: readonly unknown[]) => values.every((value) => dequal(value, values[0]));
  const [{ atUs, parts }] = all;
  return (
    all.every((each) => each.atUs === atUs) &&
    parts.every((_, index) => agree(all.map((each) => each.parts[index]).filter((part) => part !== undefined)))
  );
}

function describeRequest({ startUs, client, subject }: TrackedRequest, { world }: Simulation): Happening {
  return { atUs: startUs, parts: [client === null ? undefined : world.process(client).name, subject] };
}

/** A fault of a host hits whatever runs there. */
function describeFiring({ fault, kind, targets, began, isOfNetwork }: Firing, simulation: Simulation): Happening {
  const { world, faults, observers, plan } = simulation;
  const hitsHosts =
    kind === 'crashHost' || kind === 'restartHost' || isOfNetwork || plan.churn.some((each) => each.crashesHosts);
  const victims = new Set(targets.map((address) => world.process(address)[hitsHosts ? 'host' : 'name']));
  const split = isOfNetwork ? observers.splits.list.findLast(({ sinceUs }) => sinceUs === began.us) : undefined;
  const sides = split && listHostsBySide(split, simulation);
  const settings = isOfNetwork ? faults[fault].label : readSettings(fault, plan);
  return { atUs: began.us, parts: [kind, sides ?? [...victims].sort(), settings] };
}

/** How long and how hard a fault of the scenario hits, without how it chooses its victims. Null for churn and for the user's faults. */
function readSettings(fault: number, { actions, faultRates }: Plan): unknown {
  const planned = actions[fault] ?? faultRates[fault - actions.length];
  if (planned === undefined || planned.action.kind === 'join') return null;
  return { ...planned.action, who: null, guard: null };
}
