/** Why a run has not checked an expectation. The texts are for people; code decides by `cause`. */
export interface MissingEvidence {
  readonly cause: 'no operation' | 'mistake' | 'impossible entry';
  /** A clause. */
  readonly reason: string;
  /** Whole sentences. */
  readonly remedy: string;
}

export function missingOperations(reason: string): MissingEvidence {
  return { cause: 'no operation', reason, remedy: 'Add such operations, and let some of them succeed.' };
}

export function formatMissingEvidence({ reason, remedy }: MissingEvidence): string {
  return `${reason}. ${remedy}`;
}
