/** A few peers as boxes with the lists of files that each holds, and the steps of the followed update. */
import {
  type Address,
  formatDuration,
  type RichText,
  type Scene,
  type SceneBox,
  type SceneFocus,
  type SceneStep,
  SECOND,
} from '../../../sim/protocol.ts';
import { get } from '../../common/trie.ts';
import { find } from '../by-origin.ts';
import { EMPTY_HISTORY } from '../judge/ground-truth.ts';
import { at } from '../judge/sequence.ts';
import type { JudgeState } from '../judge/state.ts';
import { carriedIn } from '../messages.ts';
import { versionText } from '../metadata.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';
import { describe } from './describe.ts';
import type { Cell, GossipView, UpdateView } from './view.ts';

type Rows = NonNullable<SceneBox['rows']>;

const MAX_PEERS = 6;
const TIMERS = [
  { word: 'scan', kind: 'look' },
  { word: 'send', kind: 'tellOwn' },
  { word: 'send', kind: 'cycle' },
];

export function drawLists(
  { matrix }: GossipView,
  update: UpdateView | undefined,
  world: GossipWorld,
  judgeState: JudgeState,
  { followed, steps = [] }: SceneFocus<GossipTypes>,
): Partial<Scene> {
  if (world.size > MAX_PEERS) return {};
  const sought = followed !== null && 'file' in followed.operation ? followed.operation.file : null;
  const boxes = matrix.rows.map((process, row): SceneBox => {
    if (!world.alive(process)) return { process, rows: [] };
    const rows = matrix.rows.flatMap((origin) => {
      const cell = matrix.cells[row][matrix.columns.indexOf(origin)];
      const list =
        origin === process ? listOwn(process, sought, world) : listCopy(process, origin, cell, sought, world);
      return list.map((each) => ({ ...each, isMarked: origin === update?.origin }));
    });
    return { process, note: 'knows', rows, timers: TIMERS };
  });
  return {
    boxes,
    steps:
      steps.length > 0 || update === undefined
        ? steps
        : addRequest(traceUpdate(update, world, judgeState), followed, update, world),
  };
}

function listOwn(process: Address, sought: string | null, world: GossipWorld): Rows {
  const {
    name,
    state: { own, folder },
  } = world.process(process);
  const changes = listChanges(own.files, folder);
  return [
    { words: [own.version < 0 ? name : `${name} v${versionText(own)}`, [' own folder', 'quiet']] },
    ...(own.files.length === 0 && changes !== '' ? [] : [{ words: joinFiles(own.files, sought) }]),
    ...(changes === '' ? [] : [{ words: [' ', [changes, 'right'], [' unscanned', 'quiet']] as const }]),
  ];
}

function listCopy(
  holder: Address,
  origin: Address,
  cell: Cell | undefined,
  sought: string | null,
  world: GossipWorld,
): Rows {
  const { name, state } = world.process(origin);
  const entry = find(world.process(holder).state.store, origin);
  if (entry === undefined || cell?.kind !== 'held') return [{ words: [[`${name} unknown`, 'quiet']] }];
  const { files } = entry.metadata;
  const lacking = world.alive(origin) ? state.folder.filter((file) => !files.includes(file)) : [];
  const status = cell.overdue ? ' overdue' : cell.suspected ? ' suspected' : cell.behind > 0 ? ' outdated' : '';
  const age = formatDuration(SECOND * Math.max(0, Math.floor((world.nowUs - entry.bornAtUs) / SECOND)));
  return [
    { words: [`${name} v${cell.version}`, [status, cell.overdue ? 'wrong' : 'sought'], [` ${age} old`, 'quiet']] },
    { words: joinFiles(files, sought) },
    ...(lacking.length === 0 ? [] : [{ words: [' ', [`lacks ${lacking.join(' ')}`, 'sought']] as const }]),
  ];
}

/** The sought file comes first, because a narrow box cuts the list. */
function joinFiles(files: readonly string[], sought: string | null): RichText {
  if (files.length === 0) return [[' no files', 'quiet']];
  return files
    .toSorted((a, b) => Number(b === sought) - Number(a === sought))
    .map((file) => [` ${file}`, file === sought ? 'sought' : 'plain']);
}

/** `+song.mp3 -notes.txt` */
function listChanges(before: readonly string[], after: readonly string[]): string {
  const added = after.filter((file) => !before.includes(file)).map((file) => `+${file}`);
  return [...added, ...before.filter((file) => !after.includes(file)).map((file) => `-${file}`)].join(' ');
}

/** The origin makes the version, peers adopt it, and copies of it are in flight. */
function traceUpdate(
  { origin, name, version }: UpdateView,
  world: GossipWorld,
  { origins }: JudgeState,
): readonly SceneStep[] {
  const { made, lastDelivery } = get(origins, origin) ?? EMPTY_HISTORY;
  const { metadata } = at(made, made.length - 1);
  const changes = listChanges(made.length > 1 ? at(made, made.length - 2).metadata.files : [], metadata.files);
  const stamp = `${name} v${version}`;
  const words = [`list ${stamp}: ${changes || 'same files'}`, `list ${stamp}`, stamp];
  const deliveries: SceneStep[] = [];
  for (let each = lastDelivery; each !== undefined; each = each.previous)
    deliveries.unshift({ from: each.from, to: each.to, words, fate: 'arrived', result: 'adopted' });
  const flying = world
    .inFlight()
    .filter(({ message }) => carriedIn(message).some((each) => each.metadata === metadata));
  return [
    { from: origin, to: origin, words: ['scans its folder'], fate: 'arrived', result: `new version, v${version}` },
    ...deliveries,
    ...flying.map(({ from, to, sequence }): SceneStep => ({ from, to, sequence, words, fate: 'sent' })),
  ];
}

/** A peer serves a request from its own lists. That step stands between the others, by its time. */
function addRequest(
  steps: readonly SceneStep[],
  followed: SceneFocus<GossipTypes>['followed'],
  { origin, madeAtUs }: UpdateView,
  world: GossipWorld,
): readonly SceneStep[] {
  if (followed?.outcome == null) return steps;
  const { issuer, operation, outcome, startUs } = followed;
  const nameOf = (address: Address) => world.process(address).name;
  const timeOf = ({ from, to }: SceneStep) =>
    from === to ? madeAtUs : (find(world.process(to).state.store, origin)?.adoptedAtUs ?? madeAtUs);
  const earlier = steps.filter((step) => step.fate === 'arrived' && timeOf(step) <= startUs);
  const words = [describe.operation?.(operation, nameOf) ?? operation.kind];
  const result = `${outcome.kind === 'holders' ? 'its lists say: ' : ''}${describe.brief?.(outcome, nameOf)}`;
  return steps.toSpliced(earlier.length, 0, { from: issuer, to: issuer, words, result, fate: 'arrived' });
}
