/**
 * The sabotage matrix: a pass must be earned. A row is a system or a circumstance that must not
 * give a plain pass, and a column is a way to get a verdict. Each cell fails, is undecided, warns by
 * name, or says why it does not apply. Correct systems are rows too.
 */
import { afterAll, describe, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { isFull, sample } from '../../support/long.ts';
import { type Circumstance, COLUMNS, withProgress } from './columns.ts';

afterAll(stopProcesses);

type Column = keyof typeof COLUMNS;
/** An exit code with what the output says, or the reason why the cell does not apply. */
type Cell = { readonly code: number; readonly says: RegExp } | string;

const fails = (says: RegExp) => ({ code: 1, says });
const undecided = fails;
const refuses = (says: RegExp) => ({ code: 2, says });
const warns = (says: RegExp) => ({ code: 0, says });
const PASSES = { code: 0, says: /^(?!.*(overdue|succeeded|unserved|undecided|not checked|nothing checks))/i };

const everywhere = (cell: Cell) =>
  Object.fromEntries(Object.keys(COLUMNS).map((column) => [column, cell])) as Record<Column, Cell>;

/** A system that stops serving fails where progress is expected, and gets a warning elsewhere. */
const stalls = (violation: RegExp, warning: RegExp) => ({
  ...everywhere(fails(violation)),
  run: warns(warning),
  hunt: warns(/Nothing checks progress/),
  fuzz: warns(warning),
  study: warns(warning),
  check: warns(/of 2 operations succeeded/),
  verify: 'It compares runs, and judges none: a stalled system is deterministic too.',
});

const LEFT_OUT = warns(/leave out \d+ operations without a result, because nothing expects "progress"/);
const FAILS_HALF = {
  ...everywhere(fails(/ended without a result/)),
  run: warns(/✗ (wrong|no result)/),
  hunt: LEFT_OUT,
  fuzz: LEFT_OUT,
  study: LEFT_OUT,
  check: warns(/1 of 2 operations succeeded/),
  verify: 'It compares runs, and judges none.',
  'maelstrom test': warns(/availability 5\d/),
};

/** A built-in system that fails half of these operations, with one of its invariants. */
const halfOf = (system: string, operation: string, invariant: string) => ({
  scenario: {
    system,
    nodes: 3,
    workload: [{ [operation]: { every: '1s', from: '5s' } }],
    expect: [{ [invariant]: 'always' }],
  },
  cells: {
    ...FAILS_HALF,
    check: 'The row of the small system covers it, since it counts the successes in the same way for each system.',
    'live + progress': 'The row of the small system covers it.',
    'maelstrom test': 'It tests programs, and no built-in system.',
  },
});

const CORRECT = { ...everywhere(PASSES), hunt: warns(/No violation in 3 runs/) };

const ROWS: Record<string, Circumstance & { readonly cells: Record<Column, Cell> }> = {
  'is correct': { cells: CORRECT },
  'is correct, with a fault and a watch that waits for ever': {
    scenario: {
      workload: [{ ask: { rate: '2/s' } }, { watch: { every: '10s' } }],
      faults: [{ at: '5s', pause: { nodes: 'any', for: '15s' } }],
    },
    options: { faults: ['pause', 'isolate'] },
    cells: {
      ...CORRECT,
      check: 'It explores no pauses.',
      'live + progress': refuses(/cannot make the fault "pause"/),
      'maelstrom test': 'No workload has a watch.',
    },
  },
  'never answers': {
    scenario: { config: { sabotage: 'hangs' } },
    cells: {
      ...stalls(/ask at \S+ is overdue/, /no operation succeeded/i),
      'maelstrom test': fails(/no generate succeeded/),
    },
  },
  'stops halfway': {
    scenario: { config: { sabotage: 'hangs', after: 25 } },
    cells: { ...stalls(/ask at \S+ is overdue/, /overdue/), 'maelstrom test': warns(/stopped serving/) },
  },
  'refuses everything': {
    scenario: { config: { sabotage: 'refuses' } },
    cells: {
      ...stalls(/no new ask succeeds/, /no operation succeeded/i),
      'maelstrom test': fails(/no generate succeeded/),
    },
  },
  'fails half of its operations': { scenario: { system: 'halfSaboteurs' }, cells: FAILS_HALF },
  'is Chord, and fails half of its lookups': halfOf('halfChord', 'lookup', 'at least one ring'),
  'is gossip, and fails half of its queries': halfOf('halfGossip', 'whoHas', 'no fabrication'),
  'is the news cluster, and fails half of its reads': halfOf('halfNews', 'read', 'nothing outlives its area'),
  'has supernodes, and fails half of its searches': halfOf('halfSupernode', 'search', 'no wrong location'),
  'has superpeers, and fails half of its searches': halfOf('halfSuperpeer', 'search', 'no wrong peer'),
  "throws on a peer's message": {
    scenario: { config: { sabotage: 'throws' } },
    cells: everywhere(fails(/on purpose/)),
  },
  'dies unasked': {
    scenario: { config: { sabotage: 'dies', after: 15 } },
    cells: {
      ...stalls(/no new ask succeeds/, /no process was running/i),
      'maelstrom test': fails(/exit/),
    },
  },
  'swallows the refusal of an API': {
    scenario: { system: 'swallowers', workload: [] },
    cells: {
      ...everywhere(warns(/execSync/)),
      'run + progress': undecided(/execSync/),
      'hunt + progress': undecided(/execSync/),
      'fuzz + progress': undecided(/execSync/),
      check: refuses(/does not work for ordinary code/),
      verify: 'It compares runs, and the refusal is the same in each.',
      'live + progress': refuses(/ordinary code/),
    },
  },
  'has a budget that ends first': {
    flags: {
      run: ['--until', '5s'],
      hunt: ['--events', '20'],
      check: ['--states', '3'],
      study: ['--shard', '1/2'],
      verify: ['--events', '20'],
    },
    options: { seconds: 0 },
    cells: {
      ...everywhere(undecided(/undecided/)),
      run: undecided(/Stopped at.*is undecided/),
      'run + progress': undecided(/Stopped at.*are undecided/),
      study: warns(/incomplete|shard/i),
      verify: warns(/up to --events 20/),
      'live + progress': 'It has no budget. A signal ends it with the exit code of that signal.',
      'maelstrom test': 'It has no budget: --time-limit is the length of the workload.',
    },
  },
  'has nothing to compare': {
    scenario: { workload: [], expect: [] },
    flags: { verify: ['--sample', '5'], maelstrom: ['--rate', '0.001', '--time-limit', '2'] },
    cells: {
      ...everywhere(undecided(/not checked: no operation/)),
      run: warns(/expects nothing/),
      hunt: warns(/Nothing checks progress/),
      fuzz: warns(/could not have failed/),
      check: refuses(/nothing to check/),
      study: warns(/expects nothing/),
      verify: refuses(/there is no journal/),
      'maelstrom test': undecided(/Undecided/),
    },
  },
  'has a metric without samples': {
    scenario: { expect: [{ safe: 'always' }, { detours: { max: { 'at most': 1 } } }] },
    flags: { maelstrom: ['--rate', '0.001', '--time-limit', '2', '--availability', '0.9'] },
    cells: {
      ...everywhere(undecided(/nothing was measured/)),
      hunt: warns(/ignores metrics: "detours/),
      'hunt + progress': warns(/ignores metrics: "detours/),
      fuzz: 'It takes no bounds on metrics.',
      'fuzz + progress': 'It takes no bounds on metrics.',
      check: warns(/not checked: detours/),
      study: warns(/undecided, which counts as not met/),
      verify: 'It evaluates no expectations.',
      'maelstrom test': undecided(/Undecided/),
    },
  },
};

/** These columns start threads or shrink, so `.ci/run` takes one of them for each row. */
const SLOW_COLUMNS = ['hunt', 'hunt + progress', 'fuzz + progress', 'study', 'verify'];

function isSelected(row: string, column: Column): boolean {
  // A live cell takes six seconds of real time.
  if (column === 'live + progress') return isFull;
  return !SLOW_COLUMNS.includes(column) || sample(Object.keys(ROWS), column, SLOW_COLUMNS).includes(row);
}

describe.each(Object.entries(ROWS))('a system that %s', (name, row) => {
  for (const [column, cell] of Object.entries(row.cells) as [Column, Cell][]) {
    if (typeof cell === 'string' || !isSelected(name, column)) continue;
    test(column, async () => {
      const { code, text } = await COLUMNS[column](row);
      expect({ code, says: text.replace(/\s+/g, ' ') }).toEqual({
        code: cell.code,
        says: expect.stringMatching(cell.says),
      });
    });
  }
});

describe.each(Object.entries(ROWS).filter(([name]) => name.includes('fails half')))('a system that %s', (_, row) => {
  test('also violates "correct results" alone', async () => {
    // By then gossip has spread its first versions, so only the missing results remain.
    const { code, text } = await COLUMNS.run(withProgress(row, 'correct results', '20s'));
    expect({ code, text }).toEqual({ code: 1, text: expect.stringMatching(/ended\s+without\s+a\s+result/) });
  });
});
