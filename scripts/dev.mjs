// `node --import ./scripts/dev.mjs FILE.ts` runs a script of the developers: it installs missing
// packages first, and then lets Node load TypeScript.

import { dirname } from 'node:path';
import { ensureInstalled } from './ensure-installed.mjs';

const code = await ensureInstalled(dirname(import.meta.dirname), 'all');
if (code !== 0) process.exit(code);
await import('./typescript.mjs');
