/**
 * `npm run papers`: runs the studies that repeat published tables and figures, and counts the results
 * that are within their bands, inconclusive, or outside.
 * `npm run papers -- table-2` runs those with these words in their name. Runs
 * that an earlier call has made are not repeated.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { runProgram } from '../cli/program.ts';
import { EXIT, type ExitCode } from '../cli/shell/exit-code.ts';
import { processShell } from '../cli/shell/shell.ts';
import { table } from '../cli/text/layout.ts';
import * as extensions from '../extensions/index.ts';
import { defaultFolder } from '../extensions/study/cli/folder.ts';

const FOLDER = 'scenarios/studies/papers';

const names = readdirSync(FOLDER).map((file) => basename(file, '.yaml'));
const wanted = process.argv.slice(2).join('-').replaceAll(' ', '-').toLowerCase();
const chosen = names.filter((name) => wanted === '' || `-${name}-`.includes(`-${wanted}-`));
if (chosen.length === 0) {
  console.error(`No study is called "${wanted}", expected words of: ${names.join(', ')}`);
  process.exit(EXIT.wrongInput);
}

const shell = processShell(extensions);
const rows: (readonly string[])[] = [];
const all: { readonly reference: string; readonly verdicts: readonly string[] }[] = [];
let worst: ExitCode = EXIT.ok;
for (const name of chosen) {
  const file = `${FOLDER}/${name}.yaml`;
  const started = performance.now();
  const code = await runProgram(['study', file], shell);
  // Interrupted, or something else that the next study would meet too.
  if (code !== EXIT.ok && code !== EXIT.expectationFailed) process.exit(code);
  worst = code === EXIT.ok ? worst : code;
  const seconds = (performance.now() - started) / 1000;
  const [reference, verdicts] = [readReference(file), readVerdicts(`${defaultFolder(file)}/results.csv`)];
  all.push({ reference, verdicts });
  rows.push([name, reference, ...countVerdicts(verdicts), `${seconds.toFixed(0)} s`]);
  console.log();
}
for (const [reference, studies] of [...Map.groupBy(all, (each) => each.reference), ['', all] as const])
  rows.push(['total', reference, ...countVerdicts(studies.flatMap(({ verdicts }) => verdicts)), '']);
const head = ['study', 'compared with', 'within', 'inconclusive', 'outside', 'time'];
console.log(table([head, ...rows], ['left', 'left', 'right', 'right', 'right', 'right'], 0, 80).join('\n'));
process.exitCode = worst;

/** What kind of values the study's `source` names. Only a table or figure is a paper's measurement. */
function readReference(file: string): string {
  const [source] = /^source:.*/m.exec(readFileSync(file, 'utf8')) ?? [''];
  if (/, (table|figure) /.test(source)) return 'a paper';
  return source.includes('program') ? 'another program' : 'a formula';
}

/** The column `within the band`, which only the warnings follow. */
function readVerdicts(file: string): readonly string[] {
  return [...readFileSync(file, 'utf8').matchAll(/,(yes|inconclusive|no),[^,\n]*$/gm)].map(([, verdict]) => verdict);
}

function countVerdicts(verdicts: readonly string[]): readonly string[] {
  return ['yes', 'inconclusive', 'no'].map((wanted) => String(verdicts.filter((each) => each === wanted).length));
}
