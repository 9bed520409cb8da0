// Strictly serializable: the whole database is one value in lin-kv, which a compare-and-set replaces.
const node = require('./node.cjs');

const { bug } = node;
let cached = {};

node.serve({
  async txn({ txn }) {
    const isReadOnly = txn.every(([action]) => action === 'r');
    const load = async () => (await node.ask('lin-kv', { type: 'read', key: 'root' })).value ?? {};
    const from = bug === 'caches reads' && isReadOnly ? cached : await load();
    const to = { ...from };
    const done = txn.map(([action, key, value]) => {
      if (action === 'r') return [action, key, (bug === 'reads its snapshot' ? from : to)[key] ?? null];
      to[key] = [...(to[key] ?? []), ...(bug === 'appends twice' ? [value, value] : [value])];
      return [action, key, value];
    });
    if (isReadOnly) return { txn: done };
    const write = bug === 'overwrites' ? { type: 'write', value: to } : { type: 'cas', from, to };
    const { type } = await node.ask('lin-kv', { ...write, key: 'root', create_if_not_exists: true });
    if (type === 'error') return node.error(30);
    cached = to;
    return { txn: done };
  },
});
