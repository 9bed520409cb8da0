// For both counters. Each node has its own sum in seq-kv, and a read adds them all.
const node = require('./node.cjs');

let own = 0;
let reads = 0;
let lastWrite = Promise.resolve();

const store = (body) => node.ask('seq-kv', body);

node.serve({
  async add({ delta }) {
    own += node.bug === 'only grows' ? Math.abs(delta) : delta;
    // One write at a time: the network may reorder two, and the older sum would win.
    lastWrite = lastWrite.then(() => store({ type: 'write', key: node.name, value: own }));
    await lastWrite;
  },
  async read() {
    // After a write that changes something, seq-kv shows this node no older version.
    if (node.bug !== 'reads the past') await store({ type: 'write', key: `${node.name} reads`, value: ++reads });
    const sums = await Promise.all(node.all.map((key) => store({ type: 'read', key })));
    return { value: sums.reduce((total, { value = 0 }) => total + value, 0) };
  },
});
