/** The comparison of two branches: its progress, then its summary, and the details after a click. */
import type { Balance } from '../../../../player/branch-comparison/balance.ts';
import type { Comparison as ComparisonData, Difference } from '../../../../player/branch-comparison/compare.ts';
import type { ComparedRow } from '../../../../player/branch-comparison/outcomes.ts';
import { formatClock } from '../format.ts';
import { language, t, tRun } from '../language/t.ts';
import { Dialog } from './dialog.tsx';

interface ComparisonProps {
  readonly comparison: ComparisonData;
  readonly onClose: () => void;
}

export function Comparison({ comparison, onClose }: ComparisonProps) {
  const { lines, injected, shared, percent, difference } = comparison;
  const describeTime = (us?: number) => (us === undefined ? '' : ` (${formatClock(us)})`);
  return (
    <Dialog title={t('{one} and {other}', { one: tRun(lines[0]), other: tRun(lines[1]) })} onClose={onClose}>
      <p>
        <b>
          {lines.map((branch, index) => {
            const texts = injected[index].map(({ label, atUs }) => tRun(label) + describeTime(atUs));
            return texts.length === 0 ? '' : `${tRun(branch)}: ${texts.join(', ')}. `;
          })}
          {shared.length > 0 && t('Both: {changes}.', { changes: shared.map(tRun).join(', ') })}
        </b>
      </p>
      <div className="conclusion" aria-live="polite">
        {difference === null && <progress aria-label={t('Simulating both runs')} max={100} value={percent} />}
        {difference?.balance && <GainAndCost {...difference.balance} />}
        {difference?.summary.map(({ text, tone }) => (
          <p key={text} data-tone={tone}>
            {tRun(text)}
          </p>
        ))}
      </div>
      {difference !== null && <Details lines={lines} difference={difference} />}
    </Dialog>
  );
}

function GainAndCost({ gains, costs }: Balance) {
  const list = (entries: readonly string[]) => entries.map(tRun).join('; ') || t('none');
  return (
    <>
      <p data-tone={gains.length > 0 ? 'good' : 'warn'}>{t('Gain: {list}', { list: list(gains) })}</p>
      <p data-tone={costs.length > 0 ? 'bad' : 'warn'}>{t('Cost: {list}', { list: list(costs) })}</p>
    </>
  );
}

function Details({ lines, difference }: { readonly lines: readonly string[]; readonly difference: Difference }) {
  const { lastCommonEvent, lastCommonUs, same, first, main, numbers, numbersAtUs, isPartial } = difference;
  const times = { until: formatClock(numbersAtUs) };
  return (
    <details>
      <summary>{t('All metrics that differ, and the first different event')}</summary>
      <p>
        {isPartial
          ? t('Compared from the start to {until}, before the end.', times)
          : t('Compared from the start to the end, at {until}.', times)}
        {difference.omitsRecoveries &&
          ` ${t('Times of convergence and failover are left out, because the runs have different faults.')}`}
      </p>
      <Table lines={lines} rows={[...main, ...numbers]} />
      <p>
        {t('The last common event is #{event} at {time}.', {
          event: lastCommonEvent.toLocaleString(language()),
          time: formatClock(lastCommonUs, 3),
        })}
      </p>
      <p>{same}</p>
      {first !== null && (
        <table>
          <tbody>
            {lines.map((branch, index) => (
              <tr key={branch}>
                <th>{tRun(branch)}</th>
                <th>{first[index] === null ? '' : formatClock(first[index].timeUs, 3)}</th>
                <td>{first[index]?.text ?? t('no more events')}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </details>
  );
}

function Table({ lines, rows }: { readonly lines: readonly string[]; readonly rows: readonly ComparedRow[] }) {
  if (rows.length === 0) return null;
  return (
    <table className="numbers">
      <thead>
        <tr>
          <th />
          {lines.map((branch) => (
            <th key={branch}>{tRun(branch)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, values, marks }) => (
          <tr key={name}>
            <th>{name}</th>
            {lines.map((branch, index) => (
              <td key={branch} data-mark={marks?.[index]}>
                {`${marks?.[index] ?? ''} ${values[index]}`.trim()}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
