/**
 * Searches through small scenarios. A question has the bounds, such as `rounds: 1, losses: 1`; the answer
 * has the size of the search and the shortest path to a violation. A change in what a process may do
 * changes these numbers.
 */
import { parse } from 'yaml';
import { CheckError } from '../../sim/model-check/check-error.ts';
import { moveText } from '../../sim/model-check/move-text.ts';
import { Search } from '../../sim/model-check/search.ts';
import { buildModel, type ModelOptions } from '../../sim/model-check/start.ts';
import { SetupError } from '../../sim/protocol.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText } from '../support/load-text.ts';
import { testTranscripts } from '../support/transcripts.ts';

const USUAL: ModelOptions = { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 };

testTranscripts('test/model-check/transcripts', (text) => {
  const { plan } = loadText(text);
  return (question) => {
    const { depth = 100, states = 3_000, ...options } = parse(`{ ${question} }`);
    try {
      const { model, start } = buildModel(plan, { ...USUAL, ...options });
      const search = new Search(model, start, { depth, states });
      search.run(Infinity);
      const { found, ...size } = search.result();
      if (found === null) return [inLine(size)];
      const path = found.path.map((step) => moveText(step, model));
      return [inLine(size), `${found.property}: ${found.violation.message}`, ...path.map((move) => `  ${move}`)];
    } catch (error) {
      if (!(error instanceof CheckError || error instanceof SetupError)) throw error;
      return error.message.split('\n');
    }
  };
});
