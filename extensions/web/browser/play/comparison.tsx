/** The metrics of the new run beside those of the previous one. */
import { capitalize, formatNumber, formatShare, formatValue } from '../../../../sim/base/format.ts';
import type { Control } from '../../../../sim/scenario/play.ts';
import { t, tRun } from '../language/t.ts';
import type { FinishedRun, PlayState } from './state.ts';

export function labelAt({ positions }: Control, position: number | null): string {
  return position === null ? t('another value') : t(positions[position].label);
}

export function Comparison({ state }: { readonly state: PlayState }) {
  const { play, before, now, progress, error } = state;
  const row = (name: string, textOf: (run: FinishedRun) => string, className?: string) => (
    <tr key={name} className={className}>
      <th scope="row">{name}</th>
      <td>{before && tRun(textOf(before))}</td>
      <td>{now === null ? '…' : tRun(textOf(now))}</td>
    </tr>
  );
  return (
    <div className={progress === null && error === null ? 'comparison' : 'comparison old'}>
      <table>
        <thead>
          <tr>
            <td />
            {before === null ? <td /> : <th scope="col">{t('Before')}</th>}
            <th scope="col">{t('Now')}</th>
          </tr>
        </thead>
        <tbody>
          {row(t('Correct requests'), ({ right }) => formatMetric(right, 'ratio'), 'share')}
          {row(t('No result'), ({ noResult }) => formatNumber(noResult))}
          {row(t('Live processes at the end'), ({ live }) => formatNumber(live))}
          {row(t('Messages'), ({ messages }) => formatNumber(messages))}
          {play.show.map((name, index) =>
            row(capitalize(tRun(name)), ({ shown }) => formatMetric(shown[index].value, shown[index].unit)),
          )}
        </tbody>
      </table>
      <progress aria-label={t('The next run')} value={progress ?? 0} />
      <p role="status">
        <span className="unseen">{now && `${t('Correct requests')}: ${formatMetric(now.right, 'ratio')}. `}</span>
        {now?.guess != null && <b>{t('You guessed {guess}%.', { guess: now.guess })} </b>}
        {error === null ? (
          describeChanges(state)
        ) : (
          <span className="bad">{t('These values are invalid. See the error below.')}</span>
        )}
      </p>
    </div>
  );
}

/** The row's name says what is counted, so only times, shares and rates have a unit. */
function formatMetric(value: number | null, unit: string): string {
  if (value === null) return '–';
  if (unit === 'ratio') return formatShare(value, 1);
  if (unit === 'us') return formatValue(Number(value.toPrecision(3)), unit);
  return unit.includes('/') ? formatValue(value, unit, 3) : formatNumber(value, 3);
}

/** `Time-out: 1s → 200ms`. */
function describeChanges({ play, before, now }: PlayState): string {
  if (now === null) return '';
  if (now.changes > 0) return t('With your manual changes.');
  if (before === null) return t('Move a control to compare two runs.');
  const moves = play.controls.flatMap((control, index) => {
    const [from, to] = [before, now].map(({ positions }) => labelAt(control, positions[index]));
    return from === to ? [] : `${t(control.name)}: ${from} → ${to}`;
  });
  return moves.length === 0 ? t('Without your manual changes.') : moves.join('; ');
}
