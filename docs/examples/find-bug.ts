import { explain, minimize, search } from 'peerscope';
import { register } from './register.ts';

const { result, runs, counterexample } = await search(register, {
  variant: 'half',
  duration: '10s',
  workload: [{ read: { rate: '5/s' } }, { write: { rate: '2/s' } }],
  expect: [{ linearizable: 'always' }],
  hunt: { nodes: [2, 6], loss: '5%' },
});
console.log(`${result} after ${runs} runs`);
if (counterexample !== null) {
  const small = await minimize(register, counterexample.scenario);
  const { summary } = await explain(register, small.scenario);
  console.log([`${small.events.before} events became ${small.events.after}`, ...summary].join('\n'));
}
