/** What a warning says, and its text. */

import { shellQuote } from '../base/escape.ts';

/** The content of a warning. */
export interface Symptom {
  /** What it is about, such as a setting or a kind of operation; empty for the whole run. Tools group runs by it. */
  readonly subject: string;
  /** What the run has shown, in sentences. */
  readonly evidence: string;
  /** Values by their paths in a scenario, or a sentence. */
  readonly remedy?: Readonly<Record<string, string | number>> | string;
  /** The metrics that it makes doubtful. Default: all. */
  readonly metrics?: readonly string[];
  /** The paths of two settings, if one hides the other. A `--set` of only the effective one is deliberate. */
  readonly conflict?: { readonly ignored: string; readonly effective: string };
}

export function formatWarning({ evidence, remedy }: Symptom): string {
  if (remedy === undefined) return evidence;
  return `${evidence} ${typeof remedy === 'string' ? remedy : formatAdvice(remedy)}`;
}

/** Writes edits as advice: `Try --set config.t2=1s.` @param edits values by their paths in a scenario. */
export function formatAdvice(edits: Readonly<Record<string, string | number>>): string {
  const options = Object.entries(edits).map(([path, value]) => `--set ${shellQuote(`${path}=${value}`)}`);
  return `Try ${options.join(' ')}.`;
}

/** Rounds an estimate up to one significant digit. */
export function roundUp(value: number): number {
  let unit = 1;
  while (value > 10 * unit) unit *= 10;
  return Math.ceil(value / unit) * unit;
}
