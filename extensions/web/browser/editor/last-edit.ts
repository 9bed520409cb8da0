/** The seed and the overrides take precedence over the text, but only until the user edits their keys there. */
import { type Document, parseDocument } from 'yaml';
import type { RunData } from '../../../../player/recording/run-data.ts';

type Edits = Pick<RunData, 'seed' | 'overrides'>;

export class LastEdit {
  private previous: Document;
  /** A syntax error may hide a key for a while. Its return is no edit. */
  private lastValid: Document;

  constructor(text: string) {
    this.previous = parseDocument(text);
    this.lastValid = this.previous;
  }

  /** Call it for each change of the text. @returns what removes the edits that this change replaces. */
  follow(text: string): (edits: Edits) => Edits {
    const [now, earlier] = [parseDocument(text), [this.previous, this.lastValid]];
    this.previous = now;
    if (now.errors.length === 0) this.lastValid = now;
    const isEdited = (path: string) => {
      const value = readValue(now, path);
      return value !== null && earlier.every((each) => readValue(each, path) !== value);
    };
    return ({ seed, overrides }) => ({
      seed: isEdited('seed') ? null : seed,
      overrides: overrides.filter((edit) => !isEdited(edit.split('=')[0].trim())),
    });
  }
}

function readValue(document: Document, path: string): string | null {
  const value = document.getIn(path.split('.'));
  return value == null ? null : JSON.stringify(value);
}
