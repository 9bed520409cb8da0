/**
 * The file system that Go's `syscall` package calls. It has the standard streams, and no files. A
 * file that is created is taken for a log, and its lines go to stderr.
 */
import { read, writeSync } from 'node:fs';

type Callback = (error: Error | null, result?: unknown) => void;

const constants = {
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DIRECTORY: 65536,
};

const STREAMS = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

/** By descriptor: its path. */
const opened = [...STREAMS];

/** Go looks only at the code. */
const noSuchFile = () => Object.assign(new Error('no such file'), { code: 'ENOENT' });

/** Ends the node. An error could be ignored, and the user would never see the reason. */
function refuse(what: string): never {
  const advice = 'keep the state in memory, or in a service such as lin-kv';
  writeSync(2, `\nfatal error: ${what} is not available in a simulation: ${advice}\n`);
  return process.exit(1);
}

const STATUS = {
  ...Object.fromEntries('dev ino nlink uid gid rdev size blksize blocks'.split(' ').map((name) => [name, 0])),
  atimeMs: 0,
  mtimeMs: 0,
  ctimeMs: 0,
  mode: 0o10600,
  isDirectory: () => false,
};

const succeed = (...args: unknown[]) => (args.at(-1) as Callback)(null);
const failAsMissing = (...args: unknown[]) => (args.at(-1) as Callback)(noSuchFile());

const supported = {
  constants,
  writeSync,
  open(path: string, flags: number, _mode: number, done: Callback) {
    if (!path.startsWith('/dev/')) {
      const isWritten = (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
      if (!isWritten) return opened.includes(path) ? refuse(`reading back the file ${path}`) : done(noSuchFile());
      if (!opened.includes(path)) writeSync(2, `peerscope: ${path} is not written: its lines go to stderr\n`);
    }
    done(null, opened.push(path) - 1);
  },
  read(fd: number, buffer: Uint8Array, offset: number, length: number, _position: unknown, done: Callback) {
    if (opened[fd] !== STREAMS[0]) refuse(`reading the file ${opened[fd]}`);
    read(0, buffer, offset, length, null, done);
  },
  write(fd: number, buffer: Uint8Array, _offset: number, length: number, _position: unknown, done: Callback) {
    if (opened[fd] !== '/dev/null') writeSync(opened[fd] === STREAMS[1] ? 1 : 2, buffer);
    done(null, length);
  },
  fstat: (_fd: number, done: Callback) => done(null, STATUS),
  close: succeed,
  fsync: succeed,
  // For the folder of a log.
  mkdir: succeed,
  stat: failAsMissing,
  lstat: failAsMissing,
  readlink: failAsMissing,
  unlink: failAsMissing,
  rmdir: failAsMissing,
};

export const files = new Proxy(supported, {
  get: (target, name) => Reflect.get(target, name) ?? (() => refuse(`the file operation ${String(name)}`)),
});
