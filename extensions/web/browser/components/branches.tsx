/** The tree of the run's branches, and the dialog with the result of an action. */

import { useState } from 'react';
import { formatClock } from '../format.ts';
import { language, t, tRun } from '../language/t.ts';
import type { Act, PageProps } from '../remote.ts';
import type { BranchView } from '../worker/page-state.ts';
import { Comparison } from './comparison.tsx';
import { Confirm } from './confirm.tsx';
import { Dialog } from './dialog.tsx';
import { WhatIfButton } from './what-if.tsx';

export function Branches({ page, act }: PageProps) {
  return (
    <section className="branches">
      <BranchList page={page} act={act} parent={null} />
      {page.branches.length === 1 && (
        <p className="hint">{t('Injecting a fault starts a branch of the run. Select a process, and crash it.')}</p>
      )}
      <WhatIfButton page={page} act={act} />
    </section>
  );
}

function BranchList({ page, act, parent }: PageProps & { readonly parent: number | null }) {
  const children = page.branches.filter((branch) => branch.parent === parent);
  if (children.length === 0) return null;
  return (
    <ul>
      {children.map((branch) => (
        <li key={branch.id}>
          <Branch branch={branch} act={act} />
          <BranchList page={page} act={act} parent={branch.id} />
        </li>
      ))}
    </ul>
  );
}

interface BranchProps {
  readonly branch: BranchView;
  readonly act: Act;
}

function Branch({ branch, act }: BranchProps) {
  const { id, name, isCurrent, parent, edits, changes, seenUpTo } = branch;
  return (
    <div className={isCurrent ? 'branch current' : 'branch'}>
      <button type="button" aria-current={isCurrent} onClick={() => act({ kind: 'switchTo', timeline: id })}>
        <b>{tRun(name)}</b>{' '}
        <small>{t('played up to event {event}', { event: seenUpTo.toLocaleString(language()) })}</small>
        {edits.map((edit) => (
          <span key={edit}>{tRun(edit)}</span>
        ))}
        {changes.map(({ text, afterEvent, atUs }) => (
          <span key={`${afterEvent} ${text}`}>
            {tRun(text)}{' '}
            <small>
              {atUs !== undefined
                ? t('at {time}', { time: formatClock(atUs) })
                : t('after event {event}', { event: afterEvent.toLocaleString(language()) })}
            </small>
          </span>
        ))}
      </button>
      {!(isCurrent && parent === null) && (
        <button type="button" className="link" onClick={() => act({ kind: 'compare', timeline: id })}>
          {t('Compare')}
        </button>
      )}
      {parent !== null && <DeleteButton branch={branch} act={act} />}
    </div>
  );
}

function DeleteButton({ branch: { id, name, edits, changes, bookmarks }, act }: BranchProps) {
  const [asks, setAsks] = useState(false);
  return (
    <>
      <button type="button" className="link" onClick={() => setAsks(true)}>
        {t('Delete')}
      </button>
      {asks && (
        <Confirm
          title={t('Delete {branch} with its bookmarks?', { branch: tRun(name) })}
          action={t('Delete')}
          onConfirm={() => act({ kind: 'deleteBranch', timeline: id })}
          onClose={() => setAsks(false)}
        >
          <p>{[...edits, ...changes.map(({ text }) => text)].map(tRun).join(', ')}</p>
          {[...new Set(bookmarks)].map((text) => (
            <p key={text}>“{text}”</p>
          ))}
        </Confirm>
      )}
    </>
  );
}

/** The result of the last action: a comparison, a divergence or a contract violation. */
export function ResultDialog({ page: { alert }, act }: PageProps) {
  const onClose = () => act({ kind: 'dismiss' });
  if (alert === null) return null;
  if (alert.kind === 'difference') return <Comparison comparison={alert} onClose={onClose} />;
  const title =
    alert.kind === 'divergence'
      ? t('The run differs from the recording')
      : t('The run ends here with a contract violation');
  return (
    <Dialog title={title} onClose={onClose}>
      <pre>{alert.lines.join('\n')}</pre>
    </Dialog>
  );
}
