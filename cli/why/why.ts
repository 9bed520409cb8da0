/** `why`: the bug behind a wrong result or a violated property, a counterexample, and its conditions. */

import type { EventMarker, PropertyMarker } from '../../session/playback/event-markers.ts';
import { findFirstFailure, findFirstViolation } from '../../session/playback/first-failure.ts';
import { Player } from '../../session/playback/player.ts';
import { questionAt } from '../../session/view/explainer.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import { capitalize } from '../../sim/base/format.ts';
import { propertiesOf } from '../../sim/contract/progress.ts';
import { hasOnlyHuntFaults } from '../../sim/hunt/as-written.ts';
import { allLimits, eventBudget, type HasTime, withLimit } from '../../sim/hunt/time-limit.ts';
import { CONTRACT_RULES, formatDuration, MINUTE, type Plan } from '../../sim/index.ts';
import { collectStatistics } from '../../sim/report/metrics.ts';
import { expectsViolation } from '../../sim/report/requirement.ts';
import { type ExpectationResult, evaluateExpectations } from '../../sim/report/results.ts';
import { didYouMean } from '../../sim/scenario/errors/problem.ts';
import { toScriptEntry } from '../../sim/scenario/label.ts';
import { explain } from '../../sim/why/explain.ts';
import { type Explanation, type Sentence, splitSentences, type WhyQuestion } from '../../sim/why/question.ts';
import { sentence } from '../../sim/why/sentences.ts';
import { traceTitle } from '../../sim/why/trace-text.ts';
import type { WhyOptions } from '../commands/failures.ts';
import { parseInteger } from '../commands/options.ts';
import { loadSource, type Source } from '../load/load.ts';
import { toRawScenario } from '../load/raw-scenario.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { printJson, printLines, type Shell } from '../shell/shell.ts';
import { section, sentenceLines, stepLines } from '../text/explanation.ts';
import { type Layout, layoutFor, wrapText } from '../text/layout.ts';

export async function why(
  file: string,
  what: string | undefined,
  { seconds, events, json, color, ...edits }: WhyOptions,
  shell: Shell,
): Promise<ExitCode> {
  const limits = { seconds: parseInteger('--seconds', seconds, 0), events: parseInteger('--events', events, 0) };
  const source = await loadSource(file, edits, shell);
  const { plan, question, more } = await resolveQuestion(source, what, shell);
  const layout = layoutFor(shell, color);
  const print = (lines: readonly string[]) => json ?? printLines(shell, lines);
  // The analysis may take a while, so its subject is printed at once.
  const printQuestion = (text: string) => print(wrapText(escapeLine(text), layout.width).map(layout.palette.heading));
  if (typeof question === 'string') {
    const sentences = more.map((text) => sentence(text));
    printQuestion(question);
    print(sentenceLines(textsOf(sentences), layout));
    if (json === true) printJson(shell, toJson({ question, sentences, steps: [], isFinal: true }, []));
    return EXIT.ok;
  }
  const found = explainWithin(plan, question, limits, shell, printQuestion);
  print(explanationLines(found, more, layout));
  if (json === true) printJson(shell, toJson(found, more));
  return found.isInvalid === true ? EXIT.expectationFailed : EXIT.ok;
}

/** The limits count from the first explanation, which needs no counterfactual run. */
function explainWithin(
  plan: Plan,
  question: WhyQuestion,
  { seconds, events }: { readonly seconds: number; readonly events: number },
  shell: Shell,
  onQuestion: (text: string) => void,
): Explanation {
  let limits: readonly HasTime[] | null = null;
  const work = explain(
    plan,
    question,
    allLimits(() => limits ?? []),
  );
  for (;;) {
    const { value, done } = work.next();
    if (value !== undefined && limits === null) {
      const endMs = shell.nowMs() + 1000 * seconds;
      limits = [
        withLimit(eventBudget(events), `--events ${events}`),
        withLimit(() => shell.nowMs() < endMs, `--seconds ${seconds}`),
      ];
      onQuestion(value.question);
    }
    if (done) return value;
  }
}

const textsOf = (sentences: readonly Sentence[]) => sentences.map(({ text }) => text);

function explanationLines(found: Explanation, aftermath: readonly string[], layout: Layout): readonly string[] {
  const { sentences, steps } = found;
  const { summary, conditions } = splitSentences(sentences);
  return [
    ...sentenceLines(textsOf(summary), layout),
    ...section(traceTitle(found), stepLines(steps, layout), layout),
    ...section('Conditions', sentenceLines(textsOf(conditions), layout), layout),
    ...section('Rest of the run', sentenceLines(aftermath, layout), layout),
  ];
}

interface ResolvedQuestion {
  readonly plan: Plan;
  /** Only the question's text, if there is no event to explain. */
  readonly question: WhyQuestion | string;
  /** What only the whole run can tell. */
  readonly more: readonly string[];
}

async function resolveQuestion(source: Source, what: string | undefined, shell: Shell): Promise<ResolvedQuestion> {
  const { plan: given } = source;
  const { turn } = shell;
  const number = what !== undefined && /^#?\d+$/.test(what) ? Number(what.replace('#', '')) : null;
  if (number !== null) return { plan: given, question: findOperation(given, number), more: [] };
  const isProperty = what !== undefined && !Object.hasOwn(CONTRACT_RULES, what);
  if (isProperty) checkProperty(what, given);
  // Some rules of the contract are checked only in a strict run.
  const plan = isProperty ? withPropertyCheck(what, given) : { ...given, strict: given.strict || what !== undefined };
  const player = new Player(plan);
  player.log.mute(true);
  const marker =
    what === undefined ? await findFirstProblem(player, turn) : await findFirstViolation(player, what, turn);
  const results = evaluateExpectations(player.simulation, collectStatistics(player.simulation)).slice(
    0,
    given.expect.length,
  );
  if (marker === null) {
    const concerned = results.filter(({ subject }) => subject === (what ?? subject));
    const unmet = concerned.find(({ result }) => result === 'failed' && what === undefined);
    const open = unmet ?? concerned.find(({ result }) => result === 'undecided');
    if (open !== undefined) return describeUnmet(open, source);
    const gaveUp = player.simulation.watches.find(({ name }) => name === what)?.gaveUp;
    if (gaveUp != null)
      return { question: `Why is "${what}" undecided?`, plan, more: [`Its check gave up: ${gaveUp.message}`] };
    if (what !== undefined) throw new InputError(`"${what}" is not violated in this run`);
    if (plan.strict) throw new InputError('this run has no wrong result and no violation to explain');
    return resolveQuestion({ ...source, plan: { ...plan, strict: true } }, what, shell);
  }
  const question = questionAt(marker) as WhyQuestion;
  if (!('meaning' in marker) || propertiesOf(plan.system)[marker.label] === undefined)
    return { plan, question, more: [] };
  const after = player.log.markers.chapters.find(
    (each) => each.kind === 'restored' && each.label === marker.label && each.timeUs >= marker.timeUs,
  );
  return { plan, question, more: describeAftermath(marker, after, results) };
}

/** A failure takes precedence over a violation that the scenario expects. */
async function findFirstProblem(player: Player, turn: Shell['turn']): Promise<EventMarker | null> {
  const { failed, any } = await findFirstFailure(player, turn);
  return failed ?? any;
}

function checkProperty(name: string, { system }: Plan): void {
  const known = Object.keys(propertiesOf(system));
  if (known.includes(name)) return;
  const hint = didYouMean(name, known);
  throw new InputError(
    `found "${name}", expected the number of an operation or one of: ${known.join(', ')}${hint === null ? '' : `\n  hint: ${hint}`}`,
  );
}

/** Only properties in `expect:` are checked during a run. */
function withPropertyCheck(name: string, plan: Plan): Plan {
  const subject = { kind: 'property', name } as const;
  return {
    ...plan,
    expect: [...plan.expect, { text: name, place: null, subject, requirement: { kind: 'sometimes' } }],
  };
}

/** Whether the property became true again, and what the scenario says to that. */
function describeAftermath(
  { label, timeUs, kind }: PropertyMarker,
  after: EventMarker | undefined,
  results: readonly ExpectationResult[],
): readonly string[] {
  const again =
    after === undefined
      ? 'The property stays false until the end.'
      : `The property holds again ${formatDuration(after.timeUs - timeUs)} later, at ${formatDuration(after.timeUs)}.`;
  const concerned = results.filter(({ subject, requirement }) => subject === label && requirement !== 'bounds');
  const verdicts = concerned.map(({ text, requirement, result, brief }) => {
    if (result !== 'passed') return `"${text}" ${result === 'failed' ? 'failed' : 'is undecided'}: ${brief}.`;
    return `The scenario ${expectsViolation(requirement) ? 'expects' : 'allows'} this: "${text}" holds.`;
  });
  return [...(kind === 'violated' ? [again] : []), ...(verdicts.length === 0 ? [EXPECTS_NOTHING] : verdicts)];
}

const EXPECTS_NOTHING = 'The scenario has no expectation for this property.';

/**
 * A missed bound, a `sometimes` that never came true, or an undecided expectation has no single
 * event to explain.
 */
function describeUnmet({ subject, text, finding, result }: ExpectationResult, source: Source): ResolvedQuestion {
  const { plan, program, file } = source;
  const { description } = propertiesOf(plan.system)[subject] ?? plan.system.metrics[subject] ?? { description: null };
  const more = [`${capitalize(finding)}.`, ...(description === null ? [] : [description])];
  if (result === 'failed') return { question: `Why did "${text}" fail?`, plan, more };
  if (hasOnlyHuntFaults(toRawScenario(source), plan))
    more.push(`All faults are under "hunt", which a plain run ignores. "${program} hunt ${file}" injects them.`);
  return { question: `Why is "${text}" undecided?`, plan, more };
}

/** Plays until the operation with this number has ended, or the run. */
function findOperation(plan: Plan, number: number): WhyQuestion {
  const player = new Player(plan);
  player.log.mute(true);
  do {
    const found = player.log.markers.findAnswer(number);
    if (found !== undefined) return questionAt(found) as WhyQuestion;
  } while (player.forward(Infinity, STEP) > 0);
  const { world, events, nowUs } = player.simulation;
  const record = world.pending().find(({ id }) => id === number);
  if (record === undefined) throw new InputError(`this run has no operation #${number}`);
  return { kind: 'answer', record, event: events, us: Math.min(nowUs, record.startUs + RESPONSE_TIMEOUT_US) };
}

const STEP = 2000;
/** Counterfactual runs wait this long for a response that never came. */
const RESPONSE_TIMEOUT_US = 2 * MINUTE;

function toJson({ question, sentences, steps, isInvalid, stoppedBy }: Explanation, aftermath: readonly string[]) {
  const causes = sentences.flatMap(({ text, without }) =>
    without === undefined
      ? []
      : {
          text,
          faults: without.actions.map((action) => ({
            'after-event': without.afterEvent,
            ...toScriptEntry(action, {}),
          })),
        },
  );
  const { summary, conditions } = splitSentences(sentences);
  const fix = sentences.flatMap(({ set = [] }) => set);
  return {
    question,
    sentences: [...textsOf(sentences), ...aftermath],
    summary: textsOf(summary),
    steps: steps.map(({ step: { event }, text, details, isFaulty }) => ({
      event: event.number,
      us: event.timeUs,
      text,
      details,
      faulty: isFaulty,
    })),
    conditions: textsOf(conditions),
    causes,
    fix,
    // The earlier name of `fix`.
    cure: fix,
    invalid: isInvalid === true,
    stoppedBy: stoppedBy ?? null,
  };
}
