/** Types that let an editor complete the names of properties and variants. Any other string still compiles. */

/** The names of a system's properties and variants, each as a union. */
export interface Names {
  readonly property: string;
  readonly variant: string;
}

/**
 * Adds names to the type of a system:
 * `const ring: typeof system & Named<{ property: 'one ring'; variant: 'plain' }> = system`.
 */
export interface Named<N extends Names> {
  /** Only a type: no system has this field. */
  readonly '~names'?: N;
}

/** A plain `string` in the union would absorb the names. */
type Suggested<Name extends string> = (string extends Name ? never : Name) | (string & {});

export type PropertyName<N extends Names> = Suggested<N['property']> | 'progress' | 'correct results';
export type VariantName<N extends Names> = Suggested<N['variant']>;
