/** The report's table of faults, and the lines of its timeline that have no marker, for both UIs. */
import type { Simulation } from '../../sim/index.ts';
import { type BadRequest, listBadRequests } from '../../sim/report/bad-requests.ts';
import { listFaultLines } from '../../sim/report/fault-lines.ts';
import { formatIncidents, nameIncident, summarizeRepair } from '../../sim/report/incident-text.ts';
import { type Incident, listIncidents } from '../../sim/report/incidents.ts';

export interface Faults {
  readonly incidents: readonly Incident[];
  readonly rows: readonly FaultRow[];
  readonly lines: readonly FaultLineRow[];
  /** The latest ones, and enough of the earlier ones to fill a timeline. */
  readonly badRequests: readonly BadRequestRow[];
}

/** A row of the table for a narrow panel: each cell that has a value, with the head of its column. */
export interface FaultRow {
  readonly name: string;
  readonly cells: readonly string[];
}

/** The end of a fault, or a repair. */
export interface FaultLineRow {
  readonly kind: 'over' | 'repaired';
  readonly timeUs: number;
  readonly event: number;
  readonly what: string;
}

export type BadRequestRow = BadRequest & { readonly kind: 'request'; readonly timeUs: number };

/** The time from a fault to its repair, or else to the present. */
export interface RepairSpan {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly isRepaired: boolean;
  readonly text: string;
}

const MAX_LATEST_REQUESTS = 2000;
/** No timeline can tell more times apart. */
const TIMELINE_SLOTS = 500;

export function readFaults(simulation: Simulation): Faults {
  const table = listIncidents(simulation);
  const { head, rows } = formatIncidents(table);
  return {
    incidents: table.incidents,
    rows: rows.map(([name, ...cells]) => ({
      name,
      cells: cells.flatMap((cell, index) => labelCell(cell, head[index + 1])),
    })),
    lines: listFaultLines(simulation, table.incidents).flatMap(({ kind, startUs: timeUs, event, what }) =>
      kind === 'ended' || kind === 'repaired' ? { kind: kind === 'ended' ? 'over' : kind, timeUs, event, what } : [],
    ),
    badRequests: thinOut(listBadRequests(simulation), simulation.plan.durationUs / TIMELINE_SLOTS).map((request) => ({
      ...request,
      kind: 'request',
      timeUs: request.endUs,
    })),
  };
}

/** `repaired +2s`, `3 wrong`, `not repaired`; nothing for a dash or a zero. */
function labelCell(cell: string, head: string): string | [] {
  if (cell === '–' || cell === '0') return [];
  if (/^[\d,]+$/.test(cell)) return `${cell} ${head}`;
  return /\d/.test(cell) ? `${head} ${cell}` : cell;
}

function thinOut(all: readonly BadRequest[], slotUs: number): readonly BadRequest[] {
  const slotOf = (index: number) => Math.floor(all[index].endUs / slotUs);
  return all.filter(
    (_, index) => index === 0 || index >= all.length - MAX_LATEST_REQUESTS || slotOf(index) > slotOf(index - 1),
  );
}

/** Churn that still goes on has no repair, and so no span. */
export function listRepairSpans(incidents: readonly Incident[], nowUs: number): readonly RepairSpan[] {
  return incidents.flatMap((incident) => {
    const { repair, beganUs: fromUs, repairedUs } = incident;
    if (repair !== 'done' && repair !== 'open') return [];
    const text = `${nameIncident(incident)}: ${summarizeRepair(incident)}`;
    return { fromUs, untilUs: Math.max(fromUs, repairedUs ?? nowUs), isRepaired: repair === 'done', text };
  });
}
