/** Each sentence of a story is compared with a second run, which notes the true states after each instant. */
import { readFileSync } from 'node:fs';
import { afterAll, expect } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { findProperty } from '../../../sim/contract/progress.ts';
import { checkProperty } from '../../../sim/contract/violation.ts';
import { allProcesses, parseDuration, Simulation } from '../../../sim/index.ts';
import { listIncidents } from '../../../sim/report/incidents.ts';
import { formatHarm } from '../../../sim/report/requests.ts';
import { loadText } from '../../support/load-text.ts';
import { isFull } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { openScenario } from '../../support/ui/open-scenario.ts';

const SECOND = 1e6;
const _FAULT_US = 12 * SECOND;
const SERVERS = { chord: 'n2', gossip: 'n1', news: 'commission1', supernode: 'supernode-1', superpeer: 'superpeer-1' };
const FAULTS = {
  crash: (who) => `faults={ at: 12s, crash: ${who} }`,
  'two crashes': (who) => `faults=[{ at: 12s, crash: ${who} }, { at: 14s, crash: any 2 }]`,
  restart: (who) => `faults={ at: 12s, crash: { nodes: ${who}, restart: after 4s } }`,
  pause: (who) => `faults={ at: 12s, pause: { nodes: ${who}, for: 5s } }`,
  partition: () => 'faults={ at: 12s, partition: { between: [any 50%, rest], for: 5s } }',
  churn: () => 'churn={ sessions: { length: { exponential: 30s }, downtime: 3s, crashes: 100% }, from: 10s }',
};

/** Runs up to that time. @returns the changes of each status, and when each peer last took a new successor. */
function observe(plan, untilUs) {
  const run = new Simulation(plan, { recoveries: true });
  const [statuses, changes] = [new Map(), []];
  const [successors, newSuccessorUs] = [new Map(), new Map()];
  while (run.nextEventUs <= untilUs) {
    run.runUntil(run.nextEventUs);
    const now = [...allProcesses(run.world), { name: 'network', status: run.partitions().length > 0 ? 'cut' : 'up' }];
    for (const { name, status } of now) {
      if (statuses.get(name) !== status) changes.push({ name, status, us: run.nowUs });
      statuses.set(name, status);
    }
    for (const { name, state } of allProcesses(run.world)) {
      const successor = state?.successors?.[0]?.address;
      if (successors.get(name) !== successor) newSuccessorUs.set(name, run.nowUs);
      successors.set(name, successor);
    }
  }
  run.runUntil(untilUs);
  return { run, world: run.world, statuses, changes, newSuccessorUs };
}

const STATUS_AFTER = {
  crashed: 'down',
  joined: 'up',
  restarted: 'up',
  'was paused': 'paused',
  'was partitioned': 'cut',
};

/** The next member of a Chord ring, by identifier. */
function findTrueSuccessor(name, { run, world }) {
  const { members } = run.judged.timeline;
  return world.process((members.find(({ id }) => id > world.named(name).boot.me.id) ?? members[0]).address).name;
}

function countWrongSuccessors(truth) {
  const members = truth.run.judged.timeline.members.map(({ address }) => truth.world.process(address));
  return members.filter(
    ({ name, state }) => state.successors[0]?.address !== truth.world.named(findTrueSuccessor(name, truth)).address,
  ).length;
}

const holds = (name, { plan, world, judged }) => checkProperty(findProperty(plan.system, name), world, judged) === null;
const isInOrder = (run) => Object.keys(run.plan.system.repairGoals).every((name) => holds(name, run));

/** Each form of a sentence, and what it claims. */
const CLAIMS = {
  announcement: [
    /^(.+?) (crashed|joined|restarted|was paused|was partitioned) (?:just now|(\S+) ago)(, and \w+ later)?\.(?: Then .+\.)?$/,
    ([who, verb, ago = '0s', isOver], { changes, statuses, world }) => {
      const latestUs = world.nowUs - parseDuration(ago);
      const then = changes.filter(
        ({ status, us }) => status === STATUS_AFTER[verb] && latestUs - SECOND < us && us <= latestUs,
      );
      const names = who === 'The network' ? ['network'] : who.split(/, | and /);
      if (/^\d+ nodes$/.test(who)) expect(then).toHaveLength(Number.parseInt(who, 10));
      else expect(then.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
      if (isOver && !who.endsWith(' nodes')) expect(names.filter((name) => statuses.get(name) !== 'up')).toEqual([]);
    },
  ],
  pointer: [
    /^(\S+) (still|now|wrongly) has (\S+) as its successor\.$/,
    ([name, word, successor], truth, sinceUs) => {
      if (word === 'still') expect(truth.newSuccessorUs.get(name)).toBeLessThanOrEqual(sinceUs);
      expect(truth.world.process(truth.world.named(name).state.successors[0].address).name).toBe(successor);
      expect(findTrueSuccessor(name, truth) === successor).toBe(word === 'now');
    },
  ],
  damage: [
    /^(?:Not repaired|Broken now): ([^"[]+)\.$/,
    ([damage], truth) => {
      expect(isInOrder(truth.run)).toBe(false);
      const [, count] = /^(\d+) peers? lacks? the right successor$/.exec(damage) ?? [];
      if (count !== undefined || /out of date$/.test(damage))
        expect(countWrongSuccessors(truth)).toBe(Number(count ?? 0));
    },
  ],
  // `split-text.test.ts` has each of these sentences.
  sides: [
    /^(?:.*\b[Ss]ides?\b.*|.+ across the cut|The ring has split in .+|No database can commit)\.$/,
    (_, { statuses }) => expect(statuses.get('network')).toBe('cut'),
  ],
  rings: [/^\w+ rings remain: .+\.$/, (_, { run }) => expect(holds('at most one ring', run)).toBe(false)],
  lasting: [
    /^The fault still lasts: (?:the (network) is partitioned|(\S+) is paused)\.$/,
    ([network, name], { statuses }) => expect(statuses.get(network ?? name)).toBe(network ? 'cut' : 'paused'),
  ],
  // `tables-from-trace.long.test.ts` compares the table with the trace.
  repair: [
    /^(?:.+: r|R)epaired after (\S+): [^"]+\.$/,
    ([time], { run, statuses }) => {
      expect([...statuses.values()].filter((status) => ['cut', 'paused'].includes(status))).toEqual([]);
      const { beganUs, repairedUs } = listIncidents(run).incidents.findLast(({ repair }) => repair === 'done');
      expect(Math.abs(repairedUs - beganUs - parseDuration(time))).toBeLessThanOrEqual(500);
    },
  ],
  intact: [/^(?:.+: n|N)o property was false\.$/, (_, { run }) => expect(isInOrder(run)).toBe(true)],
  requests: [
    /^Requests: (.+)\.$/,
    ([harm], { run }) => expect(listIncidents(run).incidents.map(formatHarm)).toContain(harm),
  ],
  unfinished: [
    /^(\d+) earlier requests? (?:is|are) unfinished\.$/,
    ([count], { world }) => expect(world.pending().length).toBeGreaterThanOrEqual(Number(count)),
  ],
  state: [/^Now the system is in order\.$/, (_, { run }) => expect(isInOrder(run)).toBe(true)],
  reaction: [
    /^(\S+) \w+s .+\.$/,
    ([name], { run, world }, sinceUs) => {
      const reactions = [...run.reactions.latest, ...run.reactions.groups.flatMap(({ first, last }) => [first, last])];
      expect(reactions.some(({ address, timeUs }) => address === world.named(name).address && timeUs >= sinceUs)).toBe(
        true,
      );
    },
  ],
};

const seen = new Set();
/** `faults.test.ts` has a sentence about an unfinished request. */
const RARE = ['intact', 'unfinished', 'rings'];

const anyRun = fc.record({
  system: fc.constantFrom(...Object.keys(SERVERS)),
  fault: fc.constantFrom(...Object.keys(FAULTS)),
  isDescribed: fc.boolean(),
  seed: fc.integer({ min: 1, max: 1000 }),
  // In any order: a story does not depend on the way to its moment.
  timesMs: fc.array(
    fc.nat(28).map((seconds) => 12_300 + 1000 * seconds),
    { minLength: 2, maxLength: 3 },
  ),
});

const example = (system, fault, ...timesMs) => [{ system, fault, isDescribed: false, seed: 1, timesMs }];
/** Together they have each form of a sentence. */
const examples = [
  example('chord', 'crash', 12_300, 25_000, 42_000),
  example('gossip', 'pause', 13_000),
  example('chord', 'partition', 13_000),
  example('gossip', 'crash', 13_000),
  [{ system: 'gossip', fault: 'churn', isDescribed: false, seed: 644, timesMs: [22_300, 12_300] }],
  example('superpeer', 'crash', 16_000, 12_300, 42_000),
];

test.prop([anyRun], { numRuns: isFull ? 150 : 12, examples, endOnFailure: true })(
  'each sentence of a story is true',
  (drawn) => {
    const { system, fault, isDescribed, seed, timesMs } = drawn;
    const overrides = [
      'faults=',
      FAULTS[fault](SERVERS[system]),
      'duration=42s',
      'cool-down=0s',
      'expect=',
      'measure=',
      `seed=${seed}`,
    ];
    const text = readFileSync(`scenarios/start/${system}.yaml`, 'utf8');
    const loaded = loadText(text, { overrides: isDescribed ? [...overrides, 'variant=described'] : overrides });
    const { session, clock, view } = openScenario(loaded);
    for (const ms of timesMs) {
      session.act({ kind: 'goTo', timeUs: 1000 * ms });
      clock.passUntil(() => !session.player.isSeeking);
      const [{ story, fingerprint }, truth] = [view(), observe(loaded.plan, 1000 * ms)];
      expect(fingerprint).toBe(truth.run.fingerprint);
      const hasRecovered = isInOrder(truth.run) || truth.run.recoveries.latest?.recoveredUs;
      if (fault !== 'churn' && !hasRecovered) expect(story, 'a story lasts until the recovery').not.toBeNull();
      for (const sentence of story?.sentences.map(plainText) ?? []) {
        const [name, [form, check] = []] = Object.entries(CLAIMS).find(([, [form]]) => form.test(sentence)) ?? [];
        expect(name, `the form of "${sentence}"`).toBeDefined();
        check(form.exec(sentence).slice(1), truth, story.sinceUs);
        seen.add(name);
      }
    }
  },
);

afterAll(() =>
  expect([...seen]).toEqual(expect.arrayContaining(Object.keys(CLAIMS).filter((name) => !RARE.includes(name)))),
);
