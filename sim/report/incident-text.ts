/** The table of faults in words, for the report and both UIs. */
import { formatNumber } from '../base/format.ts';
import { formatDuration, MILLISECOND, MINUTE, SECOND } from '../base/time.ts';
import type { Harm, Incident, IncidentTable } from './incidents.ts';
import { CLASS_NAMES } from './requests.ts';

const NONE = '–';
const MAX_NAMES = 3;
const WITHOUT_TIME = { none: NONE, open: 'not repaired', unknown: 'not checked', unconfirmed: 'unconfirmed' } as const;

/** The first cell of a row is its name. Times after `began` count from there. */
export function formatIncidents({ incidents, beforeFaults }: IncidentTable): { head: string[]; rows: string[][] } {
  const head = [
    'Faults',
    'began',
    'ended',
    'detected',
    'repaired',
    CLASS_NAMES.wrong,
    CLASS_NAMES.noResult,
    'last harm',
  ];
  const before = ['before any', formatInstant(0), NONE, NONE, NONE, ...formatHarmCells(beforeFaults, 0)];
  const hasBefore = incidents.length > 0 && beforeFaults.lastHarmUs !== null;
  return { head, rows: [...(hasBefore ? [before] : []), ...incidents.map(formatCells)] };
}

function formatCells(incident: Incident): string[] {
  const { beganUs, endedUs, detectedUs, repair, repairedUs } = incident;
  return [
    nameIncident(incident),
    formatInstant(beganUs),
    formatOffset(endedUs, beganUs),
    formatOffset(detectedUs, beganUs),
    repair === 'done' ? formatOffset(repairedUs, beganUs) : WITHOUT_TIME[repair],
    ...formatHarmCells(incident, beganUs),
  ];
}

function formatHarmCells({ wrong, noResult, lastHarmUs }: Harm, beganUs: number): string[] {
  return [formatNumber(wrong), formatNumber(noResult), formatOffset(lastHarmUs, beganUs)];
}

/** `crash n3 + pause n5`. */
export function nameIncident({ faults }: Pick<Incident, 'faults'>): string {
  if (faults.length <= MAX_NAMES) return faults.join(' + ');
  return [...faults.slice(0, MAX_NAMES - 1), `${formatNumber(faults.length - MAX_NAMES + 1)} more`].join(' + ');
}

/** `repaired after 4.312s`, `not repaired`. */
export function summarizeRepair({ repair, repairedUs, beganUs }: Incident): string {
  if (repair === 'unknown' || repair === 'unconfirmed') return `repair ${WITHOUT_TIME[repair]}`;
  if (repair === 'none') return 'no property was false';
  return repair === 'done'
    ? `repaired after ${formatElapsed((repairedUs ?? beganUs) - beganUs)}`
    : WITHOUT_TIME[repair];
}

/** `repaired after 4.312s: "ideal ring" holds again`. */
export function describeRepair(incident: Incident): string {
  return summarizeRepair(incident) + (incident.state ? `: ${incident.state}` : '');
}

/** Milliseconds are enough to find the event in the dashboard. */
export function formatInstant(us: number): string {
  return us === 0 ? '0s' : formatDuration(us < MILLISECOND ? us : roundTo(us, MILLISECOND));
}

function formatElapsed(us: number): string {
  return formatInstant(us < MINUTE ? us : roundTo(us, SECOND / 10));
}

const formatOffset = (us: number | null, fromUs: number) => (us === null ? NONE : `+${formatElapsed(us - fromUs)}`);
const roundTo = (us: number, unitUs: number) => Math.round(us / unitUs) * unitUs;
