/** The errors of system calls, with the numbers that Node gives them on Linux. */
import { type CodedError, createError } from '../node/errors.ts';

const NUMBERS = {
  EBADF: -9,
  EACCES: -13,
  EINVAL: -22,
  EPIPE: -32,
  EMSGSIZE: -90,
  EAFNOSUPPORT: -97,
  EADDRINUSE: -98,
  EADDRNOTAVAIL: -99,
  ENETUNREACH: -101,
  ECONNRESET: -104,
  EISCONN: -106,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
  EHOSTUNREACH: -113,
  EALREADY: -114,
  ECANCELED: -125,
  ENOTFOUND: -3008,
};

export type ErrorCode = keyof typeof NUMBERS;

type Target = { readonly address: string; readonly port: number } | { readonly hostname: string };

export function createSystemError(syscall: string, code: ErrorCode, target?: Target): CodedError {
  const where = target === undefined ? '' : ` ${Object.values(target).join(':')}`;
  return createError(Error, code, `${syscall} ${code}${where}`, { errno: NUMBERS[code], syscall, ...target });
}

/** A port may be a number or a numeric string. */
export function parsePort(value: unknown, min = 0): number {
  const port = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  if (typeof port === 'number' && Number.isInteger(port) && port >= min && port <= 0xffff) return port;
  throw createError(RangeError, 'ERR_SOCKET_BAD_PORT', `the port must be from ${min} to 65535, not ${String(value)}`);
}
