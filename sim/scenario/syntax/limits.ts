/**
 * The YAML parser needs seconds and hundreds of megabytes for a million brackets or values. Its lexer
 * keeps nothing in memory, so it checks the limits of a text before the parser sees it.
 */
import { CST, Lexer } from 'yaml';

export const MAX_YAML_NODES = 100_000;
export const MAX_DEPTH = 48;
export const TOO_DEEP = `nested deeper than ${MAX_DEPTH} levels`;

const MAX_KEYS = 10_000;
/** Far deeper than any valid file, and far from the limit of the stack. */
const MAX_LEVELS = 200;
/** For comments and empty lines, which are no values. A value needs about six tokens. */
const MAX_TOKENS = 10 * MAX_YAML_NODES;
/** No value has more tokens, apart from blank ones. Each further one is an error, which costs as much as a value. */
const MAX_TOKENS_OF_VALUE = 8;

/** The first limit that the text exceeds, and where; null for none. */
export function findExcess(text: string): { readonly offset: number; readonly what: string } | null {
  const counter = new Counter();
  let offset = 0;
  for (const token of new Lexer().lex(text)) {
    // The lexer adds control codes as markers.
    if (token === CST.SCALAR || token === CST.DOCUMENT || token === CST.FLOW_END) continue;
    const what = counter.add(token);
    if (what !== null) return { offset, what };
    offset += token.length;
  }
  return null;
}

class Counter {
  private tokens = 0;
  private values = 0;
  private tokensOfValue = 0;
  /** The dashes and colons of this line, each of which opens a level. */
  private levelsInLine = 0;
  /** For each open bracket, the keys in it so far. */
  private readonly flowKeys: number[] = [];
  /** The keys so far of each open map without brackets, by their column. */
  private readonly blockKeys: number[] = [];
  private column = 0;
  /** The column of the last token that was not blank. Before a colon, that is the key. */
  private lastColumn = 0;

  /** @returns the limit that this token exceeds, or null. */
  add(token: string): string | null {
    const isBlank = token === '' || ' \t\r\n#'.includes(token[0]);
    const keys = isBlank ? 0 : this.addSyntax(token);
    const lineEnd = token.lastIndexOf('\n');
    if (!isBlank) this.lastColumn = Math.min(this.column, MAX_LEVELS);
    if (lineEnd >= 0) this.levelsInLine = 0;
    this.column = lineEnd < 0 ? this.column + token.length : token.length - lineEnd - 1;
    this.tokens++;
    if (this.flowKeys.length + this.levelsInLine > MAX_LEVELS) return TOO_DEEP;
    if (keys > MAX_KEYS) return `this map has more than ${MAX_KEYS} keys`;
    if (this.values > MAX_YAML_NODES) return `the file has more than ${MAX_YAML_NODES} values`;
    return this.tokens > MAX_TOKENS ? `the file has more than ${MAX_TOKENS} YAML tokens` : null;
  }

  /** @returns for a colon, the keys of its map so far; otherwise 0. */
  private addSyntax(token: string): number {
    const { flowKeys } = this;
    const isInFlow = flowKeys.length > 0;
    if (isInFlow && (token === ']' || token === '}')) {
      flowKeys.pop();
      return 0;
    }
    const opensFlow = token === '[' || token === '{';
    const opensBlock = !isInFlow && (token === '-' || token === '?' || token === ':');
    if (opensFlow) flowKeys.push(0);
    if (opensBlock) this.levelsInLine++;
    this.tokensOfValue = opensFlow || opensBlock || token === ',' ? 0 : this.tokensOfValue + 1;
    if (this.tokensOfValue === 0 || this.tokensOfValue > MAX_TOKENS_OF_VALUE) this.values++;
    // A dash ends the map of the item before it.
    if (token === '-') this.blockKeys.splice(this.column + 1);
    if (token !== ':') return 0;
    const [counts, index] = isInFlow ? [flowKeys, flowKeys.length - 1] : [this.blockKeys, this.lastColumn];
    counts.splice(index + 1);
    counts[index] = (counts[index] ?? 0) + 1;
    return counts[index];
  }
}
