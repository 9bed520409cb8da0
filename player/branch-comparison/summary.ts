/**
 * What the change did, in about four sentences: the verdict, the faults and the
 * requests. If there is less to say, it names the metric that differs most.
 * The web UI translates each sentence as a whole, so a new one needs a key in the translation files.
 */
import { formatDuration, type Plan } from '../../sim/index.ts';
import { nameIncident, summarizeRepair } from '../../sim/report/incident-text.ts';
import type { Incident } from '../../sim/report/incidents.ts';
import { formatCounts, formatHarm } from '../../sim/report/requests.ts';
import { type Timeline, timelineText } from '../timeline/timeline.ts';
import { describeFaultDifference } from './faults.ts';
import type { Outcome, OutcomeDifference } from './outcomes.ts';

export interface Sentence {
  readonly text: string;
  /** `warn` is for a caveat. */
  readonly tone: 'info' | 'good' | 'warn' | 'bad';
}

interface Compared {
  readonly timelines: readonly [Timeline, Timeline];
  readonly outcomes: readonly [Outcome, Outcome];
  readonly rows: OutcomeDifference;
  /** What draws other random numbers in each run. */
  readonly chance: readonly string[];
  /** For runs of different scenarios: when faults that both should have begin to differ. */
  readonly faultsDifferUs: number | null;
  readonly plan: Plan;
}

const SENTENCES = 4;

export const formatTime = (us: number) => (us < 1000 ? '0s' : formatDuration(us - (us % 1000)));

export function summarize(compared: Compared): readonly Sentence[] {
  const { outcomes, rows, chance, faultsDifferUs } = compared;
  const sentences = [...describeVerdicts(compared), ...describeFaults(compared), ...describeRequests(compared)];
  if (sentences.length < SENTENCES) sentences.push(...describeMetric(compared));
  const untilUs = Math.min(...outcomes.map(({ nowUs }) => nowUs));
  if (rows.isPartial) sentences.push(warn(`This covers only the time until ${formatTime(untilUs)}.`));
  if (faultsDifferUs !== null) sentences.push(warn(describeFaultDifference(faultsDifferUs)));
  if (chance.length > 0) sentences.push(warn(`Some differences may be due to chance (random ${chance.join(', ')}).`));
  return sentences;
}

const warn = (text: string): Sentence => ({ text, tone: 'warn' });
const info = (text: string): Sentence => ({ text, tone: 'info' });

function describeVerdicts({ timelines, outcomes, rows, plan }: Compared): readonly Sentence[] {
  const names = timelines.map(timelineText);
  const violations = outcomes.flatMap(({ violation }, side): Sentence[] =>
    violation === null ? [] : [{ text: `A contract violation ends ${names[side]}: ${violation}.`, tone: 'bad' }],
  );
  const { length: expected } = plan.expect;
  if (violations.length > 0 || expected === 0) return violations;
  // As in a report, an expectation that is still undecided at the end counts as failed.
  const failed = outcomes.map(({ expectations }) =>
    expectations
      .slice(0, expected)
      .flatMap(({ name, mark }) => ((rows.isPartial ? mark === '✗' : mark !== '✓') ? name : [])),
  );
  const changed = [1, 0].flatMap((side): Sentence[] => {
    const own = failed[side].filter((name) => !failed[1 - side].includes(name));
    const tone = side === 1 ? 'bad' : 'good';
    return own.length === 0 ? [] : [{ text: `Only ${names[side]} fails ${nameFirst(own)}.`, tone }];
  });
  if (changed.length > 0) return changed;
  if (failed[0].length > 0) return [{ text: `Both runs fail ${nameFirst(failed[0])}.`, tone: 'bad' }];
  if (rows.isPartial) return [info('No expectation has failed so far.')];
  const hasHarm = outcomes.some(({ requests }) => requests.correct < requests.total);
  const tolerance = hasHarm ? ', although not all requests are correct' : '';
  return [{ text: `Both runs meet all expectations${tolerance}.`, tone: 'good' }];
}

function nameFirst([first, ...others]: readonly string[]): string {
  return others.length === 0 ? `"${first}"` : `"${first}" and ${others.length} more`;
}

/** For each run, the second one first: a row of its table of faults that the other run does not have. */
function describeFaults({ timelines, outcomes }: Compared): readonly Sentence[] {
  return [1, 0].flatMap((side): Sentence | [] => {
    const [own, other] = [outcomes[side].incidents, outcomes[1 - side].incidents];
    const texts = new Set(other.map(describeRow));
    const differing = own.filter((row) => !texts.has(describeRow(row)));
    // Under churn, the row of a change comes after that of the churn, which differs by chance.
    const row = differing.find(({ repeats }) => !repeats) ?? differing.at(0);
    if (row === undefined) return [];
    const text = `In ${timelineText(timelines[side])}, ${describeRow(row)}.`;
    return { text, tone: row.repair === 'open' ? 'bad' : 'info' };
  });
}

function describeRow(row: Incident): string {
  return `${nameIncident(row)}: ${[summarizeRepair(row), formatHarm(row) || []].flat().join('; ')}`;
}

function describeRequests({ timelines, outcomes }: Compared): readonly Sentence[] {
  if (outcomes.every(({ requests }) => requests.total + requests.unfinished === 0)) return [];
  const [ours, theirs] = outcomes.map(({ requests }) => formatCounts(requests));
  if (ours === theirs) return [info(`Requests in each run: ${ours}.`)];
  const [a, b] = timelines.map(timelineText);
  return [info(`Requests in ${b}: ${theirs}; in ${a}: ${ours}.`)];
}

/** The metrics that the scenario names go first. Among several, the largest relative difference counts. */
function describeMetric({ timelines, outcomes, rows }: Compared): readonly Sentence[] {
  const all = [...rows.main, ...rows.numbers];
  if (all.length === 0) return rows.omitsRecoveries ? [] : [info('No metric differs.')];
  const [largest] = (['named', 'others'] as const).flatMap((part) =>
    all
      .flatMap((row) => {
        const [ours, theirs] = outcomes.map((outcome) => outcome[part].get(row.name)?.value ?? null);
        if (ours === null || theirs === null) return [];
        return { ...row, share: Math.abs(theirs - ours) / Math.max(Math.abs(ours), Math.abs(theirs)) };
      })
      .sort((one, other) => other.share - one.share),
  );
  if (largest === undefined) return [];
  const [a, b] = timelines.map(timelineText);
  return [info(`The metric "${largest.name}" is ${largest.values[1]} in ${b}, and ${largest.values[0]} in ${a}.`)];
}
