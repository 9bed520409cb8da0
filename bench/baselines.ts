/** Other programs that do work comparable to a row's. */
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { execute, ROOT } from './installation.ts';
import { measureCommand, type Sample, type Setup } from './measure.ts';

/** PHOLD and push-pull averaging, for Peerscope and for PeerSim; and two models of Chord for PeerSim. */
export const MODELS = join(ROOT, 'bench/scenarios/models');

/** Measures a script of `bench/`. Bundling it is not counted. */
export function measureScript(file: string, args: readonly string[], setup: Setup): Promise<Sample> {
  const outfile = join(setup.scratch, 'script.mjs');
  buildSync({ entryPoints: [join(ROOT, 'bench', file)], outfile, bundle: true, format: 'esm', platform: 'node' });
  return measureProgram(['node', outfile, ...args], setup);
}

/** Measures a model in PeerSim's event-driven engine. Compiling it is not counted. */
export function measurePeerSim(jars: string, model: string, args: readonly string[], setup: Setup): Promise<Sample> {
  const classPath = `${setup.scratch}:${jars}/*`;
  execute(MODELS, 'javac', '-cp', classPath, '-d', setup.scratch, 'Phold.java', 'Chord.java', 'FullChord.java');
  return measureProgram(['java', '-cp', classPath, 'peersim.Simulator', join(MODELS, `${model}.cfg`), ...args], setup);
}

/** The work is the last line that the program prints. */
async function measureProgram(command: readonly string[], setup: Setup): Promise<Sample> {
  const installation = { ...setup.installation, command };
  const { metrics, stdout, code } = await measureCommand([], { ...setup, installation });
  if (code !== 0) throw new Error(`${command.join(' ')} ended with exit code ${code}`);
  return { metrics, work: stdout.trim().split('\n').at(-1) ?? '' };
}
