import { transform } from 'sucrase';
import { removeTypes } from '../../real/hosted/javascript/load/typescript.ts';

/** Matches the name of a file in TypeScript. */
export const TYPESCRIPT = /\.[cm]?tsx?$/;

/** The text of a module as JavaScript. @throws SyntaxError with the position in `loc`. */
export function transpile(text: string, file: string): string {
  return TYPESCRIPT.test(file)
    ? removeTypes(text)
    : transform(text, { transforms: [], disableESTransforms: true }).code;
}
