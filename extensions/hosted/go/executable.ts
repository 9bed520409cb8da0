/** What a compiled Go program says about its source. It needs no Go. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Begins the build information that Go's linker writes. */
const BUILD_INFO = Buffer.from('\xff Go buildinf:', 'latin1');

export function isGoExecutable(bytes: Buffer): boolean {
  return bytes.includes(BUILD_INFO);
}

/**
 * The file with `func main`, among the paths that the executable keeps for stack traces. Null if it
 * was built with `-trimpath` or on another host.
 */
export function findMainSource(bytes: Buffer): string | null {
  const texts = bytes.toString('utf8').split('\0');
  const paths = texts.filter((text) => text.startsWith('/') && text.endsWith('.go'));
  const runtime = paths.find((path) => path.endsWith('/runtime/proc.go'));
  const standardLibrary = runtime && `${dirname(dirname(runtime))}/`;
  return paths.find((path) => !(standardLibrary && path.startsWith(standardLibrary)) && hasMain(path)) ?? null;
}

function hasMain(path: string): boolean {
  return existsSync(path) && /^func main\(/m.test(readFileSync(path, 'utf8'));
}
