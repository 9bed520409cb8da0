/** Where identifiers name the peers, `crash: 14` means peer 14, but `join: 26` is a number of peers. */
import type { System } from '../../contract/system.ts';
import type { Problems } from '../errors/problem.ts';
import { asRawMap, entriesOf, isAmbiguousJoin, type RawMap } from '../syntax/raw.ts';

export function checkJoins(scenario: RawMap, { membership }: System, problems: Problems): void {
  if (!Object.hasOwn(membership.joinArguments.shape, 'id')) return;
  const lists = [
    { path: ['faults'], entries: entriesOf(scenario, 'faults') },
    { path: ['script'], entries: entriesOf(scenario, 'script') },
    { path: ['hunt', 'faults'], entries: entriesOf(asRawMap(scenario.hunt), 'faults') },
  ];
  for (const { path, entries } of lists) {
    const isList = Array.isArray(path.reduce<unknown>((part, key) => asRawMap(part)[key], scenario));
    for (const [index, entry] of entries.entries()) {
      if (!isAmbiguousJoin(entry, scenario)) continue;
      const { join } = entry;
      const hint = `\`join: { id: ${join} }\` adds peer ${join}, and \`join: { count: ${join} }\` adds ${join} peers`;
      const expected = 'to know whether it is an identifier or a number of peers';
      problems.value([...path, ...(isList ? [index] : []), 'join'], String(join), expected, hint);
    }
  }
}
