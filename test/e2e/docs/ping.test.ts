import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type PingTypes, peer, ping } from '../../../docs/examples/ping.ts';
import {
  type Input,
  type MachineEnvironment,
  planOf,
  type Random,
  SECOND,
  Simulation,
  type System,
  stepOf,
} from '../../../sim/index.ts';
import { buildTranscript, SOME_RESULTS } from '../../../sim/report/transcript.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';

const page = readFileSync('docs/how-to/write-a-protocol.md', 'utf8');
const sources = [
  'docs/examples/ping.ts',
  'docs/examples/leaders.ts',
  'docs/examples/chain/schemas.ts',
  'docs/examples/chain/system.ts',
  'docs/examples/plumtree/peer.ts',
  'docs/examples/plumtree/plumtree.ts',
  'protocols/gossip/messages.ts',
  'protocols/gossip/peer.ts',
]
  .map((file) => readFileSync(file, 'utf8'))
  .join('\n');

describe('the page on writing a protocol', () => {
  it('quotes the code word for word', () => {
    const quotes = [...page.matchAll(/```ts\n([\s\S]*?)```/g)].map((match) => match[1].trim());
    expect(quotes.length).toBeGreaterThanOrEqual(5);
    // `…` stands for more of the same.
    for (const quote of quotes) expect(sources).toContain(quote.replace(/\n +…$/, ''));
  });
});

describe('a peer of the ping example, step by step', () => {
  const surroundings: MachineEnvironment<PingTypes> = {
    self: 0,
    nowUs: 0,
    config: { nodes: 2, period: SECOND },
    // With two peers there is nothing to draw that could make a difference.
    random: { int: () => 0 } as unknown as Random,
  };
  const step = (state: PingTypes['State'], input: Input<PingTypes>) => stepOf(peer, state, input, surroundings);

  it('asks the other one when its timer fires, and sets the timer again', () => {
    const { effects } = step({ missed: 0 }, { kind: 'timer', timer: { kind: 'probe' } });
    expect(effects).toMatchObject([
      { kind: 'request', target: 1, value: { kind: 'ping' }, tag: null, us: SECOND / 2 },
      { kind: 'setTimer', value: { kind: 'probe' }, us: SECOND },
    ]);
  });

  it('counts what was missed, and forgets it at the next answer', () => {
    const missed = step({ missed: 1 }, { kind: 'failure', to: 1, reason: 'timeout', tag: null });
    expect(missed.state).toEqual({ missed: 2 });
    const answered = step(missed.state, { kind: 'reply', from: 1, message: { kind: 'pong' }, tag: null });
    expect(answered.state).toEqual({ missed: 0 });
  });
});

describe('the ping example, run', () => {
  const plan = planOf(ping, {
    nodes: 8,
    seed: 7,
    durationUs: 60 * SECOND,
    workload: [{ operation: 'check', arrivals: { kind: 'rate', perSecond: 2 } }],
    actions: [
      {
        atUs: 20 * SECOND,
        action: { kind: 'crash', who: [{ kind: 'name', name: 'peer-3' }], restartAfterUs: null, guard: false },
      },
    ],
  });

  it('answers rightly about those alive and the one that crashed', () => {
    const simulation = new Simulation(plan, { freeze: true });
    simulation.run();
    const verdicts = simulation.history.map((record) => record.judgement?.verdict ?? record.status);
    expect(verdicts.filter((verdict) => verdict === 'correct').length).toBeGreaterThan(100);
    // Word of a peer that crashes while its answer is under way can be out of date, so a wrong verdict or two would be no defect.
    expect(verdicts.filter((verdict) => verdict === 'wrong').length).toBeLessThanOrEqual(2);
    const silent = simulation.history.filter((record) => record.outcome?.kind === 'silent');
    expect(silent.length).toBeGreaterThan(0);
    for (const record of silent) expect(record.operation.peer).toBe(3);
  });

  it('is the same run twice', () => {
    const [first, second] = [new Simulation(plan), new Simulation(plan)];
    first.run();
    second.run();
    expect(second.fingerprint).toBe(first.fingerprint);
  });

  it('gives named participants the answers on the page', () => {
    const [, text] = /```yaml\n([\s\S]*?)```/.exec(page) ?? [];
    const [, answers] = /gives these results:\n\n```text\n([\s\S]*?)```/.exec(page) ?? [];
    const loaded = loadScenario(text, { file: 'ping.yaml', systems: new Map([['ping', ping as unknown as System]]) });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    const { lines } = buildTranscript(simulation, SOME_RESULTS);
    const asked = lines.flatMap((line) =>
      line.kind === 'answer' ? [`${line.at}: ${line.question} ${line.answer?.text}\n`] : [],
    );
    expect(asked.join('')).toBe(answers);
  });
});
