/** A new process that runs scenarios for `verify`. Its argument is the module of the user's own systems. */

import * as extensions from '../../extensions/library.ts';
import { addOwnSystems } from '../../loader/own-systems.ts';
import { onOutOfMemory } from '../../loader/process/memory.ts';
import { systems as known } from '../../protocols/registry.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { digestRun, type RunDigest } from '../../sim/tools/compare/run-digest.ts';
import { EXIT } from '../shell/exit-code.ts';
import { tuneV8 } from '../shell/v8.ts';

export interface TrackRequest {
  readonly file: string;
  readonly text: string;
  readonly overrides: readonly string[];
  readonly seed: string;
  readonly untilUs: number | null;
  readonly atMost: number | null;
}

export type TrackResponse = { readonly track: RunDigest } | { readonly error: string };

onOutOfMemory(() => process.exit(EXIT.wrongInput));
const systems = await addOwnSystems(known, JSON.parse(process.argv[2]), extensions);
tuneV8();

process.on('message', (request: TrackRequest) => {
  // The parent process may have found a difference itself and ended.
  process.send?.(respond(request), undefined, undefined, exitOnError);
});
process.on('disconnect', () => process.exit());
process.send?.('ready', undefined, undefined, exitOnError);

function exitOnError(error: Error | null): void {
  if (error !== null) process.exit();
}

function respond({ file, text, overrides, seed, untilUs, atMost }: TrackRequest): TrackResponse {
  try {
    const loaded = loadScenario(text, { file, systems, overrides, seed, stored: true });
    if (!loaded.ok) return { error: 'the scenario is valid in one process and invalid in another' };
    const track = digestRun(loaded.plan, untilUs ?? undefined, atMost ?? undefined);
    return { track };
  } catch (error) {
    return { error: String(error) };
  }
}
