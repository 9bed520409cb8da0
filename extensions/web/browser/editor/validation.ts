/** Validates the scenario after each pause in typing. */
import { useEffect, useState } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { encodeRun } from '../link.ts';
import type { Diagnostic } from '../worker/editor/service.ts';
import type { Assistant } from './assistant.ts';

const DEBOUNCE_MS = 300;

export interface Validation {
  readonly run: RunData;
  readonly diagnostics: readonly Diagnostic[];
  /** The run, encoded as a URL fragment. */
  readonly fragment: string;
}

export async function validate(assistant: Assistant, run: RunData): Promise<Validation> {
  const failed = ({ message }: Error): readonly Diagnostic[] => [
    { line: null, column: null, text: message, hint: null },
  ];
  const diagnostics = await assistant.call({ kind: 'diagnose', run }).catch(failed);
  return { run, diagnostics, fragment: await encodeRun(run) };
}

/** @returns the result for the last validated text; null until there is one. */
export function useValidation(assistant: Assistant, run: RunData): Validation | null {
  const [validation, setValidation] = useState<Validation | null>(null);
  useEffect(() => {
    let isStale = false;
    const timer = setTimeout(async () => {
      const next = await validate(assistant, run);
      if (!isStale) setValidation(next);
    }, DEBOUNCE_MS);
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  }, [assistant, run]);
  return validation;
}
