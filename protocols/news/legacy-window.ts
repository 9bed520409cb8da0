/**
 * Only for runs of version 0.8.0: an agent limited its concurrent lookups by a congestion window, and
 * took each timeout for overload.
 */
import { before } from '../common/versioned.ts';
import type { Statement } from './database/statements.ts';
import type { CallResult } from './database-client.ts';
import type { AgentState, LookupWindow } from './state.ts';
import type { AgentContext, Purpose } from './types.ts';

type AgentStep<A, B> = (state: AgentState, a: A, b: B, ctx: AgentContext) => AgentState;
const MIN_WINDOW = 4;

export const callFor = before(
  'agentsHaveNoWindow',
  (
    state: AgentState,
    statement: Statement,
    purpose: Purpose,
    ctx: AgentContext,
    today: AgentStep<Statement, Purpose>,
  ) => {
    if (purpose.kind !== 'locate' || !ctx.config.traits.shedsLoad) return today(state, statement, purpose, ctx);
    const window = { ...state.window, open: (state.window?.open ?? 0) + 1 };
    return today({ ...state, window }, statement, { ...purpose, sentUs: ctx.nowUs }, ctx);
  },
);

export const onCallResult = before(
  'agentsHaveNoWindow',
  (state: AgentState, purpose: Purpose, call: CallResult, ctx: AgentContext, today: AgentStep<Purpose, CallResult>) => {
    const { result } = call;
    if (result === null || purpose.kind !== 'locate' || purpose.sentUs === undefined)
      return today(state, purpose, call, ctx);
    const isLost = result.kind === 'unavailable' && result.cause === 'noDatabase';
    const window = endLookup(state.window!, isLost ? null : ctx.nowUs - purpose.sentUs, ctx);
    return today({ ...state, window }, purpose, call, ctx);
  },
);

export function isWindowFull(window: LookupWindow | undefined): boolean {
  return window?.limit !== undefined && window.open >= window.limit;
}

/** @param tookUs null without a response. */
function endLookup({ open, limit }: LookupWindow, tookUs: number | null, ctx: AgentContext): LookupWindow {
  if (tookUs === null) return { open: open - 1, limit: Math.max(MIN_WINDOW, Math.min(open, limit ?? open) / 2) };
  if (limit === undefined) return { open: open - 1 };
  return { open: open - 1, limit: limit + (tookUs < ctx.config.databaseTimeoutUs / 2 ? 1 : 1 / limit) / 4 };
}
