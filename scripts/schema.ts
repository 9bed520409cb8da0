// `npm run schema` writes the JSON Schema of scenarios, which editors use to complete and explain.
// With --check it writes nothing, and fails if the file is out of date.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { systems } from '../protocols/registry.ts';
import { schemaText } from '../sim/scenario/language/json-schema.ts';

const file = fileURLToPath(new URL('../scenarios/scenario.schema.json', import.meta.url));
const schema = schemaText(systems);
// Git may have changed the line endings.
const written = existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r\n', '\n') : null;

if (!process.argv.includes('--check')) {
  writeFileSync(file, schema);
} else if (written !== schema) {
  console.error('scenarios/scenario.schema.json is out of date: npm run schema updates it');
  process.exitCode = 1;
}
