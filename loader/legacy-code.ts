/**
 * Before the correction `modulesKeepValues`, the module of a user's systems lost the values of its
 * namespaces and the keys of its JSON files. A stored run may depend on that.
 */
import { isCorrected, type Versioned } from '../sim/contract/corrections.ts';
import type { Code } from '../sim/report/code.ts';
import { isRawMap } from '../sim/scenario/syntax/raw.ts';

/** These match a namespace, an import of all keys of a JSON file, and an import of `./folder/`. */
const CHANGED_FORMS = [
  /\b(?:namespace|module)\s+[\w$.]+\s*\{/,
  /(?:\*.*from|import\()\s*['"`].*\.json['"`]/,
  /(?:from|import\()\s*['"`]\.(?:\.?|.*\/\.{0,2})['"`]/,
];

/** The code as this version loads it. Most modules load the same in all versions, and stay as they are. */
export async function codeAtVersion(code: Code | null, version: Versioned): Promise<Code | null> {
  if (code?.kind !== 'module' || isCorrected(version, 'modulesKeepValues')) return code;
  const { readImportedFiles } = await import('./typescript/bundler.ts');
  // Without a working esbuild, a stored run must still open.
  const texts = await readImportedFiles(code.path).catch(() => null);
  const differs = texts === null || [...texts.values()].some((text) => CHANGED_FORMS.some((form) => form.test(text)));
  return differs ? { ...code, isLegacy: true } : code;
}

/** The `version` of a scenario whose system is not loaded yet. */
export async function readVersion(text: string, file: string, overrides: readonly string[]): Promise<Versioned> {
  if (![text, ...overrides].some((each) => each.includes('version'))) return {};
  const { parseRawScenario } = await import('../sim/scenario/load.ts');
  const { atVersion } = await import('../sim/scenario/version.ts');
  const raw = parseRawScenario(text, { file, overrides });
  return atVersion(raw.ok && isRawMap(raw.scenario) ? raw.scenario.version : undefined);
}
