/** The services that every program can ask. Their addresses follow those of the nodes. */
import { ERROR } from '../protocol.ts';
import { errorBody } from './register.ts';
import type { Service } from './service.ts';
import { linKv, lwwKv, seqKv } from './stores.ts';

const linTso: Service<number> = {
  description: 'A timestamp oracle: each request gets a higher integer.',
  initial: 0,
  respond: (ts, { body }) =>
    body.type === 'ts'
      ? [{ type: 'ts_ok', ts }, ts + 1]
      : [errorBody(ERROR.notSupported, 'the only request is ts'), ts],
};

export const SERVICES: Readonly<Record<string, Service<unknown>>> = {
  'lin-kv': linKv,
  'seq-kv': seqKv,
  'lww-kv': lwwKv,
  'lin-tso': linTso,
};

export const SERVICE_NAMES = Object.keys(SERVICES);
