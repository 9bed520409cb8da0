import { expect, test } from 'vitest';
import { runSockets } from '../../support/sockets.ts';

test('a server that takes each read for one message sees messages joined and split, by the seed', () => {
  const server = "net.createServer((socket) => socket.on('data', (data) => see(String(data)))).listen(80)";
  const client = "const s = net.connect(80, 'n-0'); setInterval(() => s.write('<first>') && s.write('<second>'), 1000)";
  const [reads, others] = [1, 2].map((seed) => runSockets([server, client], { seed, duration: '40.5s' })[0]);
  expect(reads.join('')).toBe('<first><second>'.repeat(40));
  expect(reads).toContain('<first><second>');
  expect(reads).toContainEqual(expect.stringMatching(/^<f?i?r?$/));
  expect(others).not.toEqual(reads);
});
