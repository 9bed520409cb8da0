// Short names for the files and locations of transcripts.

import { idFor } from '../../support/protocols/supernode/harness.ts';

export const sought = (name: string) => ({ id: idFor(name), name });

/** The locations of the processes 3 and 4 of the demonstration. */
export const at3 = (name: string) => `http://host-3:8000/files/${name}`;
export const at4 = (name: string) => `http://host-3:8001/files/${name}`;

/** The ids of the usual files as `#a`. */
export function withNames(text: string): string {
  return ['own', 'a', 'b', 'c'].reduce((now, name) => now.replaceAll(idFor(name), `#${name}`), text);
}
