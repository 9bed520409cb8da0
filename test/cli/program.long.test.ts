import { expect, test } from 'vitest';
import { createProgram } from '../../cli/program.ts';
import { sim } from '../support/cli/fake-shell.ts';
import { withShell } from '../support/cli/outside.ts';
import { compareTranscript, copiedFolder } from './transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'measured.yaml': FEW.replace('latency: 10ms', 'matrix: { file: delays.csv, unit: ms }'),
  'delays.csv': '0,10\n10,0\n',
  'odd/list.yaml': '- a\n',
  'odd/cut.yaml': 'system: [greeters\n',
  'odd/empty.yaml': '',
  'odd/short.yml': 'system: greeters\n',
  'odd/folder.yaml/notes.txt': '',
});

test('arguments that are invalid or in conflict', () =>
  compareTranscript(`${import.meta.dirname}/testdata/arguments.txt`, { env }));

test('each command is proposed after a typing mistake', async () => {
  const { result: program } = await withShell((shell) => createProgram(shell, () => {}));
  for (const name of [...program.commands.map((command) => command.name()), 'help'])
    expect((await sim([`${name}x`], { env })).err).toContain(`did you mean the command "${name}"?`);
});
