/**
 * The YAML parser needs seconds and hundreds of megabytes for a million brackets or values. Its lexer
 * keeps nothing in memory, so it checks the limits of a text before the parser sees it.
 */
import { CST, Lexer } from 'yaml';

export const MAX_YAML_NODES = 100_000;
export const MAX_DEPTH = 48;
export const TOO_DEEP = `nested deeper than ${MAX_DEPTH} levels`;

/** Far deeper than any valid file, and far from the limit of the stack. */
const MAX_LEVELS = 200;
/** For what is no value: comments, empty lines, and text that is not YAML. A value needs about six tokens. */
const MAX_TOKENS = 10 * MAX_YAML_NODES;

/** The first limit that the text exceeds, and where; null for none. */
export function findExcess(text: string): { readonly offset: number; readonly what: string } | null {
  let [offset, brackets, inLine, values, tokens] = [0, 0, 0, 0, 0];
  for (const token of new Lexer().lex(text)) {
    // The lexer adds control codes as markers.
    if (token === CST.SCALAR || token === CST.DOCUMENT || token === CST.FLOW_END) continue;
    const isBlockEntry = brackets === 0 && (token === '-' || token === '?' || token === ':');
    // Each stray bracket is an error of the parser, which costs more than a value.
    if (isBlockEntry || token === ',' || (brackets === 0 && (token === ']' || token === '}'))) values++;
    if (token === '[' || token === '{') brackets++;
    else if (token === ']' || token === '}') brackets = Math.max(brackets - 1, 0);
    else if (isBlockEntry) inLine++;
    else if (token.includes('\n')) inLine = 0;
    tokens++;
    if (brackets + inLine > MAX_LEVELS) return { offset, what: TOO_DEEP };
    if (values > MAX_YAML_NODES) return { offset, what: `the file has more than ${MAX_YAML_NODES} values` };
    if (tokens > MAX_TOKENS) return { offset, what: `the file has more than ${MAX_TOKENS} YAML tokens` };
    offset += token.length;
  }
  return null;
}
