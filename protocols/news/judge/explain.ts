/** The flaws of the original, as `why` explains them. */
import type { Flaws } from '../../../sim/protocol.ts';

export const flaws: Flaws = {
  goesBackToAgent: {
    sentence: 'A client tries only the commission that its agent named, and does not ask for another.',
    breaks: ['failed', 'no operation fails needlessly'],
  },
  marksWhileReading: {
    sentence: 'A replica first reads the unread news, and then marks them as read in a second step.',
    breaks: ['duplicate', 'lost', 'no unread news is delivered twice', 'no unread news is lost'],
  },
  idempotencyKeys: {
    sentence: 'A client without an answer sends its request again, and nothing says that the two are the same.',
    breaks: ['duplicate', 'lost', 'no publish appears twice', 'no unread news is lost'],
  },
  comparesAndSets: {
    sentence: 'Each agent chooses a commission without knowing what the others do, and the later choice stays.',
    breaks: ['no area is served by two nodes', 'no assignment is overwritten'],
  },
  foreignKeys: {
    sentence: 'Publishing and deleting an area both take several transactions, and nothing keeps them apart.',
    breaks: ['nothing outlives its area'],
  },
  triesOtherAgents: {
    sentence: 'A client does not try another agent.',
    breaks: ['failed', 'no operation fails needlessly'],
  },
  promotesStandby: {
    sentence: 'The second database has a copy, but does not take over.',
    breaks: ['failed', 'no operation fails needlessly'],
  },
};
