/** `Symbol.dispose` and `Symbol.asyncDispose`. Node 20 adds them only to its main realm. */
for (const name of ['dispose', 'asyncDispose'])
  if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol.for(`nodejs.${name}`) });

export const DISPOSE: typeof Symbol.dispose = Symbol.dispose;
