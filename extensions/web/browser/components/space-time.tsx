/** The latest events as a space-time diagram. The present is at the bottom. */

import { useState } from 'react';
import { saveSvg } from '../download.ts';
import { fileName, formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import type { PageProps } from '../remote.ts';
import type { DiagramRow } from '../worker/page-state.ts';
import { Diagram, LaneNames } from './diagram.tsx';

export function SpaceTime({ page, act }: PageProps) {
  const [near, setNear] = useState<DiagramRow | null>(null);
  const { spaceTime, flights, selected } = page;
  if (spaceTime.rows.length === 0) return <p className="hint">{t('No event matches the filter.')}</p>;
  return (
    <section className="space-time">
      {/* The names stay when the events are scrolled. */}
      <svg className="diagram names" width="100%" height="46" aria-hidden="true">
        <LaneNames lanes={spaceTime.lanes} selected={selected} hasTimes />
      </svg>
      <div className="latest">
        <div>
          <Diagram
            {...spaceTime}
            id="diagram"
            rowHeight={22}
            selected={selected}
            flights={flights}
            onPoint={setNear}
            onClick={({ event }) => act({ kind: 'goToEvent', event })}
          />
        </div>
      </div>
      <p className="hint">
        {near === null ? (
          <>
            {t('Click an event to go there.')}{' '}
            <button
              type="button"
              className="link"
              onClick={() => saveSvg('#diagram', `${fileName(page)}-space-time.svg`)}
            >
              {t('Save as SVG')}
            </button>
          </>
        ) : (
          `${formatClock(near.us, 3)} ${near.at}: ${tRun(near.text)}`
        )}
      </p>
    </section>
  );
}
