import { type PreviewResult, runPreview } from '../../../extensions/web/preview.ts';
import type { Injection } from '../../../player/timeline/timeline.ts';
import { loaded } from '../../support/sim/play.ts';

export function tried(
  text: string,
  overrides: readonly string[],
  injections: readonly Injection[] = [],
): PreviewResult {
  const { plan, play } = loaded(text, overrides);
  const steps = runPreview(plan, injections, play.show);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}
