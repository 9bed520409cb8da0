import { t } from '../language/t.ts';
import type { Diagnostic } from '../worker/editor/service.ts';

interface DiagnosticsProps {
  readonly mistakes: readonly Diagnostic[];
  readonly onSelect: (mistake: Diagnostic) => void;
}

/** The list under the text; a click goes to the place. */
export function Diagnostics({ mistakes, onSelect }: DiagnosticsProps) {
  return (
    <ol className="mistakes" aria-live="polite" aria-label={t('Mistakes')}>
      {mistakes.map((mistake) => {
        const { line, column, text, hint } = mistake;
        const place = line === null ? '' : `${line}:${column}`;
        return (
          <li key={`${place} ${text}`}>
            <button type="button" onClick={() => onSelect(mistake)}>
              <b>{place}</b>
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
