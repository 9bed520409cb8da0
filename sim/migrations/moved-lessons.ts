/**
 * Progress is stored under a lesson's id, which changes with the wording of its questions. For the
 * shipped lessons, this table says what still counts after such a change. Whether two questions
 * mean the same is an author's decision, so nothing is matched automatically.
 */

export interface ProgressMove {
  /** The name of the lesson's file, for people. */
  readonly lesson: string;
  /** The id of its earlier form. */
  readonly from: string;
  /** The indexes of the steps whose questions mean the same. */
  readonly steps: readonly number[];
  /** The new index of each of these steps that has moved. All other fields have the old indexes. */
  readonly renumbered?: Readonly<Partial<Record<number, number>>>;
  /** By step: the new text of each choice that was reworded, by its old text. */
  readonly reworded: Readonly<Partial<Record<number, Readonly<Record<string, string>>>>>;
  /** Whether the exercise has the same runs, settings and goal, so that attempts still count. */
  readonly keepsAttempts: boolean;
  /** Whether there is nothing new to answer or to solve, so that a finished lesson stays finished. */
  readonly isComplete: boolean;
}

/** By the id of the later form. `extensions/grading/archive/README.md` says when to add one. */
export const MOVES: Readonly<Partial<Record<string, ProgressMove>>> = {
  '9ee17da32efc7bbc': {
    lesson: '01-a-key-finds-its-peer',
    from: 'd045e581134efdd6',
    steps: [0, 1, 2, 3, 4, 5],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  a3c2c8d4ac86e3d7: {
    lesson: '02-a-peer-joins',
    from: '7ec12e0008b7ba77',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      2: { 'It asks 50 from time to time': 'It asks 50 periodically' },
      3: { '40 keeps its place': '40 stays in the ring' },
      4: { 'To ask more often': 'More frequent stabilization' },
    },
    keepsAttempts: true,
    isComplete: true,
  },
  '961485c68279ed14': {
    lesson: '03-two-neighbours-crash',
    from: '19cef5d5857792fa',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      0: { 'A peer that leaves can hand its files on': 'A peer that leaves can transfer its files' },
      3: { 'Yes, 34 will call 10': 'Yes, 34 will notify 10' },
      4: { 'Yes, one copy is left': 'Yes, one replica is left' },
    },
    keepsAttempts: true,
    isComplete: true,
  },
  '189fbc0efef68684': {
    lesson: '04-ask-all-at-once',
    from: '62aa102d7ef94916',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      2: { 'Which question it answers': 'Which request it belongs to' },
      3: { 'The place of song.mp3': 'The location of song.mp3' },
    },
    keepsAttempts: true,
    isComplete: true,
  },
  b028875ada0380ef: {
    lesson: '05-one-crash-four-victims',
    from: 'fb56a10077483a3d',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      2: { 'Yes, the answers are right': 'Yes, the results are correct' },
      3: { 'To look for another superpeer': 'Switching to another superpeer' },
      4: { 'A longer way for searches': 'More hops for each search' },
    },
    keepsAttempts: true,
    isComplete: true,
  },
  b2113e824aed83d6: {
    lesson: '06-not-noticed-yet',
    from: 'db4d435cc9d084db',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      2: { 'Never, for this text': 'Never, for this request', 'At the next try': 'At the next attempt' },
      3: {
        'To ask the agent again': 'Asking the agent again',
        'More patience': 'More retries',
        'A third node': 'A third service',
      },
      4: { 'That of one node': 'That of one service' },
    },
    keepsAttempts: true,
    isComplete: true,
  },
  '5d8b189cedd35ede': {
    lesson: '07-no-answer-is-not-a-no',
    from: '10c439c90ade56ce',
    steps: [0, 1, 2, 3, 4],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  '10c439c90ade56ce': {
    lesson: '07-no-answer-is-not-a-no',
    from: 'b2224bc4b4d75763',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      0: { 'The text is lost': 'The request is lost', 'It was refused': 'The request was refused' },
      1: { 'It is saved too': 'It is executed too' },
      3: { 'Yes, if no client tries twice': 'Yes, if no client retries' },
    },
    keepsAttempts: false,
    isComplete: false,
  },
  '6024634ca4ec5f37': {
    lesson: '08-a-rumor-spreads',
    from: 'b5709baf955adc2a',
    steps: [0, 1, 2, 3, 4],
    reworded: { 2: { 'Most messages are wasted': 'Most messages are redundant' } },
    keepsAttempts: true,
    isComplete: true,
  },
  '5dae8f20ee8bbfb4': {
    lesson: '09-dead-or-only-silent',
    from: 'ef16e597c26b45de',
    steps: [0, 1, 2, 3, 4],
    reworded: {},
    keepsAttempts: false,
    isComplete: false,
  },
  ef16e597c26b45de: {
    lesson: '09-dead-or-only-silent',
    from: 'e9dc18353df67a37',
    steps: [0, 1, 2, 3, 4],
    reworded: {
      2: {
        'That all others are dead': 'That all others have crashed',
        'That its cable is broken': 'That it is partitioned',
      },
      3: {
        'Take n3 for alive again': 'Stop suspecting n3',
        'Ignore n3 for good': 'Suspect n3 permanently',
        'Take n3 and n4 for alive': 'Stop suspecting n3 and n4',
      },
      4: { 'No time is long enough': 'No timeout is long enough' },
    },
    keepsAttempts: false,
    isComplete: false,
  },
  '67d3140ce5962d2d': {
    lesson: '10-which-one-1-gossip',
    from: '1f025e119e69d426',
    steps: [0],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  '7011cdef51e13f24': {
    lesson: '10-which-one-2-news',
    from: 'f3dbbaaccd34eaa2',
    steps: [0],
    reworded: { 0: { 'A node': 'A service' } },
    keepsAttempts: true,
    isComplete: true,
  },
  c758286bb3e65a3e: {
    lesson: '10-which-one-3-chord',
    from: '5ad78cbb769b765a',
    steps: [0],
    reworded: { 0: { 'Half a question': 'Half a hop' } },
    keepsAttempts: true,
    isComplete: true,
  },
  '4d3392a111769299': {
    lesson: '10-which-one-4-superpeers',
    from: 'c879deeed2dfd62c',
    steps: [0],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  '0dd075a2d442d6d5': {
    lesson: '10-which-one-5-supernodes',
    from: '7beccd61622fa129',
    steps: [0],
    reworded: { 0: { 'Find another guide': 'Fail over to another supernode', 'Know all files': 'Index all files' } },
    keepsAttempts: true,
    isComplete: true,
  },
  f47f167ca7d99b24: {
    lesson: 'chord-broken-ring',
    from: 'dffa3bedc85731f7',
    steps: [0, 3],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  '24d5cd0cb243b904': {
    lesson: 'gossip-zombie',
    from: '6e20e7ffe3a5f47f',
    steps: [1],
    reworded: {},
    keepsAttempts: true,
    isComplete: true,
  },
  // The other famous bugs ask none of their old questions.
  '48b2729451188b15': {
    lesson: 'raft-two-removals',
    from: '5808d1096b14c0c1',
    steps: [1],
    renumbered: { 1: 2 },
    reworded: {},
    keepsAttempts: false,
    isComplete: false,
  },
};
