/** The `CITATION.cff` of a study; see citation-file-format.github.io. */
import { parse, stringify } from 'yaml';
import { orNull } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import type { Env } from '../../../loader/process/user.ts';
import { readText } from '../../../loader/read.ts';

export const CITATION = 'CITATION.cff';

export interface Citation {
  readonly title: string;
  /** The version of Peerscope that wrote the results. */
  readonly version: string;
  /** The hash of its code. */
  readonly code: string;
  /** The version of Node. */
  readonly node: string;
}

export function formatCitation({ title, version, code, node }: Citation): string {
  return stringify({
    'cff-version': '1.2.0',
    message: 'Please cite this study with the simulator that made it.',
    type: 'dataset',
    title,
    authors: [{ name: 'The authors of the study' }],
    references: [
      {
        type: 'software',
        title: 'Peerscope',
        version,
        authors: [{ name: 'The Peerscope authors' }],
        notes: `code ${code}, Node ${node}`,
      },
    ],
  });
}

/** Null if the folder has none that names Peerscope's code. Its authors may have added references. */
export function readCitation(folder: string, env: Env): Citation | null {
  return orNull(() => {
    const { title, references } = parse(readText(portableJoin(folder, CITATION), env), { logLevel: 'error' });
    for (const { version, notes } of references) {
      const [, code, node] = /^code (\w+), Node (\S+)/.exec(notes) ?? [];
      if (code !== undefined && typeof version === 'string') return { title, version, code, node };
    }
    return null;
  });
}
