/** The event log, latest first, and its filter. */

import { formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import type { PageProps } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';

interface FilterProps {
  readonly page: PageState;
  readonly filter: string;
  readonly onFilter: (text: string) => void;
}

/** The most useful kinds of event; the filter text can name all others. */
const kinds = () =>
  [
    ['', t('all events')],
    ['message,request,reply', t('messages')],
    ['loss', t('lost messages')],
    ['operation,outcome', t('requests')],
    ['fault', t('faults')],
    ['timer', t('timers')],
  ] as const;

/** The filter text has the dashboard's syntax. The other two fields edit parts of it. */
export function Filter({ page, filter, onFilter }: FilterProps) {
  const { filterError, inspected, logStartUs } = page;
  const part = (name: string) => new RegExp(`(?:^|\\s)${name}:(\\S*)`).exec(filter)?.[1] ?? '';
  const set = (name: string, value: string) => {
    const rest = filter.replace(new RegExp(`(^|\\s)${name}:\\S*`), '').trim();
    onFilter(value === '' ? rest : `${name}:${value} ${rest}`.trim());
  };
  const node = inspected?.peer.name ?? part('node');
  return (
    <div className="filter">
      <input
        type="search"
        placeholder={t('Filter: a word')}
        aria-label={t('Filter')}
        value={filter}
        onChange={({ target }) => onFilter(target.value)}
      />
      <select aria-label={t('Kind of event')} value={part('kind')} onChange={({ target }) => set('kind', target.value)}>
        {kinds().map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
        {!kinds().some(([value]) => value === part('kind')) && <option value={part('kind')}>{part('kind')}</option>}
      </select>
      {node !== '' && (
        <label>
          <input
            type="checkbox"
            checked={part('node') === node}
            onChange={({ target }) => set('node', target.checked ? node : '')}
          />
          {t('only {name}', { name: node })}
        </label>
      )}
      {filterError !== null && <p className="bad">{filterError}</p>}
      {filter !== '' && logStartUs !== null && (
        <p className="hint">{t('The log has only the events since {time}.', { time: formatClock(logStartUs) })}</p>
      )}
    </div>
  );
}

export function Log({ page: { log }, act }: PageProps) {
  if (log.length === 0) return <p className="hint">{t('No event matches the filter.')}</p>;
  return (
    <ol className="log">
      {log.toReversed().map(({ event, us, at, from, text, rating }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: one event can have several equal entries
        <li key={`${event} ${index}`} className={rating === 'wrong' ? 'wrong' : ''}>
          <button type="button" onClick={() => act({ kind: 'goToEvent', event })}>
            <time>{formatClock(us)}</time>
            <span>
              <b>{at}</b> {from !== '' && <i>{from}: </i>}
              {tRun(text)}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
