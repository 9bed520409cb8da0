/** The selected process: its state, its pending requests and timers, and the faults to inject. */

import { Fragment, type SyntheticEvent, useState } from 'react';
import { HEAL, needsHealing } from '../../../../player/view-model/what-if-menu.ts';
import { t, tRun } from '../language/t.ts';
import { Card } from '../picture/aside.tsx';
import type { PageProps } from '../remote.ts';
import { StateTree } from './state-tree.tsx';

/** A demonstration leaves out `expect`. It also leaves out these fields, unless an operation begins with one or the proposal fills it in. */
const RARE_ARGUMENTS = ['name', 'items'];

/** The column may be scrolled when the user clicks on a process. */
const reveal = (section: HTMLElement | null) => void section?.parentElement?.scrollTo(0, 0);

export function Inspector({ page, act }: PageProps) {
  const { inspected, whatIf } = page;
  if (inspected === null)
    return <p className="hint">{t('Click a process to inspect its state, or to inject a fault.')}</p>;
  const { peer, queue, timers, waitsFor } = inspected;
  // The buttons of the scenario, whose keys are digits, stand below the sentence.
  const possible = whatIf.filter(
    ({ key, obstacle, does }) =>
      obstacle === null && typeof does === 'object' && !/\d/.test(key) && (key !== HEAL.key || needsHealing(page)),
  );
  return (
    <section className="selected" key={peer.address} ref={reveal}>
      <h2>
        {peer.name}
        <small>
          {tRun(peer.role)}, {tRun(peer.status)}
        </small>
        <button
          type="button"
          className="close"
          aria-label={t('Close')}
          onClick={() => act({ kind: 'select', peer: null })}
        >
          ×
        </button>
      </h2>
      {queue !== null && (
        <p className="hint" title={queue.first.map(({ text }) => text).join('\n')}>
          {t('Queue length: {length}; longest wait: {ms} ms', {
            length: queue.length,
            ms: Math.round((queue.first[0]?.sinceUs ?? 0) / 1e3),
          })}
        </p>
      )}
      <OperationForm page={page} act={act} />
      <div className="whatif">
        <span>{t('What if')}</span>
        {possible.map(({ text, does }) => (
          <button
            key={text}
            type="button"
            onClick={() => typeof does === 'object' && act({ kind: 'whatIf', action: does })}
          >
            {tRun(text)}
          </button>
        ))}
      </div>
      {page.scene.card === undefined ? (
        <StateTree value={inspected.state} />
      ) : (
        <Card scene={page.scene} selected={page.selected} />
      )}
      {waitsFor.length > 0 && (
        <p className="hint">{t('Pending requests: {requests}', { requests: waitsFor.join('; ') })}</p>
      )}
      {timers.length > 0 && (
        <p className="hint">
          {t('Next timer: {timer} in {seconds} s', {
            timer: timers[0].text,
            seconds: (timers[0].leftUs / 1e6).toFixed(1),
          })}
        </p>
      )}
    </section>
  );
}

/** Starts a client operation at the selected process. It is filled in with the session's proposal. */
function OperationForm({ page, act }: PageProps) {
  const { inspected } = page;
  const [chosen, setName] = useState('');
  const operations = page.operations.filter((each) => inspected?.accepts.includes(each.name));
  const operation =
    operations.find((each) => each.name === (chosen || inspected?.proposal?.operation)) ?? operations.at(0);
  if (inspected === null || operation === undefined || inspected.peer.status !== 'up') return null;
  const { name } = operation;
  const proposed = inspected.proposal?.operation === name ? inspected.proposal.arguments : {};
  const isNeeded = ({ name }: { readonly name: string }, index: number) =>
    name !== 'expect' && (index === 0 || name in proposed || !RARE_ARGUMENTS.includes(name));
  const fields = page.isDemonstration ? operation.arguments.filter(isNeeded) : operation.arguments;
  const ask = (event: SyntheticEvent<HTMLFormElement>) => {
    event.preventDefault();
    const given = [...new FormData(event.currentTarget)].filter(([, text]) => text !== '');
    const values = Object.fromEntries(given.map(([key, text]) => [key, parseArgument(String(text))]));
    act({ kind: 'operate', peer: inspected.peer.name, operation: name, arguments: values, plays: true });
  };
  return (
    <form className="ask" onSubmit={ask}>
      <select aria-label={t('Operation')} value={name} onChange={({ target }) => setName(target.value)}>
        {operations.map((each) => (
          <option key={each.name} value={each.name} title={each.description}>
            {each.name}
          </option>
        ))}
      </select>
      {fields.map((argument) => (
        <Fragment key={`${name} ${argument.name}`}>
          <input
            name={argument.name}
            aria-label={argument.name}
            defaultValue={formatArgument(proposed[argument.name])}
            placeholder={argument.name}
            title={argument.description}
            list={`values-${argument.name}`}
          />
          <datalist id={`values-${argument.name}`}>
            {inspected.values[argument.name]?.map((value) => (
              <option key={value} value={value} />
            ))}
          </datalist>
        </Fragment>
      ))}
      <button type="submit">{t('Send')}</button>
    </form>
  );
}

function formatArgument(value: unknown = ''): string {
  return typeof value === 'string' && parseArgument(value) === value ? value : JSON.stringify(value);
}

/** As in a scenario: `5` is a number, `[a, b]` a list, and the rest is text. */
function parseArgument(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    // `1E3` may be a name. The operation's schema decides.
    return typeof value === 'number' && String(value) !== text ? text : value;
  } catch {
    const [, list] = /^\[(.*)\]$/.exec(text) ?? [];
    return list?.split(',').map((item) => parseArgument(item.trim())) ?? text;
  }
}
