/** A linearizable key-value store: each key is a register with read, write and compare-and-set. */
import { z } from 'zod';
import { linearizable, type SequentialModel } from '../../../sim/protocol.ts';
import type { Rule } from '../history.ts';
import { canonicalJson } from '../json.ts';
import { ERROR } from '../protocol.ts';
import { operationText, outcomeText } from '../texts.ts';
import type { Operation, Outcome } from '../types.ts';
import { drawKey } from './keys.ts';
import { ANY, type Draw, type Workload } from './workload.ts';

/** Each request with an unknown result can double the search, so a key gets only a few. */
const REQUESTS_PER_KEY = 30;

/** The errors that say something about the value. */
function isResult({ kind }: Operation, outcome: Outcome): boolean {
  if (outcome.kind !== 'refused' || kind === 'write') return false;
  return outcome.code === ERROR.noSuchKey || (kind === 'cas' && outcome.code === ERROR.preconditionFailed);
}

/** The state is the value as JSON; that of a missing key is `null`. */
const register: SequentialModel<string, Operation, Outcome> = {
  initial: 'null',
  key: (state) => state,
  part: ({ key }) => `key ${key}`,
  isUnknown: ({ kind }) => kind === 'unknown',
  reads: ({ kind }, outcome) => kind === 'read' || outcome?.kind === 'refused',
  step(state, operation, outcome) {
    const matches = state === canonicalJson(operation.from);
    if (outcome?.kind === 'refused') {
      const isPossible = operation.kind === 'read' ? state === 'null' : !matches;
      return isPossible || !isResult(operation, outcome) ? state : null;
    }
    if (operation.kind === 'write') return canonicalJson(operation.value);
    if (operation.kind === 'cas') return matches ? canonicalJson(operation.to) : null;
    return outcome?.kind !== 'ok' || canonicalJson(outcome.body.value) === state ? state : null;
  },
};

const key = z.int().min(0).describe('The key.');
const value = z.int().describe('A value.');
const drawValue = ({ random }: Draw) => random.int(5);
const drawKeyField = (draw: Draw) => ({ key: drawKey(draw, REQUESTS_PER_KEY).key });

export const linKv: Workload = {
  description: 'A linearizable key-value store.',
  operations: {
    read: { description: 'Reads a key.', share: 0.5, fields: { key }, response: { value: ANY }, draw: drawKeyField },
    write: {
      description: 'Sets a key.',
      share: 1 / 6,
      fields: { key, value },
      response: {},
      draw: (draw) => ({ ...drawKeyField(draw), value: drawValue(draw) }),
    },
    cas: {
      description: 'Sets a key if it has the expected value.',
      share: 1 / 3,
      fields: { key, from: value, to: value },
      response: {},
      draw: (draw) => ({ ...drawKeyField(draw), from: drawValue(draw), to: drawValue(draw) }),
    },
  },
  usedKeys: (operation) => [operation.key as number],
  isResult,
  rules: {
    linearizable: {
      ...(linearizable<string, Operation, Outcome>(register, {
        operation: operationText,
        outcome: outcomeText,
      }) as Rule),
      touchedBy: () => false,
    },
  },
};
