/**
 * How the systems keep the bugs of earlier versions, so that old recordings replay. A corrected
 * function is defined as `versioned(today, legacy.name)`, and its old form is in a `legacy` file.
 * To understand a protocol, read the first argument and ignore the second.
 */
import { isCorrected, type Traits, type Versioned } from '../../sim/protocol.ts';

export interface Legacy<Old> {
  readonly correction: Parameters<typeof isCorrected>[1];
  readonly old: Old;
}

/** A function as it was before a correction. It gets the arguments, and then today's function. */
export function before<Old>(correction: Legacy<Old>['correction'], old: Old): Legacy<Old> {
  return { correction, old };
}

/** A configuration, or a context or world that has one. */
type VersionSource = Versioned | { readonly config: Versioned };

// biome-ignore lint/suspicious/noExplicitAny: the constraint that admits every function
type AnyFunction = (...args: any[]) => unknown;

/** `never` for a function whose last parameter does not tell the version. */
type LegacyOf<F extends AnyFunction> =
  Parameters<F> extends [...unknown[], VersionSource]
    ? Legacy<(...args: [...Parameters<F>, today: F]) => ReturnType<F>>
    : never;

/** Today's function, unless its last argument belongs to a run of a version before the correction. */
export function versioned<F extends AnyFunction>(today: F, legacy: NoInfer<LegacyOf<F>>): F {
  const { correction, old } = legacy as Legacy<AnyFunction>;
  const choose: AnyFunction = (...args) => {
    const last: VersionSource = args[args.length - 1];
    return isCorrected('config' in last ? last.config : last, correction) ? today(...args) : old(...args, today);
  };
  return choose as F;
}

/** Turns off the traits that came with corrections after the scenario's version. */
export function withoutLaterTraits<T extends Traits>(
  traits: T,
  corrections: Readonly<Record<string, Parameters<typeof isCorrected>[1]>>,
  setup: Versioned,
): T {
  const later = Object.keys(corrections).filter((name) => !isCorrected(setup, corrections[name]));
  return { ...traits, ...Object.fromEntries(later.map((name) => [name, false])) };
}
