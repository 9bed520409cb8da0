/** Saves a branch as a scenario file: the original text, with the injections in its script. */

import { type Document, isMap, isSeq, type Node, parse, parseDocument, visit } from 'yaml';
import { durationText } from '../../sim/scenario/language/quantities.ts';
import { isShortVersion } from '../../sim/scenario/syntax/yaml.ts';
import { overridesFor, type Timeline } from '../playback/timeline.ts';

/** How the run differs from the scenario's file. */
export interface Edits {
  /** For example `config.stabilize=2s`, in order. */
  readonly overrides: readonly string[];
  readonly seed: string | number | undefined;
}

/**
 * The text of a scenario that gives this timeline of the run. Comments and order of the file are
 * kept.
 * @param edits the run's changes to the file; they become part of the text.
 */
export function branchScenario(text: string, timeline: Timeline, edits: Edits): string {
  const document = parseDocument(text);
  writeOutAliases(document);
  for (const override of overridesFor(timeline, edits.overrides)) {
    const equals = override.indexOf('=');
    const path = override
      .slice(0, equals)
      .split('.')
      .map((key) => key.trim());
    const written = override.slice(equals + 1);
    const value: unknown = isShortVersion(path.join('.'), written) ? written : parse(written);
    if (value === null) document.deleteIn(path);
    else document.setIn(withIndices(document, path), value);
  }
  if (edits.seed !== undefined) document.set('seed', edits.seed);
  const script = document.get('script');
  const added = timeline.injections.map(({ afterEvent, atUs, entry }) => {
    const at = atUs === undefined ? {} : { at: durationText(atUs) };
    return document.createNode({ 'after-event': afterEvent, ...at, ...entry }, { flow: true });
  });
  if (isSeq(script)) script.items.push(...added);
  else if (added.length > 0) document.set('script', document.createNode(isMap(script) ? [script, ...added] : added));
  return document.toString({ lineWidth: 0 });
}

/** Replaces YAML aliases by copies, so that an override changes only one occurrence. */
function writeOutAliases(document: Document): void {
  visit(document, {
    Alias: (_, alias) => alias.resolve(document)?.clone() as Node | undefined,
  });
  visit(document, {
    Node: (_, node) => {
      if ('anchor' in node) delete node.anchor;
    },
  });
}

/** The keys of a list are numbers. */
function withIndices(
  document: ReturnType<typeof parseDocument>,
  path: readonly string[],
): readonly (string | number)[] {
  const keys: (string | number)[] = [];
  for (const key of path) {
    const parent = keys.length === 0 ? document.contents : document.getIn(keys, true);
    keys.push(isSeq(parent) && /^\d+$/.test(key) ? Number(key) : key);
  }
  return keys;
}
