/**
 * The YAML parser needs seconds and hundreds of megabytes for a million brackets or values. Its lexer
 * keeps nothing in memory, so it checks the limits of a text before the parser sees it.
 */
import { CST, Lexer } from 'yaml';

export const MAX_YAML_NODES = 100_000;
/** An alias of a long text is one value, but whatever prints or compares the scenario gets the text each time. */
export const MAX_EXPANDED_MIB = 16;
export const MAX_DEPTH = 48;
export const TOO_DEEP = `nested deeper than ${MAX_DEPTH} levels`;

/** Far deeper than any valid file, and far from the limit of the stack. */
const MAX_LEVELS = 200;
/** For comments and empty lines, which are no values. A value needs about six tokens. */
const TOKENS_PER_VALUE = 10;
/** No value has more tokens, apart from blank ones. Each further one is an error, which costs as much as a value. */
const MAX_TOKENS_OF_VALUE = 8;
/** The head of a recording that Peerscope wrote. It may have any number of moments, so its limit grows with its length. */
const RECORDED = /^peerscope-recording: \d+\n(?:#.*\n){0,9}engine: /;
/** Peerscope writes each value on a line of its own, and these lines are longer on average. */
const CHARACTERS_PER_VALUE = 8;

/** The first limit that the text exceeds, and where; null for none. */
export function findExcess(text: string): { readonly offset: number; readonly what: string } | null {
  const counter = new Counter(
    Math.max(MAX_YAML_NODES, RECORDED.test(text) ? Math.floor(text.length / CHARACTERS_PER_VALUE) : 0),
  );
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
  private openBrackets = 0;
  private readonly maxValues: number;

  constructor(maxValues: number) {
    this.maxValues = maxValues;
  }

  /** @returns the limit that this token exceeds, or null. */
  add(token: string): string | null {
    const isBlank = token === '' || ' \t\r\n#'.includes(token[0]);
    if (!isBlank) this.addSyntax(token);
    if (token.includes('\n')) this.levelsInLine = 0;
    this.tokens++;
    if (this.openBrackets + this.levelsInLine > MAX_LEVELS) return TOO_DEEP;
    if (this.values > this.maxValues) return `the file has more than ${this.maxValues} values`;
    const maxTokens = TOKENS_PER_VALUE * this.maxValues;
    return this.tokens > maxTokens ? `the file has more than ${maxTokens} YAML tokens` : null;
  }

  private addSyntax(token: string): void {
    const isInFlow = this.openBrackets > 0;
    if (isInFlow && (token === ']' || token === '}')) {
      this.openBrackets--;
      // No value has followed the last bracket or comma, as in `{}`.
      if (this.tokensOfValue === 0) this.values--;
      this.tokensOfValue = 1;
      return;
    }
    const opensFlow = token === '[' || token === '{';
    const opensBlock = !isInFlow && (token === '-' || token === '?' || token === ':');
    if (opensFlow) this.openBrackets++;
    if (opensBlock) this.levelsInLine++;
    this.tokensOfValue = opensFlow || opensBlock || token === ',' ? 0 : this.tokensOfValue + 1;
    if (this.tokensOfValue === 0 || this.tokensOfValue > MAX_TOKENS_OF_VALUE) this.values++;
  }
}
