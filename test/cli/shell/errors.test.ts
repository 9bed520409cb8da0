import { expect, test } from 'vitest';
import { describeError, describeWriteFailure, InputError, toInputError } from '../../../cli/shell/errors.ts';
import { SetupError } from '../../../sim/index.ts';

test('errors of the operating system are told in words', () => {
  const codes = `ENOENT ENOTDIR EISDIR EACCES EPERM ENOSPC EROFS EMFILE EEXIST EIO EDQUOT EFBIG EPIPE ECONNREFUSED
    ENOTFOUND EAI_AGAIN`.split(/\s+/);
  expect(codes.map((code) => `${code}: ${describeError({ code })}`)).toMatchInlineSnapshot(`
    [
      "ENOENT: there is no such file",
      "ENOTDIR: there is no such file",
      "EISDIR: it is a directory",
      "EACCES: permission denied",
      "EPERM: permission denied",
      "ENOSPC: no space left on the device",
      "EROFS: the file system is read-only",
      "EMFILE: too many open files",
      "EEXIST: a file with this name exists now",
      "EIO: the device reports an error",
      "EDQUOT: your disk quota is full",
      "EFBIG: the file has reached the size limit",
      "EPIPE: the reader has closed it",
      "ECONNREFUSED: no server answers there",
      "ENOTFOUND: there is no such host",
      "EAI_AGAIN: the name of the host cannot be looked up",
    ]
  `);
  expect(describeError(new Error('another one'))).toBe('another one');
  expect(describeWriteFailure({ code: 'ENOENT' })).toBe('there is no such directory');
});

test('a refusal has its place in the scenario', () => {
  expect(toInputError(new SetupError('too many'), 'a.yaml')).toEqual(new InputError('a.yaml: too many'));
});
