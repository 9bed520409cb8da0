const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'there is no such file',
  EISDIR: 'it is a directory',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ENOSPC: 'no space left on the device',
  EROFS: 'the file system is read-only',
  EMFILE: 'too many open files',
  EEXIST: 'a file with this name exists now',
  EIO: 'the device reports an error',
  EDQUOT: 'your disk quota is full',
  EFBIG: 'the file has reached the size limit',
  EPIPE: 'the reader has closed it',
  ECONNREFUSED: 'no server answers there',
  ENOTFOUND: 'there is no such host',
  EAI_AGAIN: 'the name of the host cannot be looked up',
};

/** An error of the operating system in words. */
export function reasonOf(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return REASONS[code ?? ''] ?? message;
}

/** Why a file could not be written. If something is missing, it is the directory. */
export function reasonNotWritten(error: unknown): string {
  return reasonOf(error).replace('no such file', 'no such directory');
}
