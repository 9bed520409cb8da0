/** The comparison of two branches: first what the scenario expects and measures, and then the details. */
import type { Difference } from '../../session/view/compare.ts';
import type { ComparedRow } from '../../session/view/outcomes.ts';
import { formatClock } from '../format.ts';
import { language, t, tRun } from '../language/t.ts';
import { Dialog } from './dialog.tsx';

export function Comparison({ difference, onClose }: { readonly difference: Difference; readonly onClose: () => void }) {
  const { lines, injected, lastCommonEvent, lastCommonUs, same, first, main, numbers, chance } = difference;
  const describeTime = (us?: number) => (us === undefined ? '' : ` (${formatClock(us)})`);
  return (
    <Dialog title={t('{one} and {other}', { one: tRun(lines[0]), other: tRun(lines[1]) })} onClose={onClose}>
      <p>
        {lines.flatMap((branch, index) =>
          injected[index].map(({ label, atUs }) => `${tRun(branch)}: ${tRun(label)}${describeTime(atUs)}. `),
        )}
      </p>
      <Conclusion difference={difference} />
      <Table lines={lines} rows={main} />
      {chance.length > 0 && (
        <p>
          {t(
            'The runs also differ by chance: each has its own random draws for {parts}. Not every difference is an effect of the change.',
            { parts: chance.join(', ') },
          )}
        </p>
      )}
      <details open={main.length === 0}>
        <summary>{t('Other metrics, and the first different event')}</summary>
        <Table lines={lines} rows={numbers} />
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
    </Dialog>
  );
}

function Conclusion({ difference }: { readonly difference: Difference }) {
  const { lines, expected, failing, numbersAtUs, isPartial, main, numbers } = difference;
  const counts = lines
    .map((branch, index) => t('{n} of {all} in {branch}', { n: failing[index], all: expected, branch: tRun(branch) }))
    .join(', ');
  const times = { until: formatClock(numbersAtUs) };
  const verdicts = isPartial
    ? t('Failed expectations so far: {counts}.', { counts })
    : t('Failed expectations: {counts}.', { counts });
  return (
    <p>
      {expected > 0 && <b>{verdicts} </b>}
      {isPartial
        ? t('Compared from the start to {until}, before the end.', times)
        : t('Compared from the start to the end, at {until}.', times)}
      {main.length + numbers.length === 0 && ` ${t('No metric differs.')}`}
    </p>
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
