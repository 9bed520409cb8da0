/** Below the picture of the exercise: the goal of the exercise, and the results of the student's attempts. */
import { type AttemptView, toOverrides } from '../../../../player/lesson/exercise.ts';
import { site, siteUrl, version } from '../hosting.ts';
import { t, tRun } from '../language/t.ts';
import { encodeRun } from '../link.ts';
import type { ExerciseView } from '../worker/lesson-view.ts';
import { Markup } from './markup.tsx';

export function Results({ exercise }: { readonly exercise: ExerciseView }) {
  const { goal, seeds, tries, trying, hint, solved, scenario, set } = exercise;
  const last = tries.at(-1);
  const runs = trying === null ? last?.runs : undefined;
  const missed = runs?.find(({ passed }) => !passed);
  return (
    <section className="results" aria-busy={trying !== null} aria-label={t('Results')}>
      <p className="goal">
        <small>{seeds.length > 1 ? t('The goal, in each of these runs') : t('The goal')}</small>
        {goal.map(tRun).join(' ')}
      </p>
      <ol className="seeds">
        {seeds.map((seed, index) => (
          <li key={seed} data-passed={runs?.[index]?.passed}>
            <b>{runs === undefined ? (index < (trying ?? 0) ? '…' : '') : runs[index]?.passed ? '✓' : '✕'}</b>
            {t('seed {n}', { n: seed })}
          </li>
        ))}
      </ol>
      <div role="status" className="outcome">
        {trying !== null && <p>{t('Running …')}</p>}
        {trying === null && last === undefined && seeds.length > 1 && (
          <p>{t('Each seed gives a different random run, so luck does not help.')}</p>
        )}
        {missed !== undefined && (
          <p className="feedback" data-kind="again">
            <b>{t('Not yet.')}</b> {t('With seed {n}, {finding}', { n: missed.seed, finding: tRun(missed.finding) })}
          </p>
        )}
        {trying === null && solved !== null && (
          <p className="feedback" data-kind="right">
            <b>{t('Solved.')}</b> <Markup text={solved} />
          </p>
        )}
        {hint !== null && (
          <p className="clue">
            <b>{t('Hint:')}</b> <Markup text={hint} />
          </p>
        )}
      </div>
      {last !== undefined && <Attempts tries={tries} scenario={scenario} set={set} />}
      <details>
        <summary>{t('The scenario')}</summary>
        <pre>{scenario}</pre>
      </details>
    </section>
  );
}

function Attempts({ tries, scenario, set }: Pick<ExerciseView, 'tries' | 'scenario' | 'set'>) {
  return (
    <table className="tries">
      <thead>
        <tr>
          <th>{t('Attempt')}</th>
          <th>{t('Change')}</th>
          <th>{t('Goal reached')}</th>
          <th>{t('Messages, seed {n}', { n: tries[0].runs[0].seed })}</th>
          <td />
        </tr>
      </thead>
      <tbody>
        {tries
          .map((each, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a try has no other identity
            <tr key={index}>
              <td>{index + 1}</td>
              <td>{each.changes.map((change) => change.replace(/^(config|traits)\./, '')).join(', ') || t('none')}</td>
              <td>{t('{n} of {all}', { n: each.passed, all: each.runs.length })}</td>
              <td>{each.runs[0].messages.toLocaleString(document.documentElement.lang)}</td>
              <td>{site !== undefined && <WatchButton attempt={each} scenario={scenario} set={set} />}</td>
            </tr>
          ))
          .reverse()}
      </tbody>
    </table>
  );
}

/** Opens a run of this attempt: the first one that missed the goal, if there is one. */
function WatchButton({
  attempt: { values, runs },
  scenario,
  set,
}: {
  readonly attempt: AttemptView;
  readonly scenario: string;
  readonly set: readonly string[];
}) {
  const watch = async () => {
    const { seed } = runs.find(({ passed }) => !passed) ?? runs[0];
    const fragment = await encodeRun({
      engine: version ?? '',
      scenario: { file: 'exercise.yaml', text: scenario },
      seed: String(seed),
      overrides: [...set, ...toOverrides(values)],
      recording: null,
      event: null,
      fingerprint: null,
    });
    open(`${siteUrl('run.html')}#${fragment}`, '_blank', 'noopener');
  };
  return (
    <button type="button" className="link" onClick={watch}>
      {t('Watch')}
    </button>
  );
}
