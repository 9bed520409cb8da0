/** Where the indexes and clients do not all fit, those that explain the followed search come first. */
import { toneOf } from '../../../session/picture/legend.ts';
import type { ShownScene } from '../../../session/picture/scene.ts';
import { CHOSEN, INVOLVED } from '../../../session/picture/weight.ts';
import type { SceneIndex } from '../../../sim/contract/scene.ts';
import type { Address } from '../../../sim/index.ts';
import { type Client, type Item, type Model, type Row, rankNode, sayLacking, toRow } from './model.ts';

const MAX_SMALL_INDEX = 8;

/** The servers to which the followed request was sent, in that order. */
export function listAsked({ steps = [], boxes = [], showsChanges }: ShownScene): readonly Address[] {
  const targets = new Set(steps.flatMap(({ to, isReply }) => (isReply || showsChanges ? [] : to)));
  return [...targets].filter((to) => boxes.some(({ process }) => process === to));
}

export function focusOnSearch(model: Model, scene: ShownScene): Model {
  const { indexes = [], steps = [], marks, showsChanges } = scene;
  const hits = steps.filter(({ holder }) => holder != null);
  const found = (hits.findLast(({ to }) => to === steps[0].from) ?? hits.at(0))?.holder;
  const foundName = marks.find(({ process = -1 }) => process === found)?.label.replace(/^[▸◆]/, '');
  const isSearch = !showsChanges && indexes.some(({ sought }) => sought);
  const focus = (item: Item): Item => {
    const { process, weight, state } = item.node;
    const index = indexes.find((each) => each.process === process);
    const isReached = !showsChanges && steps.some(({ to, fate }) => to === process && fate === 'arrived');
    const isLarge = index !== undefined && index.size > MAX_SMALL_INDEX && item.rows.some(({ entries }) => entries);
    const links = item.rows.filter(({ entries }) => entries === undefined);
    const rows = isLarge ? [...summarize(index, foundName, isReached), ...links] : item.rows;
    const clients = rankClients(item.clients, found);
    // Few of these reasons change while the search goes from box to box, so the boxes seldom move.
    const reasons = [
      state !== 'up',
      index !== undefined && index.lacks === undefined,
      clients.some(({ node }) => node.process === found),
      process === steps[0]?.to || clients.some(({ node }) => node.weight >= INVOLVED),
      weight >= CHOSEN || clients.some(({ node }) => node.weight >= CHOSEN),
    ];
    return { ...item, rows, clients, ...(isSearch && { rank: reasons.lastIndexOf(true) }) };
  };
  return { ...model, tiers: model.tiers.map((tier) => tier.map(focus)), isOrdered: true };
}

/** The request's own clients get names first, then the holder that was found or else any one, then the stale ones. */
function rankClients(clients: readonly Client[], found: Address | null | undefined): Client[] {
  const holder = clients.find(({ node }) => node.process === found || (found == null && node.shape === 'diamond'));
  return clients.map((client) => {
    const { node, link } = client;
    if (node.weight >= INVOLVED) return { ...client, rank: Math.max(3, rankNode(node)) };
    if (client === holder) return { ...client, node: { ...node, tone: toneOf(node) }, rank: 2 };
    const rank = link === 'wrong' ? 1 : rankNode(node) / 8 + Number(node.state !== 'up') / 2;
    return { ...client, rank, isOptional: true };
  });
}

/** One entry of the sought file, the stale entries, and the others. A holder's stale or new entries share a row. */
function summarize({ rows, sought, lacks, hasAllMarked }: SceneIndex, found: string | undefined, isReached: boolean) {
  const first = rows.find(({ file, node }) => file === sought && node === found) ?? rows[0];
  const sorted = [...new Set([first, ...rows.filter(({ state }) => state === 'stale'), ...rows])];
  const summary = sorted.flatMap((entry): Row[] => {
    const { file, node, state } = entry;
    if (state === 'valid') return [{ ...toRow(entry, 'quiet'), isExample: true }];
    if (state === 'sought' && found !== undefined && node !== found) return [toRow(entry, 'quiet')];
    const alike = rows.filter((each) => each.node === node && each.state === state && each.file !== sought);
    if (file === sought || alike.length === 1 || !hasAllMarked) return [toRow(entry)];
    if (entry !== alike[0]) return [];
    return [{ ...toRow({ ...entry, file: `${alike.length} ${state}` }), entries: alike.length }];
  });
  return lacks !== undefined && isReached ? [sayLacking(lacks), ...summary] : summary;
}
