/**
 * The names of a file's versions, for people. A peer's own version number is a time, so the judge
 * counts the uploads of each file instead: v1, v2 and so on. What a peer had from the start is v0.
 */
import { counted } from '../../../sim/protocol.ts';
import { get } from '../../common/trie.ts';
import type { SharedFile } from '../state.ts';
import { fileIn } from '../storage/files.ts';
import { type FileName, findLatestUpload, identify, listUploads } from './contents.ts';
import type { JudgeState } from './state.ts';

/** `notes.pdf v2`; only the name if the file has had one version. */
export function nameCopy(copy: SharedFile, judgeState?: JudgeState): string {
  const version = judgeState && nameVersion(copy, judgeState);
  return version === undefined ? copy.name : `${copy.name} ${version}`;
}

/** The only file, or their number. */
export function nameFiles(files: readonly SharedFile[], judgeState?: JudgeState): string {
  return files.length === 1 ? nameCopy(files[0], judgeState) : counted(files.length, 'file');
}

/** Undefined if the file has had one version, or if the copy does not say which upload wrote it. */
export function nameVersion(copy: SharedFile, judgeState: JudgeState): string | undefined {
  const uploads = listUploads(judgeState.contents, copy);
  if (uploads.length === 0) return undefined;
  if (copy.version === undefined && copy.upload === undefined) return 'v0';
  const index = uploads.findLastIndex(({ id }) => id === copy.upload);
  return index >= 0 && (uploads.length > 1 || hasOriginal(copy, judgeState)) ? `v${index + 1}` : undefined;
}

/** The version of the last upload that was acknowledged. */
export function nameLatestVersion(file: FileName, judgeState: JudgeState): string | undefined {
  const latest = findLatestUpload(judgeState.contents, file);
  return latest && nameVersion({ ...file, bytes: latest.bytes, upload: latest.id }, judgeState);
}

/** Whether the ring had the file before any client uploaded it. */
function hasOriginal(file: FileName, { placed, byName }: JudgeState): boolean {
  const first = get(byName, identify(file)) ?? fileIn(placed, file.key, file.name);
  return first?.key === file.key && first.version === undefined && first.upload === undefined;
}
