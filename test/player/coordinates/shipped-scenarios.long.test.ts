/** In every shipped scenario, a picture tells what happened: its arrows are messages, and people have names. */
import { describe, expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import type { ShownScene } from '../../../player/scene/shown-scene.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { arrangePanels } from '../../../tui/layout/layout.ts';
import { isFull } from '../../support/long.ts';
import { scenariosFor } from '../../support/shipped.ts';
import { finishExplaining, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const EXAMPLES = ['docs/examples/lock/lock.yaml', 'docs/examples/kademlia/partition.yaml', 'docs/examples/ping.yaml'];
const WITH_ARROWS = [...scenariosFor('arrows'), ...EXAMPLES];
/** This template has so many faults that `why` takes as long for it as for all other templates. */
const SLOWEST = 'scenarios/hunt/chord.yaml';
const EXPLAINED = [...scenariosFor('explanation').filter((file) => isFull || file !== SLOWEST), ...EXAMPLES];

const MOST_EVENTS = 40_000;

/** The stage of a page with an explanation, in letters: 1280 × 800, and a phone. */
const PAGES = [
  { width: 47, height: 49 },
  { width: 48, height: 48 },
];

/** What the handlers sent, seen by another run that has no log, no session and no picture. */
function witness(plan: Plan) {
  const sent = new Map<string, number>();
  const callers = new Map<number, number>();
  const note = (from: number, to: number, message: unknown) => sent.set(keyOf(from, to, message), run?.nowUs ?? 0);
  let run: Simulation | null = null;
  run = new Simulation(plan, {
    gauges: false,
    observer: {
      input(process, input) {
        if (input.kind === 'request') callers.set(input.id, input.from);
        if ('from' in input && 'message' in input) note(input.from, process, input.message);
      },
      // A multicast that waits at a busy receiver is neither in flight nor handled.
      queued(process, input) {
        if (input.kind === 'datagram') note(input.from, process, input.message);
      },
      effect(process, { kind, target, value }) {
        if (kind === 'send' || kind === 'request') note(process, target, value);
        if (kind === 'reply') note(process, callers.get(target), value);
      },
      dropped: ({ from, to, message }) => note(from, to, message),
    },
  });
  const simulation = run;
  return (events: number, sinceUs: number, { arrows }: ShownScene) => {
    while (simulation.events < events && simulation.step());
    for (const { from, to, message } of simulation.world.inFlight()) note(from, to, message);
    return arrows.filter(({ from, to, message }) => (sent.get(keyOf(from, to, message)) ?? -1) < sinceUs);
  };
}

const keyOf = (from: number, to: number, message: unknown) => `${from} ${to} ${JSON.stringify(message)}`;

const counts = { arrows: 0, names: 0 };

describe.each(WITH_ARROWS)('%s', (file) => {
  it('draws only messages as arrows', () => {
    const { plan, session, view } = openScenario(file);
    const invented = witness(plan);
    const { player } = session;
    // While a run plays, its figures are not made again for each moment.
    session.act({ kind: 'play' });
    const step = player.simulation.world.size > 200 ? 5003 : 53;
    while (player.simulation.events < MOST_EVENTS / 4 && player.forward(Infinity, step) > 0) {
      session.act({ kind: 'follow' });
      const { scene, events, followed } = view();
      // A message that misled may be older than the question.
      const isCrossed = followed?.judgement != null && view().texts.result(followed).class !== 'correct';
      expect(invented(events, isCrossed ? 0 : (followed?.startUs ?? 0), scene)).toEqual([]);
      counts.arrows += scene.arrows.length;
    }
  });
});

describe.each(EXPLAINED)('%s', (file) => {
  it('labels each process that the explanation of its first failure names', () => {
    const run = openScenario(file);
    const { session, view, dashboard } = run;
    const { player } = session;
    player.log.mute(true);
    const first = () => player.log.markers.after(-1, 'wrong');
    while (first() === null && player.simulation.events < MOST_EVENTS && player.forward(Infinity, 1000) > 0);
    player.log.mute(false);
    player.goToEvent(first()?.event ?? 0);
    player.finishSeek();
    run.press('y');
    finishExplaining(run);
    const { explanation } = session.getSnapshot();
    expect(explanation === null).toBe(first() === null);
    if (explanation === null) return;
    const { scene, peers, events } = view();
    expect(witness(run.plan)(events, 0, scene)).toEqual([]);
    // The names within a quoted state are its data; the sentence is not about those processes.
    const prose = explanation.sentences.map(({ text }) => text.replace(/^(At the deadline, [^:]+):.*/s, '$1'));
    const words = new Set(prose.flatMap((text) => text.match(/[\p{L}\d]+(-[\p{L}\d]+)*/gu) ?? []));
    // A peer that is called by its number cannot be told from a key.
    const named = peers.filter(({ name, address }) =>
      /^\d+$/.test(name) ? explanation.sentences.some(({ processes }) => processes.includes(address)) : words.has(name),
    );
    const lacking = (text: string) =>
      named.map(({ name }) => name).filter((name) => !new RegExp(`\\b${name}(?![\\w-])`).test(text));
    for (const size of [SMALL, MIDDLE]) {
      const [{ width: columns, panels }] = arrangePanels(size, dashboard.getSnapshot().ui, view()).columns;
      const rows = run
        .picture({ columns, rows: panels[0].rows - 1 })
        .plain()
        .split('\n');
      // Without the way of the request and the legend.
      expect(lacking(rows.slice(0, panels[0].rows - 3).join('\n')), `${size.columns} columns`).toEqual([]);
    }
    for (const room of PAGES) {
      const { texts } = arrangeScene(scene, { ...room, isTerminal: false, widthOf: ({ length }) => length });
      expect(lacking(texts.flatMap(({ words, isLabel }) => (isLabel ? plainText(words) : [])).join(' '))).toEqual([]);
    }
    counts.names += named.length;
  });
});

it('has seen many arrows and names', () => {
  expect(counts.arrows).toBeGreaterThan(53 * WITH_ARROWS.length);
  expect(counts.names).toBeGreaterThan(0.85 * EXPLAINED.length);
});
