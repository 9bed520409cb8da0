/** What a step has changed in a state. Steps, the Events panel and the report all select from it. */
import type { NameOf } from './messages.ts';
import type { Address } from './protocol-types.ts';

/** A process has changed its view of something, such as its successor or a member of its index. */
export interface ReportedChange {
  /** It follows the name of the process, and `{}` stands for the object: "removes {} from its index". */
  readonly phrase: string;
  /** What has changed. A later change of the same subject at this process supersedes this one. */
  readonly subject: string | number;
  /** The process that is given up; for a routine change, the one that is gained. */
  readonly about?: Address | undefined;
  /** @internal The process whose loss causes a change that its return does not undo. */
  readonly cause?: Address | undefined;
  /** A process or a text. Default: `about`. */
  readonly object?: Address | string | undefined;
  /**
   * True if it also happens without faults, such as a registration. It is then a reaction only after
   * another change of its subject, or after a join or restart of either process.
   */
  readonly isRoutine?: boolean;
  /** Changes of one kind are counted together. Default: the phrase. */
  readonly kind?: string;
}

/** For `describe.changes`: the result of most steps, without an allocation. */
export const NO_CHANGES: readonly ReportedChange[] = [];

/** The changes of one step in words. Those with the same phrase share it: "removes a, b from its index". */
export function formatChanges(changes: readonly ReportedChange[], nameOf: NameOf): string[] {
  const formatObject = ({ about, object = about }: ReportedChange) =>
    typeof object === 'number' ? nameOf(object) : object;
  return [...Map.groupBy(changes, ({ phrase }) => phrase)].map(([phrase, group]) =>
    phrase.replace('{}', () => group.map(formatObject).join(', ')),
  );
}

/** Whether the later change of a subject takes back the process that the earlier one gave up. */
export function isUndoneBy(earlier: ReportedChange, later: ReportedChange): boolean {
  return !earlier.isRoutine && later.isRoutine === true && later.about !== undefined && later.about === earlier.about;
}
