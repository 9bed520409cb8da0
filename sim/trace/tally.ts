import { mapValues } from '../base/collections.ts';
import type { EndLine, EventLine } from './lines.ts';

const NO_EFFECT: ReadonlySet<string> = new Set([
  'input',
  'drop',
  'transfer',
  'verdict',
  'action',
  'property',
  'breakdown',
]);

/** The counts for a trace's end line, for the writer and the validator. */
export class TraceTally {
  events = 0;
  private readonly counts = { events: new Map(), effects: new Map(), drops: new Map(), verdicts: new Map() };

  add({ kind, follows }: EventLine): void {
    this.events++;
    this.count('events', kind);
    for (const consequence of follows) {
      if (consequence.what === 'drop') this.count('drops', consequence.reason);
      else if (consequence.what === 'verdict') this.count('verdicts', consequence.verdict);
      else if (!NO_EFFECT.has(consequence.what)) this.count('effects', consequence.what);
    }
  }

  get all(): EndLine['counts'] {
    return mapValues(this.counts, byName) as EndLine['counts'];
  }

  private count(what: keyof EndLine['counts'], name: string): void {
    this.counts[what].set(name, (this.counts[what].get(name) ?? 0) + 1);
  }
}

export function byName(counts: Iterable<[string, number]>): Record<string, number> {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}
