/** Where the files are: the peers that should hold each one, and the copies that peers do hold. */
import type { Address, OperationRecord, Scene, SceneFocus, SceneNode } from '../../../sim/protocol.ts';
import { type FileName, identify, wasReplaced } from '../judge/contents.ts';
import { findHolders, listLostFiles, listMisplacedFiles } from '../judge/files.ts';
import { isStored, type JudgeState, storedCount, storedFile } from '../judge/state.ts';
import { nameLatestVersion, nameVersion } from '../judge/versions.ts';
import { fileIn } from '../storage/files.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';
import { isExercise } from './finger-tables.ts';

type Focus = SceneFocus<ChordTypes>;
type FileTable = NonNullable<Scene['files']>;
type FileRow = FileTable['rows'][number];
type Copy = FileRow['copies'][number];

/** A larger ring lists only the followed file and the damaged ones. */
const MAX_MEMBERS = 24;
/** No screen has room for more. */
const MAX_ROWS = 24;

/** Undefined unless the table is shown. */
export function drawFileTable(world: ChordWorld, judgeState: JudgeState, focus: Focus): FileTable | undefined {
  const isSmall = judgeState.timeline.members.length <= MAX_MEMBERS;
  if (!(focus.showsFiles ?? isAboutFile(world, focus, isSmall))) return undefined;
  const followed = focus.movedFile ?? [focus.followed, ...focus.answers].map(findFile).find(Boolean);
  const damaged = listMisplacedFiles(world, judgeState);
  const lost = listLostFiles(world, judgeState);
  const count = storedCount(judgeState);
  const others = Array.from({ length: isSmall ? Math.min(count, MAX_ROWS) : 0 }, (_, i) => storedFile(judgeState, i));
  const wanted = [
    ...(followed ? [followed] : []),
    ...lost.slice(0, MAX_ROWS),
    ...damaged.slice(0, MAX_ROWS),
    ...others,
  ];
  const listed = [...new Map(wanted.map((file) => [identify(file), file])).values()].slice(0, MAX_ROWS);
  const rows = listed.map(({ key, name }, index): FileRow => {
    const file = { key, name };
    const isLost = lost.some((each) => each.key === key && each.name === name);
    return {
      ...file,
      state: isLost ? 'lost' : isStored(judgeState, file) ? 'stored' : 'not stored',
      version: nameLatestVersion(file, judgeState),
      isFollowed: index === 0 && followed !== undefined,
      copies: listCopies(file, world, judgeState, focus),
    };
  });
  return { count, damaged: damaged.length, rows };
}

/**
 * Between two requests, the subject is that of the last result. Where no finger tables stand beside
 * the ring, the table would come and go with the requests of a workload, so these do not count there.
 */
function isAboutFile(world: ChordWorld, { followed, answers, isHeld, movedFile }: Focus, isSmall: boolean): boolean {
  if (isSmall && movedFile !== undefined) return true;
  const subject = followed ?? (isSmall ? answers.at(0) : undefined);
  return findFile(subject) !== undefined && (isHeld || subject?.scripted === true || isExercise(world));
}

function findFile(record: OperationRecord<ChordTypes> | null | undefined): FileName | undefined {
  const operation = record?.operation;
  if (operation?.kind === 'upload') return operation.file;
  return operation?.kind === 'download' ? operation : undefined;
}

/** The owner and its replicas come first. The other holders follow in the order of the ring, the crashed ones last. */
function listCopies(file: FileName, world: ChordWorld, judgeState: JudgeState, { shown }: Focus): readonly Copy[] {
  const { members } = judgeState.timeline;
  const { ringSize } = world.config;
  const due = members.length === 0 ? [] : findHolders(members, file.key, world).map(({ address }) => address);
  const findCopy = (address: Address) => {
    const copy = fileIn(world.process(address).state.store, file.key, file.name);
    return copy?.key === file.key ? copy : undefined;
  };
  const describe = (process: Address, role: Copy['role']): Copy => {
    const copy = findCopy(process);
    const { status } = world.process(process);
    const state = copy === undefined ? 'missing' : wasReplaced(copy, judgeState.contents) ? 'stale' : 'current';
    return { process, role, state, status, version: copy && nameVersion(copy, judgeState) };
  };
  const rank = ({ boot, status }: Focus['shown'][number]) =>
    ((boot.me.id - file.key + ringSize) % ringSize) + (status === 'down' ? ringSize : 0);
  const others = shown
    .filter(({ address, status }) => status !== 'gone' && findCopy(address) !== undefined && !due.includes(address))
    .sort((a, b) => rank(a) - rank(b));
  return [
    ...due.map((address, index) => describe(address, index === 0 ? 'owner' : 'replica')),
    ...others.map(({ address, status }) => describe(address, status === 'down' ? 'former' : 'extra')),
  ];
}

/** The marks of the live peers that hold the file, by their addresses. */
export function markHolders(file: FileRow | undefined): ReadonlyMap<Address, Partial<SceneNode>> {
  const held = file?.copies.filter(({ state, status }) => state !== 'missing' && status !== 'down') ?? [];
  return new Map(
    held.map(({ process, version, state }) => [
      process,
      { isNamed: true, copy: { version, isStale: state === 'stale' } },
    ]),
  );
}
