// Starts two nodes of the program that is named, prints their process ids, and lets one of them spin.
import { writeSync } from 'node:fs';
import { loadPythonProgram } from '../../../../../extensions/hosted/python/index.ts';

const program = loadPythonProgram(process.argv[2], [], 600_000);
const nodes = [1, 2].map((seed) => program.start({ name: `n${seed}`, seed }));
writeSync(1, `${nodes.flatMap((node) => node.step(0, null).lines).join(' ')}\n`);
if (process.argv[3] === 'spin') nodes[0].step(1, 'spin');
