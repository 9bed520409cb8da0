/** The whole run: what lies ahead is grey. A click or a drag goes to that time. */

import { useEffect, useRef } from 'react';
import { HOP_FACTORS, parseSpeed, speedText } from '../../../../player/pacing/speed.ts';
import { maxOf } from '../../../../sim/base/collections.ts';
import { formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { Outline } from '../worker/outline.ts';
import type { MarkerView, PageState } from '../worker/page-state.ts';
import { goToRow } from './events.tsx';
import { Icon } from './icon.tsx';
import { isPresenting } from './presenting.ts';
import { useElementSize } from './stage.tsx';
import { FINGER_TARGET, findFirstWrong, keepApart, MIN_TARGET, placeMarks } from './timeline-layout.ts';

interface TimelineProps {
  readonly page: PageState;
  readonly outline: Outline | null;
  readonly act: Act;
}

interface TimelineOptions extends TimelineProps {
  /** Asks for the outline. */
  readonly lookAhead: () => void;
}

export function Timeline({ page, outline, act, lookAhead }: TimelineOptions) {
  useEffect(lookAhead, [lookAhead]);
  const { about, nowUs, playing, factor } = page;
  const bySteps = isPresenting(page);
  const move = (direction: 1 | -1) =>
    act(bySteps ? { kind: 'playStep', direction } : { kind: 'step', events: direction });
  // A branch can grow, and a lecture goes on with its next part.
  const isOver = page.finished && !page.canProlong && page.lecture?.boundary !== 'end of part';
  return (
    <footer className="timeline">
      <div className="controls">
        <button
          type="button"
          aria-label={bySteps ? t('Previous step') : t('One event back')}
          disabled={nowUs === 0 && page.lecture?.boundary !== 'start of part' && !page.lecture?.bookmarks.length}
          onClick={() => move(-1)}
        >
          <Icon d="M10,4L5,9l5,5" />
        </button>
        <button
          type="button"
          className="main round"
          aria-label={playing ? t('Pause') : t('Play')}
          disabled={isOver && !playing}
          onClick={() => act({ kind: playing ? 'pause' : 'play' })}
        >
          <Icon d={playing ? 'M6,4v10M12,4v10' : 'M6,4L14,9L6,14z'} isFilled={!playing} />
        </button>
        <button
          type="button"
          aria-label={bySteps ? t('Next step') : t('One event forward')}
          disabled={bySteps ? isOver : page.finished}
          onClick={() => move(1)}
        >
          <Icon d="M8,4l5,5l-5,5" />
        </button>
        <div className="now">
          <strong>{formatClock(nowUs)}</strong>
          <span>
            {playing ? t('playing') : t('paused')}
            <select
              aria-label={t('Speed')}
              value={page.hops ? speedText(page.hops) : String(factor)}
              onChange={({ target }) =>
                act({
                  kind: 'setSpeed',
                  speed: parseSpeed(target.value) ?? { kind: 'max' },
                })
              }
            >
              {speeds(page).map(([value, text]) => (
                <option key={text} value={String(value)}>
                  {text}
                </option>
              ))}
            </select>
          </span>
        </div>
      </div>
      <Track page={page} outline={outline} act={act} durationUs={about.durationUs} />
    </footer>
  );
}

const speeds = ({ hops }: PageState) =>
  [
    ...(hops ? HOP_FACTORS : [1]).map((factor) => [
      speedText({ kind: 'hops', factor }),
      t('hop by hop') + (factor === 1 ? '' : ` ×${factor}`),
    ]),
    [0.01, '1/100'],
    [0.1, '1/10'],
    [0.3, '1/3'],
    [1, t('real time')],
    [3, '×3'],
    [10, '×10'],
    [100, '×100'],
    [null, t('full speed')],
  ] as const;

/** How far each key seeks, as a fraction of the run's duration. */
const JUMPS: Readonly<Record<string, number>> = { PageUp: 0.05, PageDown: -0.05, Home: -1, End: 1 };
const EVENTS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 };

/** A click leaves the focus on the track, and a presenter's remote must still move by steps. */
function isKeyOfRemote(key: string, page: PageState): boolean {
  return key.startsWith('Page') ? isPresenting(page) : key in EVENTS && page.lecture !== null;
}

/** The track's width in pixels until the browser has measured it. */
const DEFAULT_WIDTH = 1000;

function Track({ page, outline, act, durationUs }: TimelineProps & { readonly durationUs: number }) {
  const bar = useRef<HTMLDivElement>(null);
  const trackWidth = useElementSize(bar).width || DEFAULT_WIDTH;
  const share = (us: number) => `${(100 * us) / durationUs}%`;
  const timeAt = (clientX: number) => {
    const { left, width } = bar.current?.getBoundingClientRect() ?? { left: 0, width: 1 };
    return Math.round(Math.min(1, Math.max(0, (clientX - left) / width)) * durationUs);
  };
  const goTo = (timeUs: number) => act({ kind: 'goTo', timeUs });
  const bookmarks = page.markers.filter(({ kind }) => kind === 'bookmark');
  const past = page.markers.filter(({ kind }) => kind !== 'bookmark');
  // The outline is that of the run without the user's faults.
  const isBranch = page.injections.length + page.about.edits.length > 0;
  const own = outline === null || isBranch ? past : [];
  const ahead = outline?.markers.filter(({ us }) => us > (own.at(-1)?.us ?? -1)) ?? [];
  const markers = [...own, ...ahead, ...page.laterFaults, ...bookmarks].filter(
    ({ kind }) => kind === 'fault' || kind === 'bookmark',
  );
  const visit = (marker: MarkerView) => {
    const index = bookmarks.indexOf(marker);
    act(index < 0 ? goToRow(marker) : { kind: 'goToBookmark', index });
  };
  const wrong = isBranch ? page.wrong : (outline?.wrong ?? []);
  const repairs = isBranch || outline === null ? page.repairs : outline.repairs;
  const firstWrong = findFirstWrong(wrong);
  const apart = (share: number) => keepApart(wrong, share * durationUs);
  // Each label needs an eighth of the track.
  const isFew = apart(0.13).length === wrong.length;
  const toUs = (pixels: number) => Math.max(0.004, pixels / trackWidth) * durationUs;
  const buttons = isFew ? wrong : keepApart(wrong, toUs(MIN_TARGET), toUs((MIN_TARGET + FINGER_TARGET) / 2));
  return (
    <div className="track">
      <div className="marks">
        {markers.length === 0 && <Metric outline={outline} durationUs={durationUs} />}
        {placeMarks(markers, durationUs, trackWidth).map(({ markers: group, x, label, isRaised }) => (
          <button
            key={markers.indexOf(group[0])}
            type="button"
            title={formatTooltip(group)}
            className={`mark${group[0].us > page.nowUs ? ' ahead' : ''}${isRaised ? ' raised' : ''}`}
            style={{ left: `${(100 * x) / trackWidth}%` }}
            onClick={() => visit(group[0])}
          >
            {label && (
              <small aria-hidden="true" style={{ marginLeft: label.shift }}>
                {label.text}
              </small>
            )}
            <MarkerIcon marker={group[0]} />
          </button>
        ))}
      </div>
      <div
        ref={bar}
        className="bar"
        data-complete={outline !== null}
        role="slider"
        tabIndex={0}
        aria-label={t('Time')}
        aria-valuemin={0}
        aria-valuemax={durationUs / 1e6}
        aria-valuenow={page.nowUs / 1e6}
        aria-valuetext={formatClock(page.nowUs)}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          goTo(timeAt(event.clientX));
        }}
        onPointerMove={(event) => {
          if (event.buttons === 1) goTo(timeAt(event.clientX));
        }}
        onKeyDown={(event) => {
          if (isKeyOfRemote(event.key, page)) return;
          const [by, events] = [JUMPS[event.key], EVENTS[event.key]];
          if (by !== undefined) goTo(Math.min(durationUs, Math.max(0, Math.round(page.nowUs + by * durationUs))));
          else if (events !== undefined && !event.altKey && !event.metaKey) act({ kind: 'step', events });
          else return;
          event.preventDefault();
        }}
      >
        {repairs.map(({ fromUs, untilUs, text }) => (
          <span
            key={`${fromUs} ${text}`}
            className={fromUs > page.nowUs ? 'recovery ahead' : 'recovery'}
            title={tRun(text)}
            style={{ left: share(fromUs), width: share(untilUs - fromUs) }}
          />
        ))}
        <span className="thumb" style={{ left: share(page.nowUs) }} />
      </div>
      <div className="marks below">
        {!isFew && apart(0.004).map(({ us }) => <i key={us} className="wrong-tick" style={{ left: share(us) }} />)}
        {buttons.map((each) => (
          <button
            key={each.us + each.text}
            type="button"
            title={formatTooltip([each])}
            className={each === firstWrong ? 'mark bad first' : 'mark bad'}
            style={{ left: share(each.us) }}
            onClick={() => act(goToRow(each))}
          >
            {isFew && tRun(each.label)}
          </button>
        ))}
      </div>
      <div className="scale">
        {ticks(durationUs).map((us) => (
          <span key={us} style={{ left: share(us) }}>
            {formatClock(us, 0)}
          </span>
        ))}
      </div>
    </div>
  );
}

/** Runs without faults show their main metric instead. */
function Metric({ outline, durationUs }: { readonly outline: Outline | null; readonly durationUs: number }) {
  const metric = outline?.gauges[0];
  if (metric === undefined) return null;
  const max = Math.max(1e-9, maxOf(metric.values.filter((value) => Number.isFinite(value))));
  const points = metric.values.flatMap((value, index) =>
    Number.isFinite(value) ? [`${(1000 * metric.timesUs[index]) / durationUs},${20 - (18 * value) / max}`] : [],
  );
  return (
    <div className="metric">
      <small>{metric.name}</small>
      <svg viewBox="0 0 1000 20" preserveAspectRatio="none" aria-hidden="true">
        <polygon points={`0,20 ${points.join(' ')} ${points.at(-1)?.split(',')[0] ?? 0},20`} />
      </svg>
    </div>
  );
}

const MAX_TOOLTIP_LINES = 12;

function formatTooltip(markers: readonly Pick<MarkerView, 'us' | 'text'>[]): string {
  const lines = markers.slice(0, MAX_TOOLTIP_LINES).map(({ us, text }) => `${formatClock(us)} ${tRun(text)}`);
  if (markers.length > lines.length) lines.push('…');
  return lines.join('\n');
}

function MarkerIcon({ marker: { kind, isRecovery } }: { readonly marker: MarkerView }) {
  const name = kind === 'bookmark' ? 'bookmark' : isRecovery ? 'good' : 'fault';
  return (
    <svg className={`sign ${name}`} viewBox="0 0 12 12" width="12" height="12" aria-hidden="true">
      {kind === 'bookmark' ? (
        <path d="M3,1h6v10l-3,-3l-3,3z" />
      ) : isRecovery ? (
        <circle cx="6" cy="6" r="4" />
      ) : (
        <path d="M1,2h10l-5,8z" />
      )}
    </svg>
  );
}

function ticks(durationUs: number): readonly number[] {
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200].map((seconds) => seconds * 1e6);
  const step = steps.find((each) => durationUs / each <= 8) ?? durationUs / 5;
  return Array.from({ length: Math.floor(durationUs / step) + 1 }, (_, index) => index * step);
}
