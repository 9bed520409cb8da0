/** A process that has stopped may no longer be in the picture. This list selects it, so that the user can restart it. */
import type { Peer } from '../../../../player/view-model/peers.ts';
import { t } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';

/** Under churn, a longer list would slow down each frame. */
const MAX_LISTED = 100;

export function listHiddenStopped({ peers, scene }: PageState): readonly Peer[] {
  const drawn = new Set(scene.marks.map(({ process }) => process));
  return peers
    .filter(({ address, status }) => (status === 'down' || status === 'gone') && !drawn.has(address))
    .slice(-MAX_LISTED);
}

export function StoppedProcesses({ stopped, act }: { readonly stopped: readonly Peer[]; readonly act: Act }) {
  const title = t('Stopped processes');
  return (
    <select aria-label={title} value="" onChange={({ target }) => act({ kind: 'select', peer: Number(target.value) })}>
      <option value="">{title}</option>
      {stopped.map(({ address, name }) => (
        <option key={address} value={address}>
          {name}
        </option>
      ))}
    </select>
  );
}
