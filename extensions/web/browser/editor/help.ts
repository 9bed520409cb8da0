/**
 * Completion and hover help for the scenario editor. They ask the worker, which has the schema
 * already; the ready-made packages are large, or need `unsafe-eval`.
 */
import {
  type Completion,
  type CompletionContext,
  type CompletionSource,
  closeCompletion,
  selectedCompletion,
  selectedCompletionIndex,
  snippet,
  startCompletion,
} from '@codemirror/autocomplete';
import { type EditorView, hoverTooltip } from '@codemirror/view';
import type { CompletionOption } from '../worker/editor/complete.ts';
import type { Assistant } from './assistant.ts';

export function completionSource(assistant: Assistant): CompletionSource {
  return async ({ state, pos, explicit }: CompletionContext) => {
    // The worker is restarted if it takes too long, and the list of errors says so.
    const found = await assistant.call({ kind: 'complete', text: state.doc.toString(), offset: pos }).catch(() => null);
    // No automatic completion on an empty line, so that Enter still inserts a line break.
    // After null, CodeMirror would not ask again for what was typed while the worker was busy.
    if (found === null || (found.from === pos && !explicit)) return { from: pos, options: [] };
    const options = found.options.map((option, index) => ({ ...toCompletion(option, index), from: found.from }));
    return { from: found.from, to: found.to, options, validFor: /^[a-z -]*$/i };
  };
}

/** A shorter word may be the name of a process, and not the start of `any`. */
const MIN_PREFIX = 3;

/**
 * For Enter, which also ends a line. It accepts a completion only if that finishes a key or a word,
 * or if the user has typed nothing, or has moved to it. Otherwise this closes the list first.
 */
export function keepTypedText(view: EditorView): false {
  const { state } = view;
  const option = selectedCompletion(state) as (Completion & { readonly from: number }) | null;
  if (option === null || selectedCompletionIndex(state) !== 0) return false;
  const { label, type, apply, from } = option;
  const typed = state.sliceDoc(from, state.selection.main.head);
  const finishesWord = typed.length >= MIN_PREFIX && label.startsWith(typed) && /^[\w-]+$/.test(label);
  const isWanted = typed === '' || type === 'key' || finishesWord;
  if (!isWanted || apply === typed) closeCompletion(view);
  return false;
}

function toCompletion({ kind, label, insert, detail, description }: CompletionOption, index: number): Completion {
  return {
    label,
    detail,
    type: kind,
    sortText: String(index).padStart(4, '0'),
    apply: insert.includes('#{}') ? applyAndContinue(insert) : insert,
    ...(description === '' ? {} : { info: description }),
  };
}

/** After a key or a bracket comes a value or the next key. */
function applyAndContinue(insert: string): Exclude<Completion['apply'], string | undefined> {
  const write = snippet(insert);
  return (view, completion, from, to) => {
    write(view, completion, from, to);
    startCompletion(view);
  };
}

export function hoverHelp(assistant: Assistant) {
  return hoverTooltip(async ({ state }, pos) => {
    const found = await assistant.call({ kind: 'hover', text: state.doc.toString(), offset: pos });
    if (found === null || found.description === '') return null;
    const { from, to, description } = found;
    const create = () => {
      const dom = document.createElement('div');
      dom.className = 'meaning';
      dom.textContent = description;
      return { dom };
    };
    return { pos: from, end: to, above: true, create };
  });
}
