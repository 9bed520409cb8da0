/** The part of play that runs in a worker: one trial at a time. A newer one ends the one before. */
import type { Clock } from '../../session/clock.ts';
import { type PreviewResult, runPreview } from '../../session/lesson/preview.ts';
import type { Injection } from '../../session/playback/timeline.ts';
import type { Plan } from '../../sim/index.ts';
import type { Scenario } from '../../sim/scenario/load.ts';
import type { Play } from '../../sim/scenario/play.ts';
import type { RunData } from '../run-data.ts';

export interface PreviewRequest {
  readonly kind: 'trial';
  /** Its answers have the same. */
  readonly id: number;
  readonly run: RunData;
  readonly injections: readonly Injection[];
}

export type PreviewResponse = { readonly id: number } & (
  | { readonly kind: 'loaded'; readonly positions: readonly (number | null)[] }
  | { readonly kind: 'progress'; readonly share: number }
  | { readonly kind: 'result'; readonly result: PreviewResult }
  | { readonly kind: 'refused'; readonly text: string }
);

/** A run with controls, with the seed and the overrides that a recording may have for it. */
export interface Playable extends Pick<RunData, 'seed' | 'overrides'> {
  readonly play: Play;
}

type Load = (run: RunData) => { readonly plan: Plan; readonly scenario: Scenario };

let latest = -1;

export function startPreview({ id, run, injections }: PreviewRequest, load: Load, clock: Clock): void {
  latest = id;
  const send = (answer: PreviewResponse) => postMessage(answer);
  let steps: ReturnType<typeof runPreview> | undefined;
  const next = () => {
    if (latest !== id) return;
    try {
      if (steps === undefined) {
        const { plan, scenario } = load(run);
        const { controls = [], show = [] } = scenario.play ?? {};
        send({ id, kind: 'loaded', positions: controls.map(({ at }) => at) });
        steps = runPreview(plan, injections, show);
      }
      const { done, value } = steps.next();
      send(done ? { id, kind: 'result', result: value } : { id, kind: 'progress', share: value });
      if (!done) clock.soon(next);
    } catch (error) {
      send({ id, kind: 'refused', text: error instanceof Error ? error.message : String(error) });
    }
  };
  next();
}
