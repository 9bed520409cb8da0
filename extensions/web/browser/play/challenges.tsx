/** Chooses a challenge, and says whether the last run solves it. */
import { t, tRun } from '../language/t.ts';
import { type FinishedRun, isSolved, type PlayState } from './state.ts';
import type { PlayStore } from './store.ts';

export function Challenges({ store, state }: { readonly store: PlayStore; readonly state: PlayState }) {
  const { play, challenge, solved, now, progress, error } = state;
  const { challenges } = play;
  const isJudged = now !== null && now.challenge === challenge && progress === null && error === null;
  return (
    <div className="challenges">
      <div className="choose">
        {challenges.length > 0 && (
          <select
            aria-label={t('Challenge')}
            value={challenge === null ? -1 : challenges.indexOf(challenge)}
            onChange={({ target }) => store.choose(challenges[Number(target.value)] ?? null)}
          >
            <option value={-1}>{challenge === null ? t('Take a challenge …') : t('No challenge')}</option>
            {challenges.map((each, index) => (
              <option key={each.title} value={index}>
                {solved.includes(each) ? `✓ ${t(each.title)}` : t(each.title)}
              </option>
            ))}
          </select>
        )}
        <button type="button" onClick={() => store.restart(challenge?.start ?? [])}>
          {t('Reset')}
        </button>
      </div>
      {challenge !== null && (
        <>
          <p>{t(challenge.task)}</p>
          <div className="verdict" role="status">
            {isJudged && (
              <Verdict run={now} onSolution={() => store.restart([...challenge.start, ...challenge.solution])} />
            )}
          </div>
        </>
      )}
    </div>
  );
}

function Verdict({ run, onSolution }: { readonly run: FinishedRun; readonly onSolution: () => void }) {
  return (
    <>
      {isSolved(run) ? (
        <p className="good">
          <b>{t('Solved.')}</b>
        </p>
      ) : (
        <p>
          <b>{run.changes > 0 ? t('Manual changes do not count.') : t('Not solved yet.')}</b>{' '}
          <button type="button" className="link" onClick={onSolution}>
            {t('Show a solution')}
          </button>
        </p>
      )}
      <ul>
        {run.expectations.map(({ text, result, finding }) => (
          <li key={text} className={result === 'passed' ? 'good' : 'wrong'}>
            <b>{result === 'passed' ? '✓' : '✕'}</b>
            <span>
              {tRun(text)} <i>{t('Result: {value}', { value: tRun(finding) })}</i>
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}
