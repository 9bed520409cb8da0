/**
 * Each cause and each cure that "why?" names is proved without its tape and its judge: the entry is
 * taken out of the scenario, or the one packet arrives, or the trait is set. Then the report decides.
 */

import { expect, test } from 'vitest';
import { type ObservedEvent, type Plan, parseDuration, Simulation, type TimedAction } from '../../sim/index.ts';
import { reportOf } from '../../sim/report/report.ts';
import type { Question, Sentence } from '../../sim/why/question.ts';
import { simProcess } from '../cli/as-process.ts';
import { sim, temporaryFolder } from '../cli/fake-shell.ts';
import { explained, LOCK, planIn, questionIn, systems } from './support.ts';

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
  ['test/why/scenarios/register.yaml', ['seed=19']],
  ['test/why/scenarios/ping.yaml'],
  ['test/why/scenarios/twice.yaml', ['variant=forgetful']],
  ['docs/examples/kademlia/partition.yaml', ['variant=forgetful']],
  ['docs/examples/kademlia/kademlia.yaml'],
];

const timed = (action: TimedAction['action'], atUs: number, afterEvent: number | null) => ({
  action,
  atUs,
  afterEvent,
  label: '',
  place: null,
});

/** What comes from a rate has no entry that could go. */
function without(plan: Plan, { afterEvent, actions }: NonNullable<Sentence['without']>): Plan {
  const entries = new Map<number, TimedAction | undefined>();
  const waiting = plan.actions.toSorted((a, b) => a.atUs - b.atUs);
  const event = ({ kind, sequence }: ObservedEvent) => kind === 'action' && entries.set(sequence, waiting.shift());
  new Simulation({ ...plan, expect: [] }, { observer: { event } }).runUntil(waiting.at(-1)?.atUs ?? 0);
  const gone = actions.map((action) => (action.kind === 'skip' ? entries.get(action.sequence) : undefined));
  const added = actions.flatMap((action, index) => (gone[index] === undefined ? timed(action, 0, afterEvent) : []));
  return { ...plan, actions: [...plan.actions.filter((each) => !gone.includes(each)), ...added] };
}

function reportAt(plan: Plan, us: number) {
  const run = new Simulation(plan, { gauges: false });
  run.runUntil(us);
  return { ...reportOf(run, { title: '', file: '', overrides: [], transcript: { answers: 'all', only: [] } }), run };
}

/** @param dueUs for a property that had time to become true. */
type Asked = Question & { readonly dueUs: number | null };

function goesWell(plan: Plan, question: Asked, mayAsk = true): boolean {
  if (question.kind !== 'answer') {
    const expect = plan.expect.filter(({ subject }) => 'name' in question && subject.name === question.name);
    const [{ holds, firstBreak }] = reportAt({ ...plan, expect }, question.dueUs ?? question.us + 1_000_000).run
      .watches;
    return holds === true && (question.dueUs !== null || firstBreak === null);
  }
  const { operation, issuer, startUs } = question.record;
  const { run, transcript } = reportAt({ ...plan, expect: [] }, question.us + 30_000_000);
  const same = run.history.findLast(
    (each) =>
      each.startUs === startUs &&
      each.issuer === issuer &&
      JSON.stringify(each.operation) === JSON.stringify(operation),
  );
  if (same !== undefined || !mayAsk)
    return transcript.lines.some((line) => line.kind === 'answer' && line.id === same?.id && line.good);
  // With other processes alive, the workload asks other questions. So a script asks this one.
  const again = { ...plan.system.operations[operation.kind], make: () => operation };
  const asked = timed(
    { kind: 'operation', name: 'again', arguments: {}, node: [{ kind: 'range', from: issuer, to: issuer }] },
    startUs,
    1,
  );
  const system = { ...plan.system, operations: { ...plan.system.operations, again } };
  return goesWell(
    { ...plan, system, actions: [...plan.actions, { ...asked, afterEvent: plan.actions.at(-1)?.afterEvent ?? 1 }] },
    question,
    false,
  );
}

const folder = temporaryFolder();
const told: string[] = [];

test.each(CASES.map(([file, set = [], property]) => ({ file, set, property })))(
  '$file $property',
  async ({ file, set, property }) => {
    const plan = planIn(file, set);
    const asked = await questionIn(plan, property);
    const found = explained(plan, asked);
    const [due] = found.sentences.flatMap(({ text }) => /^It was still false at (.*)\.$/.exec(text)?.[1] ?? []);
    const question = { ...asked, dueUs: parseDuration(due ?? '') };
    expect(goesWell(plan, question)).toBe(false);
    for (const { text, without: change, set: cure } of found.sentences) {
      if (change !== undefined) expect.soft(goesWell(without(plan, change), question), text).toBe(true);
      if (cure !== undefined) expect.soft(goesWell(planIn(file, [...set, ...cure]), question), text).toBe(true);
      if (!text.startsWith('It needs no fault')) continue;
      const actions = plan.actions.filter(({ atUs }) => question.kind === 'answer' && atUs === question.record.startUs);
      const quiet = {
        ...plan,
        actions,
        workload: [],
        churn: [],
        faultRates: [],
        network: { ...plan.network, loss: 0 },
      };
      expect.soft(goesWell(quiet, question), text).toBe(false);
    }
    told.push(
      [
        `# ${file}`,
        found.question,
        ...found.sentences.map(({ text }) => text.split('\n')[0]),
        ...found.steps.map(({ text }) => `  ${text}`),
      ].join('\n'),
    );
  },
);

test('all explanations in words', async () => {
  await expect(`${told.join('\n\n')}\n`).toMatchFileSnapshot('explanations.txt');
});

test('a leaver is not called a newcomer, and its cause is found far into a run', async () => {
  const { out } = await sim(['why', 'chord-churn', '1586', '--seconds', '1000'], { systems });
  expect(out).toContain('n64 was leaving, but not gone yet, and n72 already named the peer behind it.');
  expect(out).toContain('Without "n64 leaves" at 4m13.3s, the answer would have been right.');
});

test('a hunt explains its findings', async () => {
  const edits = ['--set', 'duration=2m', '--set', 'hunt={ nodes: [ 4, 6 ] }'];
  const { out } = await simProcess(['hunt', 'superpeer-crash', ...edits, '--explain', '--seeds', '6', '--out', folder]);
  expect(out).toMatch(/\.yaml\nWhy was "no peer goes dark" violated at /);
});
