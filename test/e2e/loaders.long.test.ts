// The extensions' two loaders get the same forms as the command's own.

import { format } from 'node:util';
import { bundleOwnSystems } from '../../extensions/web/page/own-script.ts';
import { runProgram } from '../extensions/hosted/javascript/harness.ts';
import { ERROR } from '../loader/typescript/forms.ts';
import { testForms, writeForms } from '../loader/typescript/test-forms.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';

const mains = writeForms(temporaryFolder());

testForms('hosted', mains, async (main) => {
  const { lines, exit } = runProgram(main);
  return exit?.kind === 'crash' ? ERROR : lines.join('\n');
});

testForms('page', mains, async (main) => {
  const lines: string[] = [];
  const script = new Function('$peerscope', 'console', await bundleOwnSystems(main));
  const log = (...values: unknown[]) => lines.push(format(...values));
  await new Promise((add, fail) => script({ modules: {}, add, load: (run) => run().catch(fail) }, { log }));
  return lines.join('\n');
});
