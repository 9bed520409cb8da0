/** Words as a shell splits them, with single or double quotes. */
export function splitWords(line: string): readonly string[] {
  return [...line.matchAll(/(['"])(.*?)\1|(\S+)/gs)].map(([, , quoted, plain]) => quoted ?? plain);
}
