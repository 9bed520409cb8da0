/**
 * All requests that the worker serves. To add one, write its handler in a file of its own and list
 * it here: the types of `call` in the UI follow from the handler's signature.
 *
 * A handler gets the request's fields, the worker's state, and `emit`, which sends an update while
 * the request is in progress. What it returns or throws settles the caller's promise. Requests,
 * updates and results must be serializable by `postMessage`.
 */

import { loadLessonDraft, pauseAndLocate, validateDraftStop, visitStop, writeLesson } from './author.ts';
import { captureFile, captureRun } from './capture.ts';
import { exportAnswers, exportBranch, exportRecording } from './downloads.ts';
import { exportScenario } from './editor/export.ts';
import { complete, diagnose, hover, listTraits } from './editor/service.ts';
import { judgeEdit } from './editor/verdict.ts';
import { nextFrame } from './frames.ts';
import { gradeFile, readAssignments, startGrading } from './grading.ts';
import { computeOutline } from './outline.ts';
import { preview } from './preview.ts';
import { act, openSession, setFilter, setRoomForPanes } from './session.ts';
import { actSideBySide, inheritFaults, listCommonHosts, openSideBySide } from './side-by-side.ts';
import { solve } from './solve.ts';
import type { WorkerState } from './state.ts';
import { thumbnail } from './thumbnail.ts';

const HANDLERS = {
  // The run on the screen
  open: openSession,
  act,
  nextFrame,
  filter: setFilter,
  setRoomForPanes,
  exportRecording,
  exportBranch,
  exportAnswers,
  captureRun,
  captureFile,
  // Several runs side by side
  openSideBySide,
  actSideBySide,
  inheritFaults,
  listCommonHosts,
  // Writing a lesson about that run
  pauseAndLocate,
  loadLessonDraft,
  visitStop,
  validateDraftStop,
  writeLesson,
  // Whole runs in the background
  outline: computeOutline,
  preview,
  thumbnail,
  solve,
  // The scenario editor
  diagnose,
  complete,
  hover,
  listTraits,
  judgeEdit,
  exportScenario,
  // The homework of a class
  readAssignments,
  startGrading,
  gradeFile,
};

type Handlers = typeof HANDLERS;
type Handler<Update> = (request: never, state: WorkerState, emit: (update: Update) => void) => unknown;

export type RequestKind = keyof Handlers;
export type Request<Kind extends RequestKind = RequestKind> = {
  [Each in Kind]: { readonly kind: Each } & Parameters<Handlers[Each]>[0];
}[Kind];
export type Update<Kind extends RequestKind> = Handlers[Kind] extends Handler<infer Emitted> ? Emitted : never;
export type Result<Kind extends RequestKind> = Awaited<ReturnType<Handlers[Kind]>>;

/** From the UI to the worker. */
export interface CallMessage {
  /** Unique within one worker. Each reply repeats it. */
  readonly id: number;
  readonly request: Request;
}

/** From the worker to the UI: any number of updates, then one result or one error. */
export type ReplyMessage = { readonly id: number } & (
  | { readonly update: unknown }
  | { readonly result: unknown }
  | { readonly error: string }
);

export function handle(request: Request, state: WorkerState, emit: (update: unknown) => void): unknown {
  const handler: Handler<unknown> = HANDLERS[request.kind];
  // The compiler cannot see that `kind` selects both the handler and the request's type.
  return handler(request as never, state, emit);
}
