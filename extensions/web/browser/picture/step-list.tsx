/** The steps of the followed request or change. The list is scrolled to the latest. */

import { describeGroup, FATES, formatRepeats, groupSteps, listActors } from '../../../../player/scene/step-rows.ts';
import { t, tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import { StyledText } from './shapes.tsx';

/** More rows would slow down each frame. The log has all events. */
const MAX_ROWS = 60;

/** Whether the heading says which faults the steps follow, as in the dashboard. */
export const hasCauseInHeading = ({ scene, isDemonstration }: PageState) =>
  isDemonstration && scene.showsChanges === true && scene.steps !== undefined;

export function StepList({ page }: { readonly page: PageState }) {
  const { scene, peers, followedId, isDemonstration, story } = page;
  const groups = groupSteps(scene.steps ?? []).slice(-MAX_ROWS);
  // An empty list keeps its room between two requests, also during a story.
  const keepsRoom = followedId !== undefined || scene.showsChanges || (story && story.kind !== 'final');
  if (scene.steps === undefined || (groups.length === 0 && !keepsRoom)) return null;
  const nameOf = (address: number) => peers[address]?.name ?? `#${address}`;
  const actors = isDemonstration ? listActors(scene) : [];
  const tables = (scene.tables ?? []).filter(
    ({ process }) => actors.includes(process) && peers[process].status === 'up',
  );
  return (
    <section className="step-list">
      <h2>
        {t('Steps')}
        {hasCauseInHeading(page) && (
          <small>
            {' '}
            <StyledText words={scene.detail} />
          </small>
        )}
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div tabIndex={0}>
        {/* A new function for each render, because rows may change while the size of the list does not. */}
        <ol ref={(list) => (list === null ? undefined : keepRowsWhole(list))}>
          {groups.map((group, index) => {
            const [{ number, fate, isWrong, isSummary, tone }] = group;
            const isCurrent = fate === 'sent' || (scene.showsChanges && index === groups.length - 1);
            const [from, to, what, result] = describeGroup(group, scene, nameOf);
            return (
              <li
                key={index}
                className={isSummary ? `ending ${tone}-ending` : isWrong ? 'lost' : fate}
                aria-current={isCurrent ? 'step' : undefined}
              >
                <span>{number}.</span>
                <p>
                  {!isSummary && <b>{(to === '' ? from : `${from} → ${to}`).replace(/\d+ nodes/g, tRun)}:</b>}{' '}
                  {tRun(what)} {result !== FATES.arrived && <i>{tRun(result)}</i>}
                  {formatRepeats(group)}
                </p>
              </li>
            );
          })}
        </ol>
      </div>
      {tables.length > 0 && (
        <footer>
          {tables.map(
            ({ process, extra }) =>
              extra && (
                <p key={process}>
                  <b>{tRun(`${extra.title} of ${nameOf(process)}`)}:</b> <StyledText words={extra.words} />
                </p>
              ),
          )}
        </footer>
      )}
    </section>
  );
}

/**
 * The list is scrolled to its end. A padding there moves the first row that fits to the top edge.
 * @returns a function that stops it.
 */
function keepRowsWhole(list: HTMLElement): () => void {
  const scroller = list.parentElement as HTMLElement;
  const observer = new ResizeObserver(() => {
    const { top, height } = scroller.getBoundingClientRect();
    // A low panel hides the bottom of the list.
    const visible = Math.min(height, (list.closest('.left, .right') ?? scroller).getBoundingClientRect().bottom - top);
    const rows = [...list.children].map((row) => row.getBoundingClientRect());
    const tails = rows.map((row) => rows[rows.length - 1].bottom - row.top);
    const first = tails.findIndex((tail) => tail <= visible + 0.5);
    list.style.paddingBottom = first > 0 ? `${Math.max(0, height - tails[first])}px` : '';
  });
  for (const element of [list, scroller]) observer.observe(element);
  return () => observer.disconnect();
}
