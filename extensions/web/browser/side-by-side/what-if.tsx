/** A fault in all runs at once. It shows what each run has on a host, and so what a fault there means for it. */
import { useState } from 'react';
import type { HostFault, HostRow } from '../../../../player/side-by-side/what-if.ts';
import { Dialog } from '../components/dialog.tsx';
import { t } from '../language/t.ts';

interface WhatIfProps {
  readonly hosts: readonly HostRow[];
  readonly labels: readonly string[];
  readonly onChoose: (fault: HostFault, hosts: readonly string[]) => void;
  readonly onClose: () => void;
}

export function WhatIf({ hosts, labels, onChoose, onClose }: WhatIfProps) {
  const [marked, setMarked] = useState<readonly string[]>([]);
  const toggle = (host: string) =>
    setMarked(marked.includes(host) ? marked.filter((each) => each !== host) : [...marked, host]);
  const names: Readonly<Record<HostFault, string>> = {
    crash: t('Crash'),
    restart: t('Restart'),
    pause: t('Pause'),
    resume: t('Resume'),
    partition: t('Separate from the others'),
    'slow link': t('Slow the link by 500ms'),
    'packet loss': t('Lose 30% of the packets'),
    heal: t('Heal the network'),
  };
  const describeOwn = (own: HostRow['own']) =>
    own.flatMap((names, run) => (names.length === 0 ? [] : `${labels[run]}: ${names.join(', ')}`));
  return (
    <Dialog title={t('What if, in all runs …')} onClose={onClose}>
      <ul className="hosts">
        {hosts.map(({ host, common, own }) => (
          <li key={host}>
            <label>
              <input type="checkbox" checked={marked.includes(host)} onChange={() => toggle(host)} /> <b>{host}</b>{' '}
              <small>
                {[common.filter((name) => name !== host).join(', '), ...describeOwn(own)].filter(Boolean).join('; ')}
              </small>
            </label>
          </li>
        ))}
      </ul>
      <div className="host-faults">
        {(Object.keys(names) as readonly HostFault[]).map((fault) => (
          <button
            key={fault}
            type="button"
            disabled={fault !== 'heal' && marked.length === 0}
            onClick={() => onChoose(fault, marked)}
          >
            {names[fault]}
          </button>
        ))}
      </div>
    </Dialog>
  );
}
