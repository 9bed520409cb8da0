/**
 * The data of the run in an HTML file from the command `page`, also after a browser has saved it
 * again; null for any other text. @throws SyntaxError if the data is damaged.
 */
export function extractEmbeddedRun(text: string): unknown {
  if (!/^\s*<(!doctype html|!--|html)/i.test(text)) return null;
  const start = text.indexOf(START);
  if (start < 0) return null;
  return JSON.parse(text.slice(start + START.length, Math.max(0, text.indexOf('</script>', start))));
}

const START = '<script type="application/json" id="run">';
