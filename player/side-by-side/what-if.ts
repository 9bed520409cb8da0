/** A fault in all runs at once. It names hosts, because only they are the same in all systems. */
import { type Action, allProcesses } from '../../sim/index.ts';
import { degrade, LOSSY_LINK, SLOW_LINK } from '../view-model/what-if-menu.ts';
import type { Track } from './track.ts';

export type HostFault = 'crash' | 'restart' | 'pause' | 'resume' | 'partition' | 'slow link' | 'packet loss' | 'heal';

export interface HostRow {
  readonly host: string;
  /** The processes that are there in all runs. */
  readonly common: readonly string[];
  /** The others, for each run. */
  readonly own: readonly (readonly string[])[];
}

/** The hosts that all runs have at that step. */
export function listHosts(tracks: readonly Track[], step: number): readonly HostRow[] {
  const byRun = tracks.map(({ simulation, traffic }) =>
    Map.groupBy(allProcesses(simulation.world).slice(0, traffic[step].processes), ({ host }) => host),
  );
  return [...byRun[0].keys()].flatMap((host) => {
    const names = byRun.map((hosts) => hosts.get(host)?.map(({ name }) => name) ?? []);
    if (names.some(({ length }) => length === 0)) return [];
    const common = names[0].filter((name) => names.every((own) => own.includes(name)));
    return { host, common, own: names.map((own) => own.filter((name) => !common.includes(name))) };
  });
}

/** A partition separates these hosts from all others. */
export function toHostAction(fault: HostFault, hosts: readonly string[]): Action {
  const who = hosts.map((name) => ({ kind: 'name', name }) as const);
  switch (fault) {
    case 'crash':
      return { kind: 'crashHost', who, restartAfterUs: null };
    case 'restart':
      return { kind: 'restartHost', who };
    case 'pause':
      return { kind: 'pause', who, forUs: null };
    case 'resume':
      return { kind: 'resume', who };
    case 'slow link':
      return degrade(who, SLOW_LINK);
    case 'packet loss':
      return degrade(who, LOSSY_LINK);
    case 'partition':
      return { kind: 'partition', sides: [[{ kind: 'rest' }], who], oneWay: false, answers: false, forUs: null };
    case 'heal':
      return { kind: 'heal' };
  }
}
