/** The table of faults; then faults, joins, the system's reactions, violations and bad results, the latest first. */

import { isRoster } from '../../../../player/coordinates/roster.ts';
import type { SessionAction } from '../../../../player/session/action.ts';
import { formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';

/**
 * Whether the events are open above the requests. The steps of a demonstration or a roster already
 * tell them, and finger tables or a selected process need the room.
 */
export const areEventsInSight = ({ eventRows, isDemonstration, scene, inspected }: PageState) =>
  eventRows.length > 0 && !isDemonstration && !isRoster(scene) && !scene.showsAllTables && inspected === null;

/** An injected fault comes after its event, at its own time. A request without a result may have no event. */
export const goToRow = ({ event, us }: { readonly event: number | null; readonly us: number }): SessionAction =>
  event === null ? { kind: 'goTo', timeUs: us } : { kind: 'goToEvent', event, thenUs: us };

interface EventsProps {
  readonly page: PageState;
  readonly act: Act;
  readonly isOpen?: boolean;
}

export function Events({ page: { eventRows, faultRows }, act, isOpen }: EventsProps) {
  return (
    <details className="highlights" open={isOpen}>
      <summary>{t('Events')}</summary>
      {eventRows.length === 0 && <p className="hint">{t('No faults yet.')}</p>}
      <FaultTable rows={faultRows} />
      <ol className="log">
        {eventRows.map(({ event, timeUs, text, kind, isWrong }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: one event can have several rows
          <li key={`${event} ${index}`} className={isWrong ? 'wrong' : ''}>
            <button type="button" onClick={() => act(goToRow({ event, us: timeUs }))}>
              <time>{formatClock(timeUs)}</time>
              <span>{kind === 'fault' ? <b>{tRun(text)}</b> : tRun(text)}</span>
            </button>
          </li>
        ))}
      </ol>
    </details>
  );
}

/** More rows would push the events out of sight. */
const MAX_OPEN_ROWS = 2;

function FaultTable({ rows }: { readonly rows: PageState['faultRows'] }) {
  const lines = rows.map(({ name, cells }) => (
    <p key={name + cells[0]} className="hint">
      <b>{tRun(name)}:</b> {cells.map(tRun).join(', ')}
    </p>
  ));
  if (rows.length <= MAX_OPEN_ROWS) return lines;
  return (
    <details>
      <summary>{t('Table of faults')}</summary>
      {lines}
    </details>
  );
}
