import { describe } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { testUnknownMeasures } from './unknown-measures.ts';

function inPlay(name: string): string {
  const text = `system: chord\nduration: 1s\nnodes: 3\nplay: { menu: { Find: lookup }, show: [${name}] }\n`;
  const loaded = loadScenario(text, { file: 'play.yaml', systems });
  return loaded.ok ? '' : formatProblems(loaded.problems);
}

describe('an unknown measure in play.show', () => testUnknownMeasures(inPlay));
