import { t } from '../language/t.ts';
import type { Mistake } from '../worker/editor/service.ts';

interface MistakesProps {
  readonly mistakes: readonly Mistake[];
  readonly onSelect: (mistake: Mistake) => void;
}

/** The list under the text; a click goes to the place. */
export function Mistakes({ mistakes, onSelect }: MistakesProps) {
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
