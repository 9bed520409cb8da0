/**
 * Which upload of a name a download may return. The size of a file stands for its contents, so the
 * judge does not rely on the protocol's versions.
 */
import type { Address } from '../../../sim/protocol.ts';
import { get, set, type Trie } from '../../common/trie.ts';
import type { SharedFile } from '../state.ts';

interface Upload {
  readonly issuer: Address;
  readonly bytes: number;
  readonly startUs: number;
  /** Null without an acknowledgement: such an upload may take effect at any time. */
  readonly storedUs: number | null;
}

/** For each file its uploads, in the order in which they began. */
export type UploadHistory = Trie<readonly Upload[]>;

const identify = ({ key, name }: SharedFile) => `${key} ${name}`;
const listUploads = (history: UploadHistory, file: SharedFile) => get(history, identify(file)) ?? [];

export function beginUpload(history: UploadHistory, issuer: Address, file: SharedFile, startUs: number): UploadHistory {
  const upload = { issuer, bytes: file.bytes, startUs, storedUs: null };
  return set(history, identify(file), [...listUploads(history, file), upload]);
}

export function endUpload(history: UploadHistory, issuer: Address, file: SharedFile, storedUs: number): UploadHistory {
  const uploads = listUploads(history, file);
  const at = uploads.findIndex((one) => one.issuer === issuer && one.bytes === file.bytes && one.storedUs === null);
  return at < 0 ? history : set(history, identify(file), uploads.with(at, { ...uploads[at], storedUs }));
}

/** Whether an upload that was acknowledged before the download began had replaced these contents. */
export function wasReplaced(file: SharedFile, atStart: UploadHistory, atEnd: UploadHistory): boolean {
  const latest = listUploads(atStart, file).findLast(({ storedUs }) => storedUs !== null);
  if (latest === undefined) return false;
  const isCurrent = ({ storedUs }: Upload) => storedUs === null || storedUs >= latest.startUs;
  return !listUploads(atEnd, file).some((upload) => upload.bytes === file.bytes && isCurrent(upload));
}

export function wasUploaded(file: SharedFile, history: UploadHistory): boolean {
  return listUploads(history, file).some(({ bytes }) => bytes === file.bytes);
}
