/** Parses JavaScript with acorn, whose syntax errors have a line and a column. Node's have none. */
import { Parser, type Program } from 'acorn';

/** The column starts at 1. */
export type ParseError = SyntaxError & { readonly pos: number; readonly loc: { line: number; column: number } };

/** Without its types, a valid file may export an enum twice, or a name that it no longer declares. */
export class TypeScriptOutputParser extends Parser {
  checkExport(): void {}
  checkLocalExport(): void {}
}

export function parseAs(sourceType: 'script' | 'module', source: string, parser = Parser): Program | ParseError {
  try {
    return parser.parse(source, { ecmaVersion: 'latest', sourceType, allowReturnOutsideFunction: true });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    (error as ParseError).loc.column++;
    return error as ParseError;
  }
}
