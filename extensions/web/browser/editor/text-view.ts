/**
 * The scenario's text in CodeMirror. It is in a shadow root, where CodeMirror adds its styles
 * without a `<style>` element, which the site's content security policy forbids.
 */

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { nextDiagnostic, setDiagnostics } from '@codemirror/lint';
import { EditorState, Prec } from '@codemirror/state';
import { drawSelection, EditorView, keymap, lineNumbers, type ViewUpdate } from '@codemirror/view';
import { t } from '../language/t.ts';
import type { Diagnostic } from '../worker/editor/service.ts';
import type { Assistant } from './assistant.ts';
import { completionSource, hoverHelp, keepTypedText } from './help.ts';
import { editorTheme } from './theme.ts';

export function createTextView(
  host: Element,
  text: string,
  assistant: Assistant,
  onChange: (update: ViewUpdate) => void,
) {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  return new EditorView({
    doc: text,
    parent: root,
    root,
    extensions: [
      ...[lineNumbers(), history(), drawSelection(), indentOnInput(), bracketMatching(), closeBrackets()],
      Prec.highest(keymap.of([{ key: 'Enter', run: keepTypedText }])),
      autocompletion({ override: [completionSource(assistant)], icons: false }),
      hoverHelp(assistant),
      EditorView.domEventHandlers({ beforeinput: typeOverLines }),
      yaml(),
      keymap.of([
        { key: 'Tab', run: acceptCompletion },
        { key: 'F8', run: nextDiagnostic },
        ...[...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab],
      ]),
      EditorState.tabSize.of(2),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of(() => ({ 'aria-label': t('Scenario') })),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) onChange(update);
      }),
      editorTheme,
    ],
  });
}

/** Chromium would join the lines with inline styles, which the content security policy forbids. */
function typeOverLines({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  const { from, to } = state.selection.main;
  if (inputType !== 'insertText' || data === null || to <= state.doc.lineAt(from).to) return false;
  const type = () => state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  // A bracket or a quote surrounds the selection.
  if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, type))) view.dispatch(type());
  return true;
}

/** Replaces the whole text in one step, which Undo takes back. */
export function replaceText(view: EditorView, text: string): void {
  view.dispatch({
    changes: { from: 0, to: view.state.doc.length, insert: text },
    selection: { anchor: 0 },
    annotations: isolateHistory.of('full'),
  });
}

/** Underlines the errors. */
export function underline(view: EditorView, diagnostics: readonly Diagnostic[]): void {
  const ranges = diagnostics.flatMap((diagnostic) => {
    const from = diagnosticOffset(view, diagnostic);
    if (from === null) return [];
    const word = /^(?:[\w.%/-]+|.)?/.exec(view.state.doc.sliceString(from, from + 100))?.[0] ?? '';
    const message = [diagnostic.text, diagnostic.hint].filter((each) => each !== null).join('\n');
    return { from, to: from + word.length, severity: 'error' as const, message };
  });
  view.dispatch(setDiagnostics(view.state, ranges));
}

export function goTo(view: EditorView, diagnostic: Diagnostic): void {
  const anchor = diagnosticOffset(view, diagnostic);
  if (anchor !== null) view.dispatch({ selection: { anchor }, scrollIntoView: true });
  view.focus();
}

/** The text may be newer than its diagnostics. */
function diagnosticOffset({ state: { doc } }: EditorView, { line, column }: Diagnostic): number | null {
  if (line === null || column === null || line > doc.lines) return null;
  const { from, to } = doc.line(line);
  return Math.min(from + column - 1, to);
}
