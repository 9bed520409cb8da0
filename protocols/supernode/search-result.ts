/** The answer to a client's search, from a node or directly from a supernode. */
import type { Answer } from './messages.ts';
import type { Finding, PendingSearch } from './state.ts';
import type { SupernodeContext } from './types.ts';

/** Completes the client's operation, and tells the judge. */
export function answerClient(
  { operation, many, via }: Pick<PendingSearch, 'operation' | 'many' | 'via'>,
  findings: readonly Finding[],
  ctx: SupernodeContext,
): void {
  const [{ location }] = findings;
  ctx.note({ kind: 'answered', operation, findings, via });
  if (many) ctx.complete(operation, { kind: 'foundMany', findings });
  else ctx.complete(operation, location === null ? { kind: 'notFound' } : { kind: 'found', location, via });
}

export function viaOf(answers: readonly Answer[]): Answer['via'] {
  return answers.some((one) => one.via === 'group') ? 'group' : 'index';
}
