/**
 * A rolling checksum over the results of operations, whose contents no fingerprint covers.
 *
 * Later code may add a field to a result, or reword a failure, and still give the same run. So a
 * recording lists the fields that it has seen, a replay hashes only those, and both skip wording.
 */

import { hashText } from '../base/hash.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import type { OperationRecord } from '../contract/world.ts';
import { Fingerprint } from '../engine/fingerprint.ts';

/** The names of fields, by the path of their object: `{ 'lookup.found.owner': 'address id' }`. */
export type ResultFields = Readonly<Record<string, string>>;

/** Among the names: the object is a map, whose other keys are data and are all compared. */
const ANY_KEY = '*';
const FIELD_NAME = /^[A-Za-z_]\w*$/;
/** These bound the list, if the keys of a map look like fields. */
const MAX_FIELDS_PER_PATH = 24;
const MAX_PATHS = 200;

export class ResultChecksum {
  /** The number of results so far. */
  count = 0;
  /** The first keys that a replay has not compared, because the recording has not seen them. */
  readonly uncomparedKeys = new Set<string>();
  private readonly hash = new Fingerprint();
  private readonly names: Map<string, Set<string>>;
  private readonly isRecording: boolean;

  /** @param recorded for a replay: the fields to compare. */
  constructor(recorded?: ResultFields) {
    this.isRecording = recorded === undefined;
    this.names = new Map(Object.entries(recorded ?? {}).map(([path, names]) => [path, new Set(names.split(' '))]));
  }

  /** Sixteen hexadecimal digits. */
  get text(): string {
    return this.hash.text;
  }

  get fields(): ResultFields {
    return Object.fromEntries(Array.from(this.names, ([path, names]) => [path, [...names].join(' ')]));
  }

  add({ id, operation, outcome }: Pick<OperationRecord, 'id' | 'operation' | 'outcome'>): void {
    const kind = (outcome as Kinded | null)?.kind;
    const path = `${(operation as Kinded).kind}.${kind}`;
    this.count++;
    this.mixText(`${id} ${path}`);
    this.mixValue(outcome, path, (key, value) => key === 'kind' || (typeof value === 'string' && isWording(key, kind)));
  }

  private mixValue(value: unknown, path: string, isSkipped?: (key: string, value: unknown) => boolean): void {
    if (typeof value !== 'object' || value === null) this.mixText(`${typeof value} ${String(value)}`);
    else if (Array.isArray(value)) {
      this.hash.mix(value.length);
      for (const item of value) this.mixValue(item, path);
    } else {
      for (const key of Object.keys(value).sort()) {
        const part = (value as Readonly<Record<string, unknown>>)[key];
        const name = part === undefined || isSkipped?.(key, part) ? null : this.findName(path, key);
        if (name === null) continue;
        this.mixText(key);
        this.mixValue(part, `${path}.${name}`);
      }
      this.mixText('}');
    }
  }

  /** The name under which a key is compared; null for a field that the recording has not seen. */
  private findName(path: string, key: string): string | null {
    const names = this.names.get(path) ?? new Set();
    if (names.has(key)) return key;
    if (names.has(ANY_KEY)) return ANY_KEY;
    const isField = FIELD_NAME.test(key);
    if (!this.isRecording && isField && this.uncomparedKeys.size < MAX_FIELDS_PER_PATH)
      this.uncomparedKeys.add(`${path}.${key}`);
    if (!this.isRecording) return isField ? null : ANY_KEY;
    const name = isField && names.size < MAX_FIELDS_PER_PATH && this.names.size < MAX_PATHS ? key : ANY_KEY;
    this.names.set(path, names.add(name));
    return name;
  }

  private mixText(text: string): void {
    this.hash.mix(hashText(text));
  }
}

/** Whether a text in this field of a result is a sentence for people. */
function isWording(field: string, kind = ''): boolean {
  return /^(reason|why|cause|error)$/.test(field) || (/^(message|text)$/.test(field) && /^(failed|error)$/.test(kind));
}
