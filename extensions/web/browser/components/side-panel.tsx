/** The panels beside the picture: the tabs, the list of operations, and the expectations. */

import { useState } from 'react';
import type { ExpectationStatus } from '../../../../player/view-model/expectations.ts';
import { ENGLISH, language, t, tRun, tVerdict } from '../language/t.ts';
import type { PageProps } from '../remote.ts';
import type { Outline } from '../worker/outline.ts';
import type { OperationView } from '../worker/page-state.ts';
import { Branches } from './branches.tsx';
import { areEventsInSight, Events } from './events.tsx';
import { Gauges } from './gauges.tsx';
import { Filter, Log } from './log.tsx';
import { SpaceTime } from './space-time.tsx';

interface TabsProps extends PageProps {
  readonly outline: Outline | null;
  readonly onFilter: (text: string) => void;
}

const TABS = ['Requests', 'Log', 'Diagram', 'Metrics', 'Branches'] as const;

const tabLabels = () => ({
  Requests: t('Requests'),
  Log: t('Log'),
  Diagram: t('Diagram'),
  Metrics: t('Metrics'),
  Branches: t('Branches'),
});

export function SidePanel({ page, act, outline, onFilter }: TabsProps) {
  const [tab, setTab] = useState<(typeof TABS)[number] | null>(page.isDemonstration ? null : 'Requests');
  const [filter, setFilter] = useState('');
  const changeFilter = (text: string) => {
    setFilter(text);
    onFilter(text);
  };
  return (
    <div className="side">
      <div role="tablist">
        {TABS.map((name) => (
          <button key={name} type="button" role="tab" aria-selected={tab === name} onClick={() => setTab(name)}>
            {tabLabels()[name]}
          </button>
        ))}
      </div>
      {(tab === 'Log' || tab === 'Diagram') && <Filter page={page} filter={filter} onFilter={changeFilter} />}
      {tab === 'Requests' && areEventsInSight(page) && <Events page={page} act={act} isOpen />}
      {tab === 'Requests' && <OperationList page={page} act={act} />}
      {tab === 'Requests' && page.isDemonstration && page.warnings.length === 0 && (
        <Expectations page={page} act={act} />
      )}
      {tab === 'Log' && filter === '' && <Events page={page} act={act} />}
      {tab === 'Log' && <Log page={page} act={act} />}
      {tab === 'Diagram' && <SpaceTime page={page} act={act} />}
      {tab === 'Metrics' && <Gauges page={page} outline={outline} act={act} />}
      {tab === 'Branches' && <Branches page={page} act={act} />}
    </div>
  );
}

function OperationList({ page, act }: PageProps) {
  const { answers, counts, scene } = page;
  const columns = scene.table?.columns;
  return (
    <section className="answers">
      <p className="hint">{tRun(counts)}</p>
      {answers.length === 0 && (
        <p className="hint">
          {page.playing ? t('No responses yet.') : t('No responses yet. Press Play, or go to a later time.')}
        </p>
      )}
      {answers.length > 0 && columns !== undefined && (
        <div className="columns" aria-hidden="true">
          {columns.map((column) => (
            <span key={column}>{column}</span>
          ))}
        </div>
      )}
      <ol>
        {page.unserved.map(({ what, cause, count }) => (
          <li key={what + cause} className="wrong">
            <button type="button" onClick={() => act({ kind: 'why', unserved: true })}>
              <b>{SYMBOLS.wrong}</b>
              <span>
                {t('{n} unserved', { n: count })}
                <em lang={ENGLISH}>{`${what}: ${cause}`}</em>
              </span>
            </button>
            <button type="button" className="link" onClick={() => act({ kind: 'why', unserved: true })}>
              {t('Why?')}
            </button>
          </li>
        ))}
        {answers.map((answer) => (
          <OperationRow key={answer.id} page={page} answer={answer} act={act} />
        ))}
      </ol>
    </section>
  );
}

function OperationRow({ page, answer, act }: PageProps & { readonly answer: OperationView }) {
  const { id, at, good, why, result, meaning } = answer;
  const [question, text] = [tRun(answer.question), tRun(answer.answer)];
  const verdictLabel = `${tRun(result)}: ${tVerdict(meaning)}`;
  const { columns, rows } = page.scene.table ?? {};
  const symbol = operationSymbol(answer, page.hasJudge);
  const values = good ? rows?.[id] : null;
  return (
    <li className={symbol}>
      <button
        type="button"
        title={`${at}: ${question}: ${text}\n${verdictLabel}`.trim()}
        aria-pressed={page.held !== null && page.followedId === id}
        onClick={() => act({ kind: 'hold', answer: id })}
      >
        <b>{SYMBOLS[symbol]}</b>
        {values == null ? (
          <span>
            {at}: {question} <i>{good ? text : tRun(result)}</i>
            {/* The judge gives its reason in English. */}
            {!good && language() !== ENGLISH && <em>{tVerdict(meaning)}</em>}
            {why !== null && <em lang={ENGLISH}>{why}</em>}
          </span>
        ) : (
          values.map((value, index) => (
            <span key={columns?.[index]} className="cell">
              {value}
            </span>
          ))
        )}
      </button>
      {!good && (
        <button type="button" className="link" onClick={() => act({ kind: 'why', answer: id })}>
          {t('Why?')}
        </button>
      )}
    </li>
  );
}

const SYMBOLS = { good: '✓', wrong: '✕', shown: '✕', open: '◷', unjudged: '·' } as const;

function operationSymbol({ good }: OperationView, hasJudge: boolean): keyof typeof SYMBOLS {
  if (!good) return 'wrong';
  return hasJudge ? 'good' : 'unjudged';
}

function expectationSymbol(rating: ExpectationStatus['rating']): keyof typeof SYMBOLS {
  return rating === 'right' ? 'good' : (rating ?? 'open');
}

/** A pending expectation has not failed, so it is counted apart from those that are decided. */
function countExpectations(expectations: readonly ExpectationStatus[]): string {
  const pending = expectations.filter(({ rating }) => rating === null).length;
  const held = expectations.filter(({ rating }) => rating === 'right' || rating === 'shown').length;
  const all = expectations.length - pending;
  const counts = [
    all > 0 && t('{n} of {all} hold so far', { n: held, all }),
    pending > 0 && t('{n} pending', { n: pending }),
  ];
  return counts.filter(Boolean).join(', ');
}

export function Expectations({ page, act }: PageProps) {
  const { warnings, lecture } = page;
  // What a scenario expects would answer the questions of a lecture. So until its end, only failures are listed.
  const isHidden = lecture !== null && lecture.boundary !== 'end of lecture';
  const expectations = page.expectations.filter(({ rating }) => !isHidden || rating === 'wrong' || rating === 'shown');
  if (expectations.length + warnings.length === 0) return null;
  return (
    <section className="expected">
      <h2>
        {t('Expectations')} {expectations.length > 0 && <small>{countExpectations(expectations)}</small>}
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ul tabIndex={0}>
        {warnings.map((text) => (
          <li key={text} className="shown" lang="en">
            <b>!</b>
            <span>{text}</span>
          </li>
        ))}
        {expectations.map(({ text, rating, note, property }) => (
          <li key={text} className={expectationSymbol(rating)}>
            <b>{SYMBOLS[expectationSymbol(rating)]}</b>
            <span>
              {text} {note !== '' && <i>– {note}</i>}{' '}
              {(rating === 'wrong' || rating === 'shown') && (
                <button
                  type="button"
                  className="link"
                  onClick={() => act({ kind: 'why', ...(property === null ? { expectation: text } : { property }) })}
                >
                  {t('Why?')}
                </button>
              )}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
