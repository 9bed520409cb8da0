import type { Participant } from '../../contract/membership.ts';
import { MAX_NODES } from '../language/bounds.ts';
import type { ParticipantsSettings } from '../language/participants.ts';
import { isName, NAME_EXPECTED } from '../language/units.ts';
import { listInOrder } from '../syntax/tree.ts';
import type { ScenarioDraft } from './draft.ts';

/** Writes out the groups, and checks the names. */
export function expandParticipants(settings: ParticipantsSettings, draft: ScenarioDraft): readonly Participant[] {
  const { problems } = draft;
  const entries = listInOrder(settings, draft.root, ['participants']);
  if (entries.length > 0 && draft.has(['nodes']))
    problems.key(['nodes'], '`nodes` and `participants`', 'only one of them');
  for (const [entry, { count }] of entries) {
    const name = count === undefined ? entry : memberName(entry, 1);
    const group = count === undefined ? groupWith(name, settings) : null;
    if (!isName(name)) problems.key(['participants', entry], `"${name}"`, NAME_EXPECTED);
    else if (group !== null)
      problems.key(['participants', entry], `"${name}"`, `another name, because the group \`${group}\` has this one`);
  }
  const size = entries.reduce((sum, [, { count = 1 }]) => sum + count, 0);
  if (size > MAX_NODES) {
    problems.value(['participants'], `${size} participants`, `at most ${MAX_NODES}`);
    return [];
  }
  return entries.flatMap(([entry, { role, host = null, count, ...own }]): readonly Participant[] => {
    const same = { role, host, settings: own, entry };
    if (count === undefined) return [{ name: entry, ...same }];
    return Array.from({ length: count }, (_, index) => ({
      name: memberName(entry, index + 1),
      ...same,
      settings: numberFiles(own, index + 1),
    }));
  });
}

const MEMBER_NUMBER = '{n}';

/** With `files: ["song-{n}"]`, each member of a group has a file of its own. */
function numberFiles(settings: Participant['settings'], number: number): Participant['settings'] {
  const { files } = settings;
  const isPattern = (file: unknown): file is string => typeof file === 'string' && file.includes(MEMBER_NUMBER);
  if (!Array.isArray(files) || !files.some(isPattern)) return settings;
  const names = files.map((file) => (isPattern(file) ? file.replaceAll(MEMBER_NUMBER, String(number)) : file));
  return { ...settings, files: names };
}

function memberName(group: string, number: number): string {
  return `${group}-${number}`;
}

/** The group that has a member of this name, or null. */
function groupWith(name: string, settings: ParticipantsSettings): string | null {
  const [, group, number] = /^(.+)-([1-9]\d*)$/.exec(name) ?? [];
  return group !== undefined && Number(number) <= (settings[group]?.count ?? 0) ? group : null;
}
