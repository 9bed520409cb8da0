// For broadcast and g-set. A node sends its values to each other one, until that one has them all.
const node = require('./node.cjs');

const values = new Set();
/** For each other node, how many values it has acknowledged. */
const known = {};
let hasWaited = false;
/** The field of a read's response. Only broadcast has a topology. */
let field = 'value';

function spread() {
  for (const other of node.others) {
    const { size } = values;
    if ((known[other] ?? 0) === size) continue;
    void node.ask(other, { type: 'merge', values: [...values] }).then(() => {
      known[other] = Math.max(size, known[other] ?? 0);
    });
  }
}

function add(value) {
  if (node.bug === 'sends once') for (const other of node.others) node.send(other, { type: 'merge', values: [value] });
  values.add(node.bug === 'makes strings' ? String(value) : value);
  return node.bug === 'refuses and keeps' ? node.error(14) : {};
}

if (node.bug !== 'sends once') setInterval(spread, 1000);
setTimeout(() => {
  hasWaited = true;
}, 10_000);

node.serve({
  topology() {
    field = 'messages';
  },
  broadcast: ({ message }) => add(message),
  add: ({ element }) => add(element),
  merge(body) {
    for (const value of body.values) values.add(value);
  },
  read: () => (node.bug === 'tires' && hasWaited ? null : { [field]: [...values] }),
});
