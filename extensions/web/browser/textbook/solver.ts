/** Turns the fields of an exercise into a run, and has a worker solve it. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { siteUrl, version } from '../hosting.ts';
import type { Solution } from '../worker/solve.ts';
import { WorkerClient } from '../worker-client.ts';
import { type Exercise, FieldError, type Fields } from './exercise.ts';

export interface Solved {
  readonly fields: Fields;
  readonly run: RunData;
  readonly solution: Solution;
}

interface SolverState {
  /** The last solution, which stays while the fields are invalid or the next one is computed. */
  readonly solved: Solved | null;
  /** A `FieldError`, or why the run failed. */
  readonly error: Error | null;
  readonly isCurrent: boolean;
}

/** Typing "26" must not solve the exercise for "2". */
const PAUSE_MS = 200;

export function useSolver(exercise: Exercise, fields: Fields): SolverState {
  const [solved, setSolved] = useState<Solved | null>(null);
  const [failure, setFailure] = useState<{ readonly text: string; readonly error: Error } | null>(null);
  const scenario = tryScenario(exercise, fields);
  const text = typeof scenario === 'string' ? scenario : null;
  const solve = useEffectEvent((text: string, worker: WorkerClient) => {
    const run = toRun(`${exercise.name}.yaml`, text);
    worker.call({ kind: 'solve', run, everyUs: exercise.everyUs, paths: exercise.paths }).then(
      (solution) => setSolved({ fields, run, solution }),
      (error: Error) => worker.isTerminated || setFailure({ text, error }),
    );
  });
  useEffect(() => {
    if (text === null) return;
    let worker: WorkerClient | undefined;
    const timer = setTimeout(() => {
      worker = new WorkerClient(siteUrl('engine.js'));
      solve(text, worker);
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      worker?.terminate();
    };
  }, [text]);
  const error = scenario instanceof FieldError ? scenario : failure?.text === text ? failure.error : null;
  return { solved, error, isCurrent: solved?.run.scenario.text === text };
}

function tryScenario(exercise: Exercise, fields: Fields): string | FieldError {
  try {
    return `title: ${exercise.title}\n${exercise.writeScenario(fields)}\n`;
  } catch (error) {
    if (error instanceof FieldError) return error;
    throw error;
  }
}

const toRun = (file: string, text: string): RunData => ({
  engine: version ?? '',
  scenario: { file, text },
  seed: null,
  overrides: [],
  recording: null,
  event: null,
  fingerprint: null,
});
