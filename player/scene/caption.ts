/** The default caption of a scene: the followed operation with its result, and its route. */
import type { Address, Arrow, OperationRecord, RichText } from '../../sim/index.ts';
import { nameClass } from '../../sim/report/requests.ts';
import { clipSentence } from '../wording/rich-text.ts';
import type { Texts } from '../wording/texts.ts';

/** What stands before and after a result, for a UI that has room only for a shorter result. */
export interface ResultSentence {
  readonly request: RichText;
  readonly verdict: RichText;
  readonly isClipped: boolean;
}

/** A longer result has its brief form. */
const MAX_RESULT_LENGTH = 48;

export function describeOperation(
  followed: OperationRecord,
  isWrong: boolean,
  texts: Texts,
): { text: RichText; parts?: ResultSentence } {
  const { issuer, operation, outcome, judgement } = followed;
  const asked: RichText = [[texts.name(issuer), 'followed'], `: ${texts.operation(operation)}`];
  if (judgement === null) return { text: asked };
  if (outcome === null) return { text: [...asked, ' → no result (aborted)'] };
  const request = [...asked, ' → '];
  const result = texts.outcome(outcome);
  const ended = texts.result(followed);
  const words = [nameClass(ended.class, ended), ended.kind ?? []].flat().join(': ');
  const tone = ended.judged === false ? 'quiet' : 'right';
  const verdict: RichText = [[`(${words})`, isWrong ? 'wrong' : tone]];
  const isClipped = result.length > MAX_RESULT_LENGTH;
  const shown = isClipped ? clipSentence(texts.brief(outcome), MAX_RESULT_LENGTH) : result;
  return {
    text: [...request, shown, ' ', ...verdict],
    parts: { request, verdict, isClipped },
  };
}

/**
 * `ana → agent, gateway ×2; gateway → node`: ana sent a request to the agent and two to the
 * gateway, which sent one to a node.
 */
export function describeRoute(arrows: readonly Arrow[], texts: Texts): RichText {
  const parts: { readonly from: Address; readonly text: string; readonly isBad: boolean; times: number }[] = [];
  // The indexes of the parts of the latest sender, by their texts.
  const latest = new Map<string, number>();
  for (const arrow of arrows) {
    const { from, to, fate, isWrong, hasFailed = false } = arrow;
    const text = texts.name(to) + describeFate(arrow);
    if (parts.at(-1)?.from !== from) latest.clear();
    const same = parts[latest.get(text) ?? parts.length];
    if (same === undefined)
      latest.set(text, parts.push({ from, text, isBad: isWrong || hasFailed || fate === 'lost', times: 1 }) - 1);
    else same.times++;
  }
  return parts.flatMap(
    ({ from, text, isBad, times }, index): RichText => [
      parts[index - 1]?.from === from ? ', ' : `${index > 0 ? '; ' : ''}${texts.name(from)} → `,
      [times > 1 ? `${text} ×${times}` : text, isBad ? 'wrong' : 'followed'],
    ],
  );
}

/** What follows the name of the receiver. */
function describeFate({ fate, isWrong, hasFailed }: Arrow): string {
  if (fate === 'sent') return ' …';
  if (fate === 'lost') return ' (lost)';
  if (isWrong) return ' ✗';
  return hasFailed ? ' (no response)' : '';
}
