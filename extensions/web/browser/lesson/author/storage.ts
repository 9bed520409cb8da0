/** Local storage has one draft for each run. Session storage has the open panel, for a reload. */

import type { RunData } from '../../../../../player/recording/run-data.ts';
import { sha256Hex } from '../../../../../sim/base/hash.ts';
import type { Draft } from '../../../authoring/draft.ts';
import { readStorage, writeStorage } from '../../storage.ts';

export const draftKey = ({ recording, scenario }: RunData) =>
  `draft.${sha256Hex(recording ?? scenario.text).slice(0, 16)}`;

export function loadDraft(key: string): Draft | null {
  try {
    const draft = JSON.parse(readStorage(key) ?? 'null') as Draft | null;
    return Array.isArray(draft?.stops) ? draft : null;
  } catch {
    return null;
  }
}

/** @returns false if the browser refused it. */
export function saveDraft(key: string, draft: Draft | null): boolean {
  return writeStorage(key, JSON.stringify(draft));
}

/** The id of the stop that was open, 0 for the list, or null if the panel was closed. */
export function loadOpenPanel(key: string): number | null {
  const text = readStorage(key, 'sessionStorage');
  return text ? Number(text) : null;
}

export const saveOpenPanel = (key: string, open: number | null) =>
  writeStorage(key, String(open ?? ''), 'sessionStorage');
