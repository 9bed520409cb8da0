// What the superpeer tests have in common: configurations and runs.

import { superpeer } from '../../../protocols/superpeer/index.ts';
import type { JudgeState } from '../../../protocols/superpeer/judge/state.ts';
import type { SuperpeerTypes } from '../../../protocols/superpeer/types.ts';
import { type Participant, planOf, type Traits } from '../../../sim/index.ts';
import { type Parts, type Run, run as runSystem } from '../../support/protocols/runs.ts';

export type Variant = 'described' | 'hardened';

export function configOf(variant: Variant, settings: Readonly<Record<string, unknown>> = {}, traits: Traits = {}) {
  return planOf(superpeer, { variant, traits, settings: { phase: 'together', ...settings } }).config;
}

export function run(parts: Parts, freeze = false): Run<SuperpeerTypes, JudgeState> {
  return runSystem(superpeer, parts, { freeze });
}

/** `peer-1`, `peer-2`, …: those that are named have these files, the others draw theirs. */
export function peers(count: number, files: Readonly<Record<string, readonly string[]>>): readonly Participant[] {
  return Array.from({ length: count }, (_, i) => {
    const name = `peer-${i + 1}`;
    return { name, role: 'peer', host: null, settings: { files: files[name] }, entry: name };
  });
}
