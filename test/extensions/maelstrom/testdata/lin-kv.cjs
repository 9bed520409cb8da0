// n0 has all the data. The others pass each request on with its client as the sender.
const node = require('./node.cjs');

const data = new Map();

function apply({ type, key, value, from, to }) {
  if (type !== 'write' && !data.has(key)) return node.error(20);
  if (type === 'read') return { value: data.get(key) };
  if (type === 'cas' && (data.get(key) !== from || node.bug === 'never swaps')) return node.error(22);
  data.set(key, type === 'cas' ? to : value);
  return {};
}

function handle(body, message) {
  if (node.bug !== 'service' && (node.name === 'n0' || (node.bug === 'reads locally' && body.type === 'read')))
    return apply(body);
  if (node.bug === 'reads locally') apply(body);
  console.log(JSON.stringify({ ...message, dest: node.bug === 'service' ? 'lin-kv' : 'n0' }));
  return null;
}

node.serve({ read: handle, write: handle, cas: handle });
