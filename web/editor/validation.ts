/** Checks the scenario after each pause in typing, and keeps the page's address up to date. */
import { useEffect, useState } from 'react';
import { encodeRun } from '../link.ts';
import type { RunData } from '../run-data.ts';
import type { Diagnostic } from '../worker/editor/service.ts';
import type { Assistant } from './assistant.ts';

const DEBOUNCE_MS = 300;

export interface Validation {
  readonly mistakes: readonly Diagnostic[];
  /** The run, packed for the end of an address. */
  readonly address: string;
}

export async function validate(assistant: Assistant, run: RunData): Promise<Validation> {
  const failed = ({ message }: Error): readonly Diagnostic[] => [
    { line: null, column: null, text: message, hint: null },
  ];
  const mistakes = await assistant.call({ kind: 'diagnose', run }).catch(failed);
  return { mistakes, address: await encodeRun(run) };
}

/** @returns the last text that was checked; null until there is one. */
export function useValidation(assistant: Assistant, run: RunData): Validation | null {
  const [checked, setChecked] = useState<Validation | null>(null);
  useEffect(() => {
    let isOld = false;
    const timer = setTimeout(async () => {
      const next = await validate(assistant, run);
      if (isOld) return;
      setChecked(next);
      // A reload, and the way back to this page, keep the text.
      history.replaceState(null, '', `#${next.address}`);
    }, DEBOUNCE_MS);
    return () => {
      isOld = true;
      clearTimeout(timer);
    };
  }, [assistant, run]);
  return checked;
}
