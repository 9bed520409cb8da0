/** Why a run has not checked an expectation. The texts are for people; code decides by `cause`. */
export interface Lack {
  readonly cause: 'no operation' | 'mistake' | 'impossible entry';
  /** A clause. */
  readonly reason: string;
  /** Whole sentences. */
  readonly remedy: string;
}

export function lacksOperations(reason: string): Lack {
  return { cause: 'no operation', reason, remedy: 'Add such operations, and let some of them succeed.' };
}

export function formatLack({ reason, remedy }: Lack): string {
  return `${reason}. ${remedy}`;
}
