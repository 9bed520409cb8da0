import { expect, test } from 'vitest';
import { loadText } from '../../support/load-text.ts';

test.each([
  ['news', 10, 'services: 10000, replicas: 1000', '10,000,000 replicas'],
  ['news', 10, 'users: 1000000, areas: 100, subscriptions: 100', '100,000,000 subscriptions'],
  ['chord', 200_000, 'virtualNodes: 64', '12,800,000 virtual nodes'],
  ['chord', 6_000, 'files: { perPeer: 10000 }', '60,000,000 files'],
  ['gossip', 6_000, 'files: 10000, catalogue: 10000', '60,000,000 files'],
  ['supernode', 6_000, 'filesPerNode: 10000, catalogue: 10000', '60,000,000 files'],
  ['superpeer', 6_000, 'numFiles: 10000, catalogue: 10000', '60,000,000 files'],
])('%s with %i nodes and %s is refused', (system, nodes, config, total) => {
  expect(() => loadText(`{ system: ${system}, duration: 1s, nodes: ${nodes}, config: { ${config} } }`)).toThrow(
    `that makes ${total} in all`,
  );
});
