// `npm run check imports`: which folder imports which, by the rules in `.dependency-cruiser.mjs`; with `--json` for
// programs. The tool's own command refuses Node 20, although it runs there.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { cruise } from 'dependency-cruiser';

const FOLDERS = ['sim', 'protocols', 'extensions', 'lib', 'player', 'loader', 'cli', 'tui', 'test', 'bench', 'scripts'];

const { default: settings } = await import(pathToFileURL('.dependency-cruiser.mjs').href);
const { options, ...ruleSet } = settings;
const outputType = process.argv.includes('--json') ? 'json' : 'err-long';
const { output, exitCode } = await cruise(FOLDERS.filter(existsSync), {
  ...options,
  ruleSet,
  validate: true,
  outputType,
});
console.log(String(output).trim());
process.exitCode = exitCode > 0 ? 1 : 0;
