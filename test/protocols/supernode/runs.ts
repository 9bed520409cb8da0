// What the tests of supernodes share: configurations and runs.

import { supernode } from '../../../protocols/supernode/index.ts';
import type { JudgeState } from '../../../protocols/supernode/judge/state.ts';
import { defaultContent, hashContent } from '../../../protocols/supernode/resources.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import { type Participant, planOf, type Traits } from '../../../sim/index.ts';
import { type Parts, type Run, run as runSystem } from '../../support/protocols/runs.ts';

export type Variant = 'described' | 'hardened';

export function participant(name: string, role: string, settings: Participant['settings'] = {}): Participant {
  return { name, role, host: null, settings, entry: name };
}

/** Nodes with these files, by name. */
export function nodesWith(files: Readonly<Record<string, readonly string[]>>): readonly Participant[] {
  return Object.entries(files).map(([name, files]) => participant(name, 'node', { files }));
}

/** The machines of the original's demonstration. */
export const DEMONSTRATION: Parts = {
  participants: [
    participant('supernode-1', 'supernode', { address: 'host-1:5000' }),
    participant('supernode-2', 'supernode', { address: 'host-1:5001' }),
    ...[
      { address: 'host-2:8000', supernode: 'supernode-1', files: ['report.pdf', 'song.mp3'] },
      { address: 'host-3:8000', supernode: 'supernode-1', files: ['notes.txt', 'slides.pdf'] },
      { address: 'host-3:8001', supernode: 'supernode-2', files: ['film.avi', 'song.mp3'] },
    ].map((settings, i) => participant(`node-${i + 1}`, 'node', settings)),
  ],
  settings: { wanted: ['missing.txt'] },
};

export function configOf(variant: Variant, traits: Traits = {}, settings: Readonly<Record<string, unknown>> = {}) {
  return planOf(supernode, { ...DEMONSTRATION, variant, traits, settings: { phase: 'together', ...settings } }).config;
}

/** The id of the file of that name, unless it was given another content. */
export function idFor(name: string): string {
  return hashContent(defaultContent(name));
}

export function run(parts: Parts, freeze = false): Run<SupernodeTypes, JudgeState> {
  return runSystem(supernode, parts, { freeze });
}

export const sought = (name: string) => ({ id: idFor(name), name });
