/** The data of the run in a page that `page` wrote; null for any other text. */
export function extractEmbeddedRun(text: string): unknown {
  if (!text.startsWith('<!doctype html>')) return null;
  const [, run] = /<script type="application\/json" id="run">(.*?)<\/script>/s.exec(text) ?? [];
  return run === undefined ? null : JSON.parse(run);
}
