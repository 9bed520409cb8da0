/**
 * Compares the simulator's connections with TCP on Linux, and prints the table of
 * docs/explanation/results.md. `npm run maintain -- bench-tcp reboots` plays only situations with that word.
 */
import { playOnLinux, removeNetwork } from './linux.ts';
import { playInSimulator } from './simulated.ts';
import { type Result, SITUATIONS } from './situations.ts';

const [word = ''] = process.argv.slice(2);
const chosen = SITUATIONS.filter(({ name }) => name.includes(word));
const formatResult = ({ outcome, seconds }: Result) => `${outcome}, ${seconds.toFixed(2)} s`;

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

if (chosen.length === 0)
  fail(`Expected a word of one of these situations:\n${SITUATIONS.map(({ name }) => name).join('\n')}`);
process.on('exit', removeNetwork);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));

console.log('| situation | Linux | Peerscope |\n| --- | --- | --- |');
let agreements = 0;
for (const situation of chosen) {
  const simulated = playInSimulator(situation);
  const real = await playOnLinux(situation).catch(({ message }: Error) =>
    fail(`${message}\nThis comparison needs Linux, root, iproute2 and nftables.`),
  );
  if (real.outcome === simulated.outcome) agreements++;
  console.log(`| ${situation.name} | ${formatResult(real)} | ${formatResult(simulated)} |`);
}
console.log(`\n${agreements} of ${chosen.length} outcomes agree.`);
