/** The browser keeps one draft for each run. The tab remembers whether its panel was open, for a reload. */
import type { Draft } from '../../../session/author/draft.ts';
import { hashOf } from '../../../sim/scenario/hash.ts';
import type { RunData } from '../../run-data.ts';
import { store, stored } from '../../storage.ts';

export const keyOf = ({ recording, scenario }: RunData) => `draft.${hashOf(recording ?? scenario.text).slice(0, 16)}`;

export function keptDraft(key: string): Draft | null {
  try {
    const draft = JSON.parse(stored(key) ?? 'null') as Draft | null;
    return Array.isArray(draft?.stops) ? draft : null;
  } catch {
    return null;
  }
}

/** @returns false if the browser refused it. */
export function keepDraft(key: string, draft: Draft | null): boolean {
  const text = JSON.stringify(draft);
  store(key, text);
  return stored(key) === text;
}

/** The id of the stop that was open, 0 for the list, or null if the panel was closed. */
export function keptPanel(key: string): number | null {
  const text = stored(key, 'sessionStorage');
  return text ? Number(text) : null;
}

export const keepPanel = (key: string, open: number | null) => store(key, String(open ?? ''), 'sessionStorage');
