/** What each symbol of the dashboard means. A picture's own legend has only those that it shows now. */

export interface SymbolGroup {
  readonly title: string;
  readonly symbols: readonly (readonly [symbol: string, meaning: string])[];
}

export const SYMBOL_GROUPS: readonly SymbolGroup[] = [
  {
    title: 'Symbols on the timeline',
    symbols: [
      ['━●─', 'the past, the present, and what lies ahead'],
      ['▾', 'a fault or a join'],
      ['▒ ✓', 'the time from a fault to its repair, and the repair'],
      ['✗', 'a violation, a wrong result or no result; yellow if the scenario expects the violation'],
      ['⚑', 'a bookmark'],
      ['Ø', 'in runs side by side: some requests had no result, and others a wrong one'],
    ],
  },
  {
    title: 'Symbols in lists',
    symbols: [
      ['✓ ✗', 'correct or repaired; wrong, without a result, or violated'],
      ['◇', 'a property is false, and may be false for a while'],
      ['·', 'a reaction to a fault, or a result without a verdict'],
      ['Δ', "the latest change of a node's state"],
    ],
  },
  {
    title: 'Symbols in the log',
    symbols: [
      ['• ▹ ◃', 'a datagram, a request, and a response'],
      ['× !', 'a lost message, and a request that has failed'],
      ['▷ ■', "a client's operation, and its result"],
      ['◔ »', 'a timer, and a note of a node'],
      ['▴ ▿ ▾', 'a node starts, a node leaves, and a fault'],
      ['┄', 'an event of the network or of the scenario'],
    ],
  },
  {
    title: 'Symbols in every picture',
    symbols: [
      ['1▶', 'a message of the followed request, and its step'],
      ['• ◈', 'a message in flight, and the selected message'],
      ['↯ ─×', 'a message was lost here'],
      ['▸ ◆', 'before a name: selected, and marked for a partition'],
      ['◌ ◍', 'a node that is joining, and one that is leaving'],
      ['✕ ∘', 'a node that has crashed, and one that has left'],
      ['◐ ‖', 'a paused node'],
      ['▒▒▒', 'a partition between two parts of the picture'],
      ['⊘', 'a node that a partition separates from the largest side'],
      ['▮3', 'three requests are queued at this node'],
      ['◕◑◔○', 'the node waits for a response, and this much of its timeout is left'],
      ['▰▰▱', 'the time left until a timer fires'],
    ],
  },
  {
    title: 'Symbols on a ring',
    symbols: [
      ['◉', 'a peer of the followed request'],
      ['◆ ◇', 'the key of the followed request, and a stored key'],
      ['◇9', 'the peer owns nine stored keys; replicas do not count'],
      ['■', 'a peer that holds the followed file'],
      ['┈', 'a finger of the selected peer'],
      ['┈▷', 'a referral: one peer has named the other in its response, and no message goes this way'],
      ['+ −', 'a peer has just joined, or left'],
      ['○', 'a member that the ring of successors does not pass through'],
      ['! ✓', 'a wrong successor, and one that was just fixed'],
      ['⠶⠶', 'the peers that the close-up shows'],
      ['├─▶ ◀─┤', 'in the close-up: a successor pointer, and a predecessor pointer'],
      ['─? ─…', 'in the close-up: the pointer is not set, or leads to a peer without a box'],
    ],
  },
  {
    title: 'Symbols in boxes and indexes',
    symbols: [
      ['▸', 'the entry that the request seeks or uses'],
      ['+', 'a new entry'],
      ['✗', 'stale: gone, but still listed. Before an area of news: it has no live service'],
      ['✓', 'a client or an area that has moved here from a failed server'],
      ['═══', 'a multicast group'],
    ],
  },
  {
    title: 'Symbols in tables of versions and logs',
    symbols: [
      ['■ ▪ ·', 'the latest version, one behind, and an older one'],
      ['[a] (a)', 'a committed entry of a log, and one that is not committed'],
      ['┃', 'the log is committed up to here'],
      ['»a« a†', 'the entry to look at, and a lost one'],
    ],
  },
];
