/** A user watches a whole run: in no frame is a sentence cut without a sign, or does a number contradict another. */
import { expect, test } from 'vitest';
import { highlightText, listEventRows } from '../../player/view-model/highlights.ts';
import { listUnserved } from '../../player/view-model/statistics.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { plainText } from '../../player/wording/rich-text.ts';
import { sumOf } from '../../sim/base/collections.ts';
import { isFull, sample } from '../support/long.ts';
import { plainRows } from '../support/ui/frames.ts';
import { openScenario } from '../support/ui/open-scenario.ts';
import { splitPanels } from './split-panels.ts';

const SIZES = [
  { columns: 80, rows: 24 },
  { columns: 120, rows: 30 },
  { columns: 150, rows: 15 },
];

/** Eight processes. Two peers shut down with their superpeer, and one of them comes back. */
const RETURN = `system: superpeer
variant: described
duration: 2m
participants:
  north: { role: superpeer }
  south: { role: superpeer }
  ida: { via: north }
  max: { via: north }
  ana: { via: south }
  bob: { via: south }
  zoe: { via: south }
faults: [ { at: 10s, crash: north }, { at: 60s, restart: north }, { at: 70s, restart: ida } ]
`;

/** The sample of `.ci/run` ends the long runs early. */
const RUNS = [
  { name: 'chord-churn', sampleUs: 150e6, sees: /unserved/ },
  { name: 'supernode-failover', sees: /1 down/ },
  { name: 'superpeer-crash', sees: /6 shut down/ },
  { name: 'news-failover', sampleUs: 100e6, sees: /3 down/ },
  { name: 'gossip-spread', sampleUs: 60e6, sees: /24 up/ },
  { name: 'a peer that returns', source: RETURN, sees: /7 up {2}1 shut down/ },
];

const FRAMES = isFull ? 90 : 15;

type Panel = ReturnType<typeof splitPanels>[number];

const squeeze = (text: string) => text.replace(/\s/g, '');
const readNumber = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1].replaceAll(',', '') ?? Number.NaN);

/** The first sentence of a text, the first two, and so on. */
const listOpenings = (text: string) => [...text.matchAll(/\.(?= )|$/g)].map(({ index }) => text.slice(0, index + 1));

/** The whole sentences that a panel can show, and the pattern that begins one on the screen. */
function listSentences(name: string, view: ViewModel): readonly [readonly string[], RegExp] | null {
  if (name === 'about')
    return [view.about.parts.flatMap((part) => listOpenings(part.join(': '))), /\n (?=Shows:|Look at:|Expect:)/];
  if (name === 'events' || name === 'story')
    return [listEventRows(view).map((row) => highlightText(row, view)), /\n +[\d:.]+ \S /];
  if (name !== 'requests') return null;
  const causes = listUnserved(view.statistics).map(({ count, what, cause }) => `${count} ${what} unserved: ${cause}`);
  const reasons = view.answers.flatMap(({ judgement }) =>
    judgement?.why ? `${judgement.verdict}: ${judgement.why}` : [],
  );
  // A reason begins with its verdict. Its second row may also begin with a word and a colon.
  const verdicts = reasons.map((reason) => reason.split(':')[0]).join('|');
  return [[...causes, ...reasons], new RegExp(`\n (?:[✓✗–·] | {2}(?=(?:${verdicts}): ))`)];
}

function findCutSentences({ name, lines }: Panel, view: ViewModel): readonly string[] {
  const [sentences, start] = listSentences(name, view) ?? [[], /$/];
  const whole = sentences.map(squeeze);
  const isCut = (shown: string) =>
    shown !== '' && !whole.includes(shown) && whole.some((each) => each.startsWith(shown));
  return `\n${lines.join('\n')}`.split(start).filter((shown) => isCut(squeeze(shown)));
}

/** Pairs of numbers that must be equal, unless the frame lacks one of them. */
function listPairs(panels: readonly Panel[], view: ViewModel): Record<string, readonly [number, number]> {
  const find = (name: string) => panels.find((panel) => panel.name === name) ?? { heading: '', lines: [] };
  const facts = find('picture').heading;
  const gauges = find('curves').lines.join('\n');
  const requests = find('requests');
  const count = (...statuses: string[]) => view.peers.filter(({ status }) => statuses.includes(status)).length;
  const members = readNumber(facts, /(\d+) members/);
  const wrong = readNumber(view.scene.facts?.map(plainText).join() ?? '', /(\d+) wrong successor/) || 0;
  const unserved = requests.lines.map((line) => readNumber(line, /✗ ([\d,]+) .*unserved/)).filter(Number.isFinite);
  const [listed, correct] = [
    requests.lines.filter((line) => /^ ✓/.test(line)),
    readNumber(requests.heading, /([\d,]+) (correct|✓)/),
  ];
  const shutDown = readNumber(facts, /(\d+) shut down/);
  return {
    members: [members, readNumber(gauges, /members +(\d+)/)],
    'stale successors': [Math.round((100 * wrong) / members), readNumber(gauges, /stale successors +(\d+)%/)],
    up: [readNumber(facts, /(\d+) up/), count('up', 'paused')],
    down: [readNumber(facts, /(\d+) (down|crashed)/), count('down')],
    'shut down, of those that are gone': [shutDown, Math.min(shutDown, count('gone'))],
    unserved: [
      unserved.length === 0 ? Number.NaN : sumOf(unserved, Number),
      sumOf(view.statistics.operations, (each) => each.unserved),
    ],
    'correct, with those in the list': [correct, Math.max(correct, listed.length)],
  };
}

test.each(RUNS)('each frame of $name is right', { timeout: 300_000 }, (run) => {
  const { name, source = name, sampleUs, sees } = run;
  const { dashboard, session, clock, view } = openScenario(source, {
    introduces: true,
    ...(!isFull && sampleUs && { limitUs: sampleUs }),
  });
  const sizes = name === 'chord-churn' ? SIZES : sample(SIZES, run, RUNS);
  // Five frames a second: more than the statistics are computed.
  session.act({ kind: 'play', speed: { kind: 'time', factor: (5 * view().about.durationUs) / 1e6 / FRAMES } });
  const frames: string[] = [];
  while (!view().finished) {
    clock.pass(200);
    for (const size of sizes) {
      dashboard.resize(size);
      const screen = plainRows(dashboard);
      const frame = screen.join('\n');
      const panels = splitPanels(screen, dashboard.ui, view());
      const unequal = Object.entries(listPairs(panels, view())).filter(([, [a, b]]) => Math.abs(a - b) > 0);
      expect([...panels.flatMap((panel) => findCutSentences(panel, view())), ...unequal], frame).toEqual([]);
      frames.push(frame);
    }
  }
  expect(frames.length).toBeGreaterThanOrEqual(FRAMES * sizes.length);
  expect(frames.filter((frame) => sees.test(frame)).length).toBeGreaterThan(0);
});
