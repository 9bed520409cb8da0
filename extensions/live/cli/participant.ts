/** The process of one participant of `live`. Its first message says which scenario it belongs to. */

import { once } from 'node:events';
import { addOwnSystems } from '../../../loader/own-systems.ts';
import { systems as known } from '../../../protocols/registry.ts';
import type { Code } from '../../../sim/report/code.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import * as extensions from '../../library.ts';
import { runParticipant } from '../participant.ts';

export interface ParticipantScenario {
  readonly file: string;
  readonly text: string;
  readonly overrides: readonly string[];
  readonly seed: string;
  readonly code: Code | null;
}

const [{ text, code, ...options }] = (await once(process, 'message')) as [ParticipantScenario];
const loaded = loadScenario(text, { ...options, systems: await addOwnSystems(known, code, extensions), stored: true });
if (!loaded.ok) throw new Error('the scenario is valid in one process and invalid in another');
runParticipant(loaded.plan);
