/** Shows the contents of a submission. */
import type { AnswerGrade } from '../../../../grading/grade-answers.ts';
import { Dialog } from '../../components/dialog.tsx';
import { formatClock } from '../../format.ts';
import { t, tChoice, tRun } from '../../language/t.ts';
import type { RemoteSession } from '../../remote.ts';
import type { SubmissionView } from '../../worker/submission.ts';
import { scoreText } from '../question.tsx';

interface SubmissionViewerProps {
  readonly submission: SubmissionView;
  readonly session: RemoteSession;
  readonly onAgain: () => void;
  readonly onClose: () => void;
}

export function SubmissionViewer({ submission, session, onAgain, onClose }: SubmissionViewerProps) {
  const { name, notes, challenge, answers, score, tries, changes, branch } = submission;
  const openBranch = () =>
    session.open({ ...session.getSnapshot().run, recording: branch, event: null, fingerprint: null });
  return (
    <Dialog
      title={t('Submission of {name}', { name })}
      onClose={onClose}
      choices={
        <>
          <button type="button" className="main" onClick={onClose}>
            {t('View the submission')}
          </button>
          {branch !== null && (
            <button type="button" onClick={openBranch}>
              {t('Open the changed run')}
            </button>
          )}
          <button type="button" onClick={onAgain}>
            {t('Submit again')}
          </button>
        </>
      }
    >
      <div className="sheet">
        {notes !== '' && <blockquote>{notes}</blockquote>}
        {answers.length > 0 && (
          <ol>
            {answers.map(({ ask, grade, chosen, values }, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
              <li key={index}>
                <span>
                  {t(ask, values)}
                  <small>{values ? chosen.join('; ') : chosen.map((text) => tChoice(ask, text)).join(' → ')}</small>
                </span>
                <span data-mark={grade}>{gradeText(grade)}</span>
              </li>
            ))}
          </ol>
        )}
        {answers.length > 0 && <p>{scoreText(score)}</p>}
        {tries > 0 && <p>{t('Attempts at the exercise: {n}', { n: tries })}</p>}
        {challenge !== null && <p>{t('Challenge: {title}', { title: t(challenge) })}</p>}
        {changes.length > 0 && (
          <p>
            {t('Changes: {list}', {
              list: changes.map(({ label, us }) => `${tRun(label)} (${formatClock(us)})`).join(', '),
            })}
          </p>
        )}
        <p className="hint">{t('Your own answers stay as they are.')}</p>
      </div>
    </Dialog>
  );
}

function gradeText(grade: AnswerGrade): string {
  switch (grade) {
    case 'first try':
      return t('first try');
    case 'second try':
      return t('second try');
    case 'wrong':
      return t('wrong answer');
    case 'none':
      return t('not answered');
  }
}
