/** The page on the report: its example is what `--json` prints. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../extensions/support/shell.ts';

const [, scenario] = /```yaml\n([\s\S]*?)```/.exec(readFileSync('docs/reference/trace.md', 'utf8')) ?? [];
/** Their keys are names of roles, messages and gauges, or belong to the system. */
const TABLES = ['roles', 'sentByKind', 'droppedBy', 'state'];

async function reportOn(text: string): Promise<object> {
  const folder = mkdtempSync(join(tmpdir(), 'peerscope-'));
  try {
    writeFileSync(join(folder, 'tiny.yaml'), text);
    const env = { PEERSCOPE_COMMAND: './peerscope', INIT_CWD: folder };
    const { out } = await sim(['tiny.yaml', '--json', '--quiet'], { systems, env });
    return JSON.parse(out);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Each list and table with its first entry only. */
function abridged(value: unknown, key = ''): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.slice(0, key === 'lines' ? 2 : 1).map((entry) => abridged(entry));
  const isTable = TABLES.includes(key) || (key === 'values' && !('name' in value));
  const entries = Object.entries(value).slice(0, isTable ? 1 : undefined);
  return Object.fromEntries(entries.map(([name, entry]) => [name, abridged(entry, name)]));
}

it('shows the report of its example', async () => {
  const example = JSON.stringify(abridged(await reportOn(scenario)), null, 2);
  await expect(`${example}\n`).toMatchFileSnapshot('../../../docs/examples/report.json');
});
