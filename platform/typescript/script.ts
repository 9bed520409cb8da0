import { transform } from 'sucrase';

/** Matches the name of a file in TypeScript. */
export const TYPESCRIPT = /\.[cm]?tsx?$/;

/** The text of a module as JavaScript. @throws SyntaxError with the position in `loc`. */
export function transpile(text: string, file: string): string {
  return transform(text, { transforms: TYPESCRIPT.test(file) ? ['typescript'] : [], disableESTransforms: true }).code;
}
