/** The data of the run in an HTML file from the command `page`; null for any other text. */
export function extractEmbeddedRun(text: string): unknown {
  if (!text.startsWith('<!doctype html>')) return null;
  const [, run] = /<script type="application\/json" id="run">(.*?)<\/script>/s.exec(text) ?? [];
  return run === undefined ? null : JSON.parse(run);
}
