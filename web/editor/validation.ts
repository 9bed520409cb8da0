/** Checks the scenario after each pause in typing, and keeps the page's address up to date. */
import { useEffect, useState } from 'react';
import { packed } from '../link.ts';
import type { RunData } from '../run-data.ts';
import type { Mistake } from '../worker/editor/service.ts';
import type { Assistant } from './assistant.ts';

const PAUSE_MS = 300;

export interface Checked {
  readonly mistakes: readonly Mistake[];
  /** The run, packed for the end of an address. */
  readonly address: string;
}

export async function check(assistant: Assistant, run: RunData): Promise<Checked> {
  const failed = ({ message }: Error): readonly Mistake[] => [{ line: null, column: null, text: message, hint: null }];
  const mistakes = await assistant.ask({ kind: 'check', run }).catch(failed);
  return { mistakes, address: await packed(run) };
}

/** @returns the last text that was checked; null until there is one. */
export function useChecked(assistant: Assistant, run: RunData): Checked | null {
  const [checked, setChecked] = useState<Checked | null>(null);
  useEffect(() => {
    let isOld = false;
    const timer = setTimeout(async () => {
      const next = await check(assistant, run);
      if (isOld) return;
      setChecked(next);
      // A reload, and the way back to this page, keep the text.
      history.replaceState(null, '', `#${next.address}`);
    }, PAUSE_MS);
    return () => {
      isOld = true;
      clearTimeout(timer);
    };
  }, [assistant, run]);
  return checked;
}
