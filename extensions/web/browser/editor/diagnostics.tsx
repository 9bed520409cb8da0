import { t } from '../language/t.ts';
import type { Diagnostic } from '../worker/editor/service.ts';

interface DiagnosticsProps {
  readonly diagnostics: readonly Diagnostic[];
  readonly onSelect: (diagnostic: Diagnostic) => void;
}

/** The list of errors under the text; a click moves the cursor there. */
export function Diagnostics({ diagnostics, onSelect }: DiagnosticsProps) {
  return (
    <ol className="mistakes" aria-live="polite" aria-label={t('Errors')}>
      {diagnostics.map((diagnostic) => {
        const { line, column, text, hint } = diagnostic;
        const location = line === null ? '' : `${line}:${column}`;
        return (
          <li key={`${location} ${text}`}>
            <button type="button" onClick={() => onSelect(diagnostic)}>
              <b>{location}</b>
              <span>
                {text}
                {hint !== null && <em>{hint}</em>}
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
