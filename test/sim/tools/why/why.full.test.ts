/**
 * Each cause and each fix that `why` names is proved without its recorded draws: the entry is
 * taken out of the scenario, or the one packet arrives, or the trait is set. Then `run --json` decides.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Document, isMap, isSeq, parseDocument } from 'yaml';
import { type ObservedEvent, type Plan, parseDuration, Simulation, type TimedAction } from '../../../../sim/index.ts';
import type { Report } from '../../../../sim/report/report.ts';
import { toScriptEntry } from '../../../../sim/scenario/label.ts';
import { textContextOf, valueText } from '../../../../sim/steps/text.ts';
import type { Sentence, WhyQuestion } from '../../../../sim/tools/why/question.ts';
import { sim, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { explained, LOCK, planIn, questionIn, systems } from '../../../support/sim/why.ts';

const SHIPPED = `chord-churn chord-adjacent-crash chord-broken-invariant chord-come-and-go chord-lonely-newcomer
  gossip-flicker gossip-restart gossip-stale-names gossip-zombie news-dead-agent news-dead-database news-dead-node
  news-double-publish news-orphaned news-two-agents news-unread-lost news-unread-twice supernode-crossed-answers
  supernode-dead-location supernode-failover supernode-forgotten supernode-lost-query supernode-one-location
  superpeer-crash superpeer-endless-search superpeer-partition superpeer-slow-search superpeer-stale`;

const CASES: readonly (readonly [file: string, set?: readonly string[], property?: string])[] = [
  ...SHIPPED.split(/\s+/).map((name) => [`scenarios/${name}.yaml`] as const),
  ['scenarios/gossip-zombie.yaml', [], 'no zombie'],
  ['scenarios/gossip-stale-names.yaml', [], 'no stale names'],
  [LOCK],
  ['test/sim/tools/why/testdata/scenarios/register.yaml', ['seed=19']],
  ['test/sim/tools/why/testdata/scenarios/ping.yaml'],
  ['test/sim/tools/why/testdata/scenarios/twice.yaml', ['variant=forgetful']],
  ['docs/examples/kademlia/partition.yaml', ['variant=forgetful']],
  // A bad result is rare here, and the run of this seed has one.
  ['docs/examples/kademlia/kademlia.yaml', ['seed=2']],
];

const folder = temporaryFolder();

type Edit = (scenario: Document) => void;

const add =
  (entry: object): Edit =>
  (scenario) =>
    scenario.has('script')
      ? scenario.addIn(['script'], scenario.createNode(entry))
      : scenario.set('script', scenario.createNode([entry]));

/** Keeps the entries of `script` and `faults` at whose lines this is true. */
function keep(text: string, isKept: (lines: readonly number[]) => boolean): Edit {
  const lineAt = (offset: number) => text.slice(0, offset).trimEnd().split('\n').length;
  return (scenario) => {
    for (const list of [scenario.get('script'), scenario.get('faults')].filter(isSeq))
      list.items = list.items.filter(
        (item) => !isMap(item) || !item.range || isKept([lineAt(item.range[0] + 1), lineAt(item.range[1])]),
      );
  };
}

const covers = ([first, last]: readonly number[], { place }: TimedAction) =>
  place !== null && place.line >= first && place.line <= last;

/** The entry goes. What comes from a rate has none, so it is skipped; a lost packet is delivered. */
function without(plan: Plan, text: string, { afterEvent, actions }: NonNullable<Sentence['without']>): readonly Edit[] {
  const entries = new Map<number, TimedAction | undefined>();
  const waiting = plan.actions.toSorted((a, b) => a.atUs - b.atUs);
  const event = ({ kind, sequence }: ObservedEvent) => kind === 'action' && entries.set(sequence, waiting.shift());
  new Simulation({ ...plan, expect: [] }, { observer: { event } }).runUntil(waiting.at(-1)?.atUs ?? 0);
  return actions.map((action) => {
    const gone = action.kind === 'skip' ? entries.get(action.sequence) : undefined;
    return gone === undefined
      ? add({ 'after-event': afterEvent, ...toScriptEntry(action) })
      : keep(text, (lines) => !covers(lines, gone));
  });
}

/** Only the question itself stays. */
function quiet(plan: Plan, text: string, question: WhyQuestion): readonly Edit[] {
  const asking = plan.actions.filter(({ atUs }) => question.kind === 'answer' && atUs === question.record.startUs);
  return [
    keep(text, (lines) => asking.some((action) => covers(lines, action))),
    (scenario) => {
      for (const path of [['workload'], ['churn'], ['network', 'loss']])
        if (scenario.hasIn(path)) scenario.deleteIn(path);
    },
  ];
}

interface Trial {
  readonly text: string;
  readonly set: readonly string[];
  readonly edits: readonly Edit[];
}

/** `run --json` on the edited file. */
async function reportOn({ text, set, edits }: Trial, expected: readonly object[], untilUs: number): Promise<Report> {
  const scenario = parseDocument(text);
  for (const edit of edits) edit(scenario);
  scenario.set('expect', expected);
  const file = join(folder, 'edited.yaml');
  writeFileSync(file, String(scenario));
  const options = ['--json', '--results', 'all', '--until', `${untilUs}us`, ...set.flatMap((each) => ['--set', each])];
  const { out, err } = await sim(['run', file, ...options], { systems });
  if (out === '') throw new Error(err);
  return JSON.parse(out);
}

/** @param dueUs for a property that had time to become true. */
async function goesWell(plan: Plan, question: WhyQuestion, dueUs: number | null, trial: Trial): Promise<boolean> {
  if (question.kind === 'message') throw new Error('a message does not fail');
  if (question.kind === 'property') {
    const untilUs = dueUs ?? Math.min(plan.durationUs, question.us + 1_000_000);
    const expected = [{ [question.name]: `always from ${untilUs - 1}us` }, { [question.name]: 'violated' }];
    const [atTheEnd, broken] = (await reportOn(trial, expected, untilUs)).expectations;
    return atTheEnd.standing !== 'broken' && (dueUs !== null || broken.standing !== 'met');
  }
  const { operation, issuer, startUs } = question.record;
  const run = new Simulation({ ...plan, expect: [] });
  run.runUntil(question.us);
  const [node, asked] = [run.world.process(issuer).name, valueText('operation', operation, textContextOf(run))];
  const answerIn = async (more: readonly Edit[]) => {
    const untilUs = Math.min(plan.durationUs, question.us + 30_000_000);
    const { transcript } = await reportOn({ ...trial, edits: [...trial.edits, ...more] }, [], untilUs);
    const answers = transcript.lines.filter((line) => line.kind === 'answer');
    return answers.findLast((line) => line.startUs === startUs && line.at === node && line.question === asked);
  };
  // With other processes alive, the workload asks other questions. So the script asks this one.
  const { kind, name, ...rest } = operation as Record<string, unknown> & { readonly kind: string };
  const { shape } = plan.system.operations[kind].arguments;
  const given = name === undefined ? rest : { ['resource' in shape ? 'resource' : 'file']: name };
  const again: Edit = (scenario) => {
    // One more entry takes one more sequence number.
    const skips = scenario.get('script');
    for (const entry of isSeq(skips) ? skips.items : [])
      if (isMap(entry) && entry.has('skip')) entry.set('skip', Number(entry.get('skip')) + 1);
    add({ at: `${startUs}us`, [kind]: { node, ...given } })(scenario);
  };
  const same = (await answerIn([])) ?? (await answerIn([again]));
  if (same === undefined) throw new Error(`${node} was not asked: ${asked}`);
  return same.good === true;
}

test.each(CASES.map(([file, set = [], property]) => ({ file, set, property })))(
  '$file $property',
  async ({ file, set, property }) => {
    const plan = planIn(file, set);
    const asked = await questionIn(plan, property);
    const found = explained(plan, asked);
    const due = /still false at (.*)\?$/.exec(found.question)?.[1];
    const scenario = readFileSync(file, 'utf8');
    const isWell = (edits: readonly Edit[], fix: readonly string[] = []) =>
      goesWell(plan, asked, parseDuration(due ?? ''), { text: scenario, set: [...set, ...fix], edits });
    expect(await isWell([])).toBe(false);
    for (const { text, without: change, set: fix } of found.sentences) {
      if (change !== undefined) expect.soft(await isWell(without(plan, scenario, change)), text).toBe(true);
      if (fix !== undefined) expect.soft(await isWell([], fix), text).toBe(true);
      if (text.startsWith('No fault, message loss'))
        expect.soft(await isWell(quiet(plan, scenario, asked)), text).toBe(false);
    }
    const hasResult = ({ text, without, set }: Sentence) => without ?? set ?? text.startsWith('No fault, message loss');
    expect(found.sentences.filter(hasResult)).not.toEqual([]);
  },
);
