/** The page of a textbook exercise. Its URL has the exercise and all fields. */
import { useEffect, useState } from 'react';
import { CopyLinkButton } from '../components/copy-link.tsx';
import { SiteHeader } from '../components/site-header.tsx';
import { download, saveSvg } from '../download.ts';
import { siteUrl } from '../hosting.ts';
import { t, tRun } from '../language/t.ts';
import { encodeRun } from '../link.ts';
import { type Answer, type Exercise, type Fields, readFields } from './exercise.ts';
import { listExercises } from './exercises.ts';
import { ExerciseForm } from './form.tsx';
import { type Solved, useSolver } from './solver.ts';
import { SolutionSteps } from './steps.tsx';

export function TextbookPage() {
  const query = new URLSearchParams(location.search);
  const all = listExercises();
  const exercise = all.find(({ name }) => name === query.get('exercise')) ?? all[0];
  const [fields, setFields] = useState(() => readFields(exercise, query));
  const { solved, error, isCurrent } = useSolver(exercise, fields);
  const change = (next: Fields) => {
    setFields(next);
    for (const [name, text] of Object.entries({ exercise: exercise.name, ...next })) query.set(name, text);
    history.replaceState(null, '', `?${query}`);
  };
  useEffect(() => {
    document.title = `${exercise.title} · Peerscope`;
  }, [exercise.title]);
  return (
    <div className="textbook">
      <SiteHeader />
      <nav className="exercises" aria-label={t('Textbook exercises')}>
        {all.map(({ name, title }) => (
          <a key={name} href={`?exercise=${name}`} aria-current={name === exercise.name ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <main aria-busy={!isCurrent && error === null} data-stale={!isCurrent}>
        <div className="task">
          <h1>{exercise.title}</h1>
          <p className="hint">{exercise.question}</p>
          <ExerciseForm exercise={exercise} fields={fields} error={error} onChange={change} />
          <div role="status">
            {isCurrent && solved !== null && <AnswerText {...exercise.readAnswer(solved.solution, solved.fields)} />}
          </div>
        </div>
        <div className="solution">
          {solved !== null && <SolutionSteps exercise={exercise} solved={solved} />}
          {solved === null && error === null && <p className="waiting">{t('Running …')}</p>}
        </div>
        {solved !== null && <Exports exercise={exercise} solved={solved} disabled={!isCurrent} />}
      </main>
    </div>
  );
}

function AnswerText({ text, detail, table }: Answer) {
  return (
    <section className="book-answer">
      <h2>{text}</h2>
      {detail !== undefined && <p>{detail}</p>}
      {table !== undefined && (
        <table>
          <thead>
            <tr>
              {table.columns.map((name) => (
                <th key={name}>{tRun(name)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.rows.map((row) => (
              <tr key={row.join()}>
                {table.columns.map((name, column) => (
                  <td key={name}>{row[column]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

interface ExportsProps {
  readonly exercise: Exercise;
  readonly solved: Solved;
  readonly disabled: boolean;
}

function Exports({ exercise: { name }, solved: { run, fields }, disabled }: ExportsProps) {
  const { file, text } = run.scenario;
  const url = `${siteUrl('textbook.html')}?${new URLSearchParams({ exercise: name, ...fields })}`;
  const edit = async () => location.assign(`${siteUrl('edit.html')}#${await encodeRun(run)}`);
  return (
    <div className="exports">
      <CopyLinkButton shared={async () => ({ url, readRun: () => run, name })} disabled={disabled}>
        {t('Copy link')}
      </CopyLinkButton>
      <button type="button" disabled={disabled} onClick={() => saveSvg('#picture', `${name}.svg`)}>
        {t('Save as SVG')}
      </button>
      <button type="button" disabled={disabled} onClick={() => download(file, new Blob([text], { type: 'text/yaml' }))}>
        {t('Save the scenario')}
      </button>
      <button type="button" disabled={disabled} onClick={edit}>
        {t('Open in the editor')}
      </button>
    </div>
  );
}
