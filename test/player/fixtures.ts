/** Plain values for tests of single functions: a test gives only the fields that matter. */

import type { ShownNode, ShownScene } from '../../player/scene/shown-scene.ts';
import type { LogEntry } from '../../player/timeline/log-entry.ts';
import type { Arrow, OperationRecord } from '../../sim/index.ts';

export const entryWith = (parts: Partial<LogEntry>): LogEntry => ({
  event: 0,
  injections: 0,
  timeUs: 0,
  kind: 'message',
  process: -1,
  peer: -1,
  subject: null,
  detail: '',
  bad: false,
  rating: null,
  sequence: -1,
  cause: -1,
  operation: null,
  bornUs: 0,
  step: null,
  ...parts,
});

export const recordWith = (parts: Partial<OperationRecord>): OperationRecord => ({
  id: 0,
  issuer: 0,
  operation: { kind: 'greet', target: 1 } as never,
  startUs: 0,
  endUs: null,
  status: 'pending',
  outcome: null,
  judgement: null,
  startSequence: 0,
  scripted: false,
  ...parts,
});

export const markWith = (parts: Partial<ShownNode>): ShownNode => ({
  at: 0,
  shape: 'dot',
  state: 'up',
  word: '',
  label: parts.process === undefined ? '' : `n${parts.process}`,
  tone: 'plain',
  weight: 0,
  ...parts,
});

export const arrowWith = (from: number, to: number, parts: Partial<Arrow> = {}): Arrow => ({
  from,
  to,
  message: { kind: 'ask' },
  reply: null,
  step: 1,
  fate: 'arrived',
  isWrong: false,
  words: ['ask for a file', 'ask'],
  ...parts,
});

export const sceneWith = (parts: Partial<ShownScene>): ShownScene => ({
  form: 'circle',
  marks: [],
  arrows: [],
  now: [],
  detail: [],
  stepsBack: false,
  ...parts,
});

export const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));
