/** The verdict below a run from the editor. The run is made to its end in a worker of its own. */
import { useEffect, useState } from 'react';
import { type CheckChange, isBad, isGood } from '../../../../player/lesson/verdict.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { formatCheckStatus } from '../components/check-status.ts';
import { Fingerprint } from '../components/fingerprint.tsx';
import { t, tRun } from '../language/t.ts';
import type { EditorVerdict, VerdictRequest } from '../worker/editor/verdict.ts';
import { WorkerClient } from '../worker-client.ts';

export function Verdict({ run, before }: VerdictRequest) {
  const verdict = useVerdict(run, before);
  return (
    <div className="run-verdict" role="status" aria-busy={verdict === null}>
      {verdict === null && <p>{t('Checking the whole run …')}</p>}
      {verdict instanceof Error && <p>{t('The run was not checked: {reason}', { reason: verdict.message })}</p>}
      {verdict !== null && !(verdict instanceof Error) && (
        <>
          <Findings {...verdict} />
          <Fingerprint value={verdict.fingerprint} />
        </>
      )}
    </div>
  );
}

function useVerdict(run: RunData, before: RunData | null): EditorVerdict | Error | null {
  const [verdict, setVerdict] = useState<EditorVerdict | Error | null>(null);
  useEffect(() => {
    const worker = new WorkerClient('engine.js');
    const finish = (result: EditorVerdict | Error) => {
      if (!worker.isTerminated) setVerdict(result);
      worker.terminate();
    };
    worker.call({ kind: 'judgeEdit', run, before }).then(finish, finish);
    return () => worker.terminate();
  }, [run, before]);
  return verdict;
}

function Findings({ checks, otherChanges, seeds }: EditorVerdict) {
  if (checks.length === 0) return <p>{t('No expectations in this scenario')}</p>;
  const isDoubtful = otherChanges.length > 0 || seeds?.violating != null;
  return (
    <>
      {checks.map((check) => (
        <p
          key={check.id}
          data-status={isDoubtful && isBad(check.before) && isGood(check.now) ? 'undecided' : check.now}
        >
          <b>{describeChange(check)}</b> <small>{tRun(check.detail)}</small>
        </p>
      ))}
      {otherChanges.length > 0 && (
        <p>{t('But you also changed {keys}, so the bug may only be hidden.', { keys: otherChanges.join(', ') })}</p>
      )}
      {seeds !== null && (
        <p>
          {seeds.violating === null
            ? t('It is not violated with {n} other seeds either.', { n: seeds.tried })
            : t('But it is still violated with seed {seed}.', { seed: seeds.violating })}
        </p>
      )}
    </>
  );
}

function describeChange({ before, now, ...check }: CheckChange): string {
  const name = tRun(check.name);
  if (now === null) return t('Violated before, no longer checked: {name}', { name });
  if (now === 'violated' && before === 'violated') return `✕ ${t('Still violated: {name}', { name })}`;
  if (now === 'violated' && before === 'holds') return `✕ ${t('Held before, violated now: {name}', { name })}`;
  if (now === 'no symptom' && isBad(before)) return `✓ ${t('Symptom before, gone now: {name}', { name })}`;
  if (now === 'holds' && before === 'violated') return `✓ ${t('Violated before, holds now: {name}', { name })}`;
  return formatCheckStatus(now, name);
}
