/** The steps of the followed request or change. The list is scrolled to the latest. */
import { describeGroup, FATES, groupSteps } from '../../session/picture/step-rows.ts';
import { t, tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';

/** More rows would slow down each frame. The log has all events. */
const MAX_ROWS = 60;

export function StepList({ page: { scene, peers, followedId } }: { readonly page: PageState }) {
  const groups = groupSteps(scene.steps ?? []).slice(-MAX_ROWS);
  // An empty list keeps its room between two requests.
  if (scene.steps === undefined || (groups.length === 0 && followedId === undefined)) return null;
  const nameOf = (address: number) => peers[address]?.name ?? `#${address}`;
  return (
    <section className="step-list">
      <h2>{t('Steps')}</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div tabIndex={0}>
        <ol>
          {groups.map((group, index) => {
            const [{ number, fate, isWrong }] = group;
            const [from, to, what, result] = describeGroup(group, scene, nameOf);
            return (
              <li key={index} className={isWrong ? 'lost' : fate} aria-current={fate === 'sent' ? 'step' : undefined}>
                <span>{number}.</span>
                <p>
                  <b>{(to === '' ? from : `${from} → ${to}`).replace(/\d+ nodes/g, tRun)}:</b> {tRun(what)}{' '}
                  {result !== FATES.arrived && <i>{tRun(result)}</i>}
                </p>
              </li>
            );
          })}
        </ol>
      </div>
    </section>
  );
}
