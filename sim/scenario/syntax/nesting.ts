/** The YAML parser needs seconds for a megabyte of brackets, so deep nesting is found before. */
import { Lexer } from 'yaml';

/** Far deeper than any valid file, and far from the limit of the stack. */
const MAX_LEVELS = 200;

/** The offset at which brackets, or the dashes of one line, are nested too deeply; or null. */
export function findDeepNesting(text: string): number | null {
  let [offset, brackets, inLine] = [0, 0, 0];
  for (const token of new Lexer().lex(text)) {
    if (token === '[' || token === '{') brackets++;
    else if (token === ']' || token === '}') brackets = Math.max(brackets - 1, 0);
    else if (brackets === 0 && (token === '-' || token === '?' || token === ':')) inLine++;
    else if (token.includes('\n')) inLine = 0;
    if (brackets + inLine > MAX_LEVELS) return offset;
    // The lexer adds control codes as markers.
    if (text.startsWith(token, offset)) offset += token.length;
  }
  return null;
}
