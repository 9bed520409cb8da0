/**
 * Finds the output of a step in the cheapest way: in the tree of known histories, in a recording,
 * or by running the code. So going back, and the common beginning of similar runs, cost no process.
 */
import { explainUnavailable } from '../../sim/contract/hosting.ts';
import { emptyHistory, extendHistory, type History, nextId, type Origin, type StepInput } from './history.ts';
import { repeatStep, runStep } from './processes.ts';
import { type Output, ProgramError } from './program.ts';

/** A branch is forgotten after one to two times this much of other steps, unless it is used. */
const MEMO_BYTES = 16_000_000;

/**
 * The roots of trees, and the first steps of later branches; `History.next` leads on from them. It
 * has two generations, so that memory does not grow from run to run.
 */
class Memo {
  private current = new Map<string, History>();
  private previous = new Map<string, History>();
  private bytes = 0;

  get(key: string): History | undefined {
    const found = this.current.get(key) ?? this.previous.get(key);
    if (found !== undefined) this.current.set(key, found);
    return found;
  }

  set(key: string, history: History): void {
    this.current.set(key, history);
  }

  count(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes < MEMO_BYTES) return;
    this.previous = this.current;
    this.current = new Map();
    this.bytes = 0;
  }
}

const memo = new Memo();

/** The empty history of a process. */
export function findRoot(origin: Origin): History {
  const root = emptyHistory(origin);
  // A recording may come from other code, so its outputs must not reach other runs.
  if (origin.recorded !== null) return root;
  const key = `${origin.program.identity} ${origin.launch.hashSeed} ${root.id}`;
  const known = memo.get(key);
  if (known === undefined) memo.set(key, root);
  return known ?? root;
}

/** The history after one more step. @param rerunsCode whether to run even a known step. */
export function advance(history: History, input: StepInput, rerunsCode: boolean): History {
  const id = nextId(history, input);
  const known = history.next === null || history.next.id === id ? history.next : memo.get(id);
  if (known?.parent === history) return rerunsCode ? repeatStep(history, known) : known;
  const next = takeStep(history, id, input);
  if (history.next === null) history.next = next;
  else memo.set(id, next);
  memo.count(next.bytes - history.bytes);
  return next;
}

function takeStep(history: History, id: string, input: StepInput): History {
  const extend = (output: Output) => extendHistory(history, id, input, output);
  const { program, recorded } = history.origin;
  if (recorded !== null) {
    const output = recorded.steps.get(id);
    if (output !== undefined) return extend(output);
    const reason = explainUnavailable(program, recorded.identity);
    if (reason !== null) throw new ProgramError(`the run leaves its recording: ${reason}`);
  }
  return runStep(history, input, extend);
}
