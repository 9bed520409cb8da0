import { expect, test } from 'vitest';
import { explained, questionIn } from '../../support/sim/why.ts';
import { planSockets } from '../support/sockets.ts';

test('a counterexample shows a connection opening, stalling and failing, and none of its bytes', async () => {
  const server = 'net.createServer((socket) => socket.resume()).listen(80)';
  const client = "const socket = net.connect(80, 'n-0'); setInterval(() => socket.write('secret'), 100)";
  const faults = { at: '5s', crashHost: { nodes: 0, restart: 'after 2s' } };
  const plan = planSockets([server, client], { duration: '20s', faults });
  const { steps } = explained(plan, await questionIn(plan));
  const text = steps.flatMap((step) => [step.text, ...step.details]).join('\n');
  expect(text).toMatch(/connection opens.*crash host.*connection stalls.*connection \d+>80 to n-0 fails \(reset\)/s);
  expect(text).not.toContain('resumes');
  expect(text).not.toContain(Buffer.from('secret').toString('hex'));
});
