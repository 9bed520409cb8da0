/** The indexes of supernodes and superpeers, as tables for a scene. */
import { type Address, type Scene, type SceneFocus, SECOND } from '../../sim/protocol.ts';
import type { Item } from './holder-index.ts';
import { sum } from './numbers.ts';
import type { Registry } from './registrations.ts';
import { entriesOf, get } from './trie.ts';

type Index = NonNullable<Scene['indexes']>[number];
type Row = Index['rows'][number];

/** No screen has room for more. */
const [MAX_INDEXES, MAX_ROWS] = [16, 40];
/** Of a larger index, only the first holders of the sought file and of some others are read. */
const MAX_RANKED = 2000;
/** An entry is shown as new for this long after its node has registered. */
const NEW_FOR_US = 2 * SECOND;
const ORDER: readonly Row['state'][] = ['sought', 'stale', 'new', 'valid'];

/**
 * The processes whose index is shown: the selected one, the first of the followed request, those
 * that know the sought file, and others.
 */
export function chooseIndexes(
  all: readonly Address[],
  { selected, named }: Pick<SceneFocus, 'selected' | 'named'>,
  knowsSought: (address: Address) => boolean,
) {
  const asked = [...named].filter((address) => all.includes(address) && address !== selected);
  const knowing = [...new Set([...asked, ...all])].filter(knowsSought);
  const first = [...all.filter((address) => address === selected), ...asked.slice(0, 1), ...knowing, ...asked];
  return [...new Set([...first, ...all])].slice(0, MAX_INDEXES);
}

interface IndexContext<I extends Item> {
  readonly nowUs: number;
  /** The file of the followed request. */
  readonly sought: string | null;
  readonly fileOf: (item: I) => string;
  readonly serves: (holder: Address, item: I) => boolean;
}

export function tabulateIndex<I extends Item>(
  process: Address,
  { index, registrations }: Registry<I>,
  { nowUs, sought, fileOf, serves }: IndexContext<I>,
): Index {
  const lists = entriesOf(index.byKey).map(([, holdings]) => holdings);
  const size = sum(lists, ({ length }) => length);
  const rowsFor = (item: I, at: number) =>
    size <= MAX_RANKED
      ? size
      : fileOf(item) === sought
        ? MAX_ROWS
        : at < MAX_ROWS
          ? Math.ceil(MAX_ROWS / lists.length)
          : 0;
  const rows = lists.flatMap((holdings, at) =>
    holdings.slice(0, rowsFor(holdings[0].item, at)).map(({ holder, item }): Row => {
      const { name: node = '', atUs = 0 } = get(registrations, holder) ?? {};
      const file = fileOf(item);
      if (!serves(holder, item)) return { file, node, state: 'stale' };
      return { file, node, state: file === sought ? 'sought' : Math.abs(nowUs - atUs) < NEW_FOR_US ? 'new' : 'valid' };
    }),
  );
  const rank = ({ file, state }: Row) => (file === sought ? 0 : ORDER.indexOf(state));
  rows.sort((a, b) => rank(a) - rank(b) || Number(a.file > b.file) - Number(a.file < b.file));
  const isLacking = sought !== null && sought !== '' && rows[0]?.file !== sought;
  return { process, size, rows: rows.slice(0, MAX_ROWS), ...(isLacking && { lacks: sought }) };
}
