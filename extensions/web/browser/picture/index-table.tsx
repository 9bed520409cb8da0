/** The index of one process as a table: which node has which file. */
import type { SceneIndex } from '../../../../sim/index.ts';
import { t } from '../language/t.ts';

const MAX_ROWS = 5;
const TONES = { valid: 'plain', sought: 'sought', stale: 'wrong', new: 'right' } as const;

export function IndexTable({ index: { rows, size }, name }: { readonly index: SceneIndex; readonly name: string }) {
  const words = { valid: '', sought: t('searched for'), stale: t('stale entry'), new: t('just registered') };
  const shown = rows.slice(0, MAX_ROWS);
  if (size === 0) return null;
  return (
    <table className="index-table">
      <caption>{t('Index of {name}', { name })}</caption>
      <tbody>
        {shown.map(({ file, node, state }, row) => (
          <tr key={row} className={`is-${TONES[state]}`}>
            <th>{file}</th>
            <td>{node}</td>
            <td>{words[state]}</td>
          </tr>
        ))}
        {size > shown.length && (
          <tr className="is-quiet">
            <td colSpan={3}>{t('{n} more', { n: size - shown.length })}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
