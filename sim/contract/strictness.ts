/**
 * Which runs are strict. A strict run freezes states and messages, and ends at a mistake that would
 * change it, such as a mutation or a misspelt handler. Peerscope's own tests run its systems strictly,
 * so a user's run of the same systems can save that time.
 */

/** By identity: a copy or a wrapper may contain a user's code. */
const tested = new WeakSet<object>();

export function markTested<System extends object>(system: System): System {
  tested.add(system);
  return system;
}

/** For making a plan. A plan has the answer itself; see `planned-code.ts`. */
export const isTested = (system: object) => tested.has(system);

/** A user's code is strict in every kind of run, unless its scenario says `strict: false`. */
export function isStrict(plan: { readonly isTested: boolean; readonly strict: boolean | undefined }): boolean {
  return plan.strict ?? !plan.isTested;
}

export const NOT_STRICT =
  'The contract rules "no mutation" and "plain data" were not checked: --set strict=true checks them.';

/** For two runs of a user's system that should be the same. No strict check finds these mistakes. */
export const HIDDEN_STATE =
  'Most likely the system keeps data outside its states, such as a variable of its module, or it calls Math.random or Date. Use the state, ctx.random and ctx.nowUs.';
