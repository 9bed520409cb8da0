/** The numbers of a run so far, computed by the functions that the report uses. */

import { formatWarning } from '../../sim/contract/advice.ts';
import type { Simulation } from '../../sim/index.ts';
import type { WindowReading } from '../../sim/observers/metrics/windows.ts';
import { collectStatistics, type RunStatistics } from '../../sim/report/metrics/statistics.ts';
import {
  CLASS_NAMES,
  ENDED_CLASSES,
  formatResult,
  listRequestRows,
  type RequestCounts,
  type RequestRow,
  sumRequests,
} from '../../sim/report/requests.ts';
import { findWarnings } from '../../sim/report/warnings/table.ts';
import type { Clock } from '../clock.ts';
import { MAX_NODES } from '../scene/sample.ts';
import type { Player } from '../time-travel/player.ts';
import { type Faults, readFaults } from './faults.ts';

/** The metrics of the report, at one event of the run. */
export interface Statistics extends RunStatistics {
  /** The number of events at which they were computed. */
  readonly event: number;
  readonly warnings: readonly string[];
  /** The table of requests, and its sums. */
  readonly requests: readonly RequestRow[];
  readonly counts: RequestCounts;
  readonly faults: Faults;
}

export function computeStatistics(simulation: Simulation, reading = simulation.observers.windows.read()): Statistics {
  const statistics = collectStatistics(simulation, undefined, reading);
  const warnings = findWarnings(simulation, 'ui', { statistics }).map(formatWarning);
  const requests = listRequestRows(simulation.plan.system, statistics.operations);
  return {
    event: simulation.events,
    ...statistics,
    warnings,
    requests,
    counts: sumRequests(requests),
    faults: readFaults(simulation),
  };
}

/** The cells of a row by verdict, with names such as `wrong (stale)`. */
export function listResultCounts({ kinds, judged }: RequestRow) {
  return ENDED_CLASSES.flatMap((ended) =>
    Object.entries(kinds[ended]).map(([kind, count]) => {
      const result = {
        class: ended,
        kind: kind === CLASS_NAMES[ended] ? null : kind,
        ...(judged === false && { judged }),
      };
      return { result, name: formatResult(result), count };
    }),
  );
}

/** The requests that no process accepted, by operation and cause. They have no record of their own. */
export function listUnserved({ operations }: Pick<Statistics, 'operations'>) {
  return operations.flatMap(({ operation, plural, unservedCauses = [] }) =>
    unservedCauses.map(({ cause, count }) => ({ what: count === 1 ? operation : plural, cause, count })),
  );
}

/** While the run plays: how often statistics are computed, and for what share of time. */
const REFRESH_MS = 400;
const REFRESH_SHARE = 0.004;
/** Up to this many results, and this many wrong ones, they are computed for each. */
const MAX_COUNTABLE = 12;

export class StatisticsCache {
  private readonly player: Player;
  private readonly clock: Clock;
  private statistics: Statistics;
  private timeline: Player['timeline'];
  private injections: number;
  private atMs = -Infinity;
  private costMs = 0;
  /** The timeline, whether the run was seeking, and how many results it had, when they were computed. */
  private phase = '';
  private gauges: { readonly event: number; readonly era: string; readonly reading: WindowReading } | null = null;

  constructor(player: Player, clock: Clock) {
    this.player = player;
    this.clock = clock;
    this.statistics = computeStatistics(player.simulation, this.readGauges());
    this.timeline = player.timeline;
    this.injections = player.position.injections;
  }

  /**
   * @param isMoving whether the run plays: then statistics that are a little old are good enough.
   */
  read(isMoving: boolean): Statistics {
    const { simulation, timeline, position } = this.player;
    // Pending operations age between events too.
    const { measured, operations } = this.statistics;
    const hasAged = measured.untilUs !== simulation.nowUs && operations.some(({ pending }) => pending > 0);
    const isHere = !hasAged && this.statistics.event === position.event && this.injections === position.injections;
    if (isHere && this.timeline === timeline) return this.statistics;
    const now = this.clock.now();
    // The counts must not lag behind the target of a seek, a repair, or results that the user can count.
    const { markers } = this.player.log;
    const results = [markers.wrongResults(position.event), markers.latestResults(position.event, MAX_COUNTABLE)];
    const phase = `${timeline.id} ${this.player.isSeeking} ${simulation.recoveries.latest?.recoveredUs} ${results.map(({ length }) => Math.min(MAX_COUNTABLE, length))}`;
    if (isMoving && phase === this.phase && now - this.atMs < Math.max(REFRESH_MS, this.costMs / REFRESH_SHARE))
      return this.statistics;
    this.statistics = computeStatistics(simulation, this.readGauges());
    this.timeline = timeline;
    this.injections = position.injections;
    this.phase = phase;
    this.atMs = now;
    this.costMs = this.clock.now() - now;
    return this.statistics;
  }

  /**
   * Gauges read every process. In a large network, their values stand for as many events as it has
   * processes, but not beyond a sample of the gauges, an injection or the end.
   */
  private readGauges(): WindowReading {
    const { simulation, timeline, position, isAtEnd } = this.player;
    const { size } = simulation.world;
    const era = `${timeline.id} ${position.injections} ${simulation.series.timesUs.length} ${isAtEnd}`;
    if (size <= MAX_NODES || this.gauges?.era !== era || Math.abs(position.event - this.gauges.event) > size)
      this.gauges = { event: position.event, era, reading: simulation.observers.windows.read() };
    return this.gauges.reading;
  }
}
