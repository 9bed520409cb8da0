/** A plot of each gauge over time. The outline's values, from the unchanged run, are grey. */

import { type PointerEvent, useState } from 'react';
import { type Gauge, lacksSubject } from '../../../../player/view-model/gauges.ts';
import { maxOf } from '../../../../sim/base/collections.ts';
import { formatValue } from '../../../../sim/base/format.ts';
import { formatClock } from '../format.ts';
import { t } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { Outline } from '../worker/outline.ts';
import type { PageState } from '../worker/page-state.ts';

interface GaugesProps {
  readonly page: PageState;
  readonly outline: Outline | null;
  readonly act: Act;
}

export function Gauges({ page, outline, act }: GaugesProps) {
  const [pointedUs, setPointed] = useState<number | null>(null);
  const { gauges, nowUs, about } = page;
  const { durationUs } = about;
  const timeAt = ({ currentTarget, clientX }: Pick<PointerEvent, 'currentTarget' | 'clientX'>) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return Math.round(Math.min(1, Math.max(0, (clientX - left) / width)) * durationUs);
  };
  return (
    <ul className="figures">
      {gauges.map((gauge) => {
        const { name, definition } = gauge;
        const whole = outline?.gauges.find((each) => each.name === name) ?? gauge;
        if (lacksSubject(whole, outline?.gauges ?? gauges)) return null;
        const max = Math.max(0, maxOf([...whole.values, ...gauge.values].filter(Number.isFinite)));
        const toPoints = ({ timesUs, values }: Gauge) =>
          values
            .flatMap((value, index) =>
              Number.isFinite(value)
                ? [`${(1000 * timesUs[index]) / durationUs},${50 - (48 * value) / (max || 1)}`]
                : [],
            )
            .join(' ');
        const at = pointedUs ?? nowUs;
        // Future values are known only from the outline.
        const value = at === nowUs ? gauge.value : valueAt(at > nowUs ? whole : gauge, at);
        const text = (number: number) => formatValue(number, definition.unit, 3);
        return (
          <li key={name} title={definition.description}>
            <span>{name}</span>
            <b>{Number.isFinite(value) ? text(value) : '–'}</b>
            <small>
              {pointedUs === null
                ? t('0 to {most}', { most: text(max) })
                : t('at {time}', { time: formatClock(pointedUs) })}
            </small>
            {/* biome-ignore lint/a11y/useKeyWithClickEvents: the timeline goes to a time by keys */}
            <svg
              viewBox="0 0 1000 50"
              preserveAspectRatio="none"
              role="img"
              aria-label={t('{name} over time', { name })}
              onPointerMove={(event) => setPointed(timeAt(event))}
              onPointerLeave={() => setPointed(null)}
              onClick={(event) => act({ kind: 'goTo', timeUs: timeAt(event) })}
            >
              <polyline className="plot ahead" points={toPoints(whole)} />
              <polyline className="plot" points={toPoints(gauge)} />
              <path className="cursor" d={`M${(1000 * nowUs) / durationUs},0v50`} />
              {pointedUs !== null && <path className="pointed" d={`M${(1000 * pointedUs) / durationUs},0v50`} />}
            </svg>
            <small className="scale">
              <span>{formatClock(0, 0)}</span>
              <span>{formatClock(durationUs / 2, 0)}</span>
              <span>{formatClock(durationUs, 0)}</span>
            </small>
          </li>
        );
      })}
    </ul>
  );
}

/** The last sample up to that time; NaN if there is none. */
function valueAt({ timesUs, values }: Gauge, us: number): number {
  return values[timesUs.findLastIndex((time) => time <= us)] ?? Number.NaN;
}
