// Read committed and always available: a transaction runs on one node, and others get its writes.
const node = require('./node.cjs');

const { bug } = node;
const data = new Map();

async function run(txn) {
  const done = [];
  for (const [action, key, value] of txn) {
    // Others see the writes of a transaction that waits.
    if (bug === 'interleaves') await node.sleep(Math.random() * 20);
    if (action === 'w') data.set(key, bug === 'invents' ? -value : value);
    done.push([action, key, action === 'r' ? (data.get(key) ?? null) : value]);
  }
  return done;
}

node.serve({
  async txn({ txn }) {
    const done = await run(txn);
    if (bug === 'aborts without undo' && txn.length === 4) return node.error(30);
    const writes = txn.filter(([action]) => action === 'w');
    if (writes.length > 0) for (const other of node.others) node.send(other, { type: 'replicate', writes });
    return { txn: bug === 'drops writes' ? done.filter(([action]) => action === 'r') : done };
  },
  replicate: ({ writes }) => run(writes),
});
