/** The UI's colours for CodeMirror. CSS custom properties are inherited by its shadow root. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const MONO = '"IBM Plex Mono", ui-monospace, monospace';
const PLEX = '"IBM Plex Sans Variable", system-ui, sans-serif';
/** A wrapped line of code goes on in the column of the starters' comments, clear of the keys. */
const HANGING_INDENT = 'min(26ch, 18vw)';

const colours = HighlightStyle.define([
  { tag: [tags.definition(tags.propertyName), tags.propertyName], color: 'var(--accent)' },
  { tag: tags.comment, color: 'var(--faint)' },
  { tag: [tags.string, tags.attributeValue], color: 'var(--text)' },
  { tag: [tags.punctuation, tags.separator, tags.squareBracket, tags.brace], color: 'var(--second)' },
]);

export const editorTheme = [
  syntaxHighlighting(colours),
  EditorView.theme({
    '&': { height: '100%', fontSize: 'var(--editor-size, 14.5px)', color: 'var(--text)' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: MONO, lineHeight: '1.6' },
    '.cm-content': { padding: '12px 0', caretColor: 'var(--accent)' },
    '.cm-line': { padding: '0 16px 0 8px' },
    '.cm-line:has(span + span)': { marginLeft: HANGING_INDENT, textIndent: `calc(-1 * ${HANGING_INDENT})` },
    '.cm-gutters': { background: 'none', border: 'none', color: 'var(--faint)', paddingLeft: '12px' },
    '.cm-cursor': { borderLeft: '2px solid var(--accent)' },
    '&.cm-focused .cm-scroller .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
      background: 'color-mix(in srgb, var(--accent) 22%, transparent)',
    },
    '&.cm-focused .cm-matchingBracket': { background: 'var(--hairline)' },
    '.cm-lintRange-error': {
      background: 'none',
      textDecoration: 'underline wavy var(--bad)',
      textUnderlineOffset: '4px',
      textDecorationSkipInk: 'none',
    },
    '.cm-tooltip': {
      border: '1px solid var(--hairline)',
      borderRadius: '8px',
      background: 'var(--ground)',
      color: 'var(--text)',
      boxShadow: '0 6px 24px rgb(0 0 0 / 18%)',
      overflow: 'hidden',
    },
    '.cm-tooltip .meaning, .cm-tooltip.cm-completionInfo, .cm-tooltip .cm-diagnostic': {
      maxWidth: '420px',
      padding: '8px 12px',
      border: 'none',
      font: `15px/1.45 ${PLEX}`,
      whiteSpace: 'pre-line',
    },
    '.cm-tooltip.cm-completionInfo': { border: '1px solid var(--hairline)', margin: '0 4px' },
    '.cm-tooltip.cm-tooltip-autocomplete': { overflow: 'visible' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: MONO, maxHeight: '15em', borderRadius: '8px' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 12px', lineHeight: '1.4' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
      background: 'var(--accent)',
      color: 'var(--ground)',
    },
    '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '600' },
    '.cm-completionDetail': { marginLeft: '12px', fontStyle: 'normal', color: 'var(--second)' },
    'li[aria-selected] > .cm-completionDetail': { color: 'inherit' },
  }),
];
