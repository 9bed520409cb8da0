/**
 * The figure of a lesson, in place of the picture. Two runs stand side by side if there is room.
 * Otherwise their headings are buttons that switch between them.
 */
import { useRef, useState } from 'react';
import type { Check } from '../../../../player/lesson/verdict.ts';
import { formatCheckStatus } from '../components/check-status.ts';
import { Messages } from '../components/messages.tsx';
import { ArrowMarkers, ScreenReaderTable, useElementSize } from '../components/stage.tsx';
import { formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import { translateScene } from '../language/translate-state.ts';
import { Picture } from '../picture/picture.tsx';
import { layOutView } from '../picture/viewport.ts';
import type { Act, RemoteState } from '../remote.ts';
import type { FigureView, PaneView } from '../worker/figure-view.ts';
import type { PageState } from '../worker/page-state.ts';
import { Sequence } from './sequence.tsx';

interface FigureProps<Kind = FigureView['kind']> {
  readonly figure: FigureView & { readonly kind: Kind };
  readonly state: RemoteState;
  readonly page: PageState;
  readonly act: Act;
}

/** In pixels. */
const WIDTH_FOR_TWO_RUNS = 620;

export function Figure({ figure, ...props }: FigureProps) {
  if (figure.kind === 'comparison') return <Comparison key={props.page.lesson?.stop} figure={figure} {...props} />;
  return (
    <div className="figure" data-kind={figure.kind}>
      {figure.kind === 'error' && (
        <p className="hint">{t('This figure cannot be shown: {reason}', { reason: figure.message })}</p>
      )}
      {figure.kind === 'exercise' && <ExerciseCaption figure={figure} />}
      {figure.kind !== 'error' && <PaneBody pane={figure.panes[0]} {...props} />}
    </div>
  );
}

function ExerciseCaption({ figure: { attempt, seed, panes } }: Pick<FigureProps<'exercise'>, 'figure'>) {
  return (
    <p className="moment-of-run">
      <time>{formatClock(panes[0].shown.nowUs)}</time>{' '}
      {attempt === 0
        ? t('The run before your change, seed {seed}', { seed })
        : t('Attempt {attempt}, seed {seed}', { attempt, seed })}
    </p>
  );
}

function Comparison({ figure: { panes, labels }, ...props }: FigureProps<'comparison'>) {
  const box = useRef<HTMLDivElement>(null);
  const isNarrow = useElementSize(box).width < WIDTH_FOR_TWO_RUNS;
  // The other run is what the step adds, so it comes first.
  const [chosen, setChosen] = useState(1);
  return (
    <div className="figure" data-kind="comparison" data-narrow={isNarrow} ref={box}>
      {[0, 1].map((side) => {
        const heading = <PaneHeading key={side} pane={panes[side]} label={labels[side]} />;
        const shared = { className: 'pane-heading', 'data-status': panes[side].verdict?.status };
        return isNarrow ? (
          <button key={side} type="button" {...shared} aria-pressed={side === chosen} onClick={() => setChosen(side)}>
            {heading}
          </button>
        ) : (
          <div key={side} {...shared}>
            {heading}
          </div>
        );
      })}
      {(isNarrow ? [chosen] : [0, 1]).map((side) => (
        <PaneBody key={side} pane={panes[side]} label={labels[side]} {...props} />
      ))}
    </div>
  );
}

function PaneHeading({ pane, label }: { readonly pane: PaneView; readonly label: string }) {
  return (
    <>
      <span className="pane-label">
        <b>{t(label)}</b> <time>{formatClock(pane.shown.nowUs)}</time>
      </span>
      <span className="pane-verdict">{verdictText(pane.verdict)}</span>
      <small>{countsText(pane)}</small>
    </>
  );
}

function verdictText(check: Check | null): string {
  if (check === null) return t('No expectations in this scenario');
  return formatCheckStatus(check.status, `"${tRun(check.name)}"`);
}

function countsText({ counts, messages }: PaneView): string {
  const results = counts.map(({ name, count }) => `${count} ${tRun(name)}`).join(', ');
  const sent = t('{n} message|{n} messages', { n: messages });
  return counts.length === 0 ? sent : `${t('Operations: {results}', { results })} · ${sent}`;
}

type PaneProps = Omit<FigureProps, 'figure'> & { readonly pane: PaneView; readonly label?: string };

function PaneBody(props: PaneProps) {
  const { sequence } = props.pane;
  return sequence === null ? <PanePicture {...props} /> : <Sequence diagram={sequence} label={props.label} />;
}

function PanePicture({ pane: { shown }, label, state, page: own, act }: PaneProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useElementSize(box);
  const page = {
    ...own,
    ...shown,
    scene: translateScene(shown.scene),
    sentence: label === undefined ? own.about.title : t(label),
    held: null,
    playing: false,
  };
  const view = layOutView(page, { width, height, scale: 1, left: 0, top: 0 });
  // The lesson ignores a process that is no choice of its question.
  const choose = (address: number) => act({ kind: 'lesson', step: { kind: 'choose', text: page.peers[address].name } });
  return (
    <div className="stage" ref={box}>
      {width > 0 && (
        <>
          <svg
            viewBox={`0 0 ${width} ${height}`}
            width={width}
            height={height}
            role="application"
            aria-label={t('Picture of the run: {title}', { title: page.sentence })}
          >
            <ArrowMarkers />
            <Picture page={page} view={view} onSelect={choose} />
          </svg>
          {!own.playing && <ScreenReaderTable page={page} />}
          <Messages state={state} page={page} view={view} />
        </>
      )}
    </div>
  );
}
