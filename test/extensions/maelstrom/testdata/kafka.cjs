// Each log is a list in lin-kv. The offset of a message is twice its index, so there are gaps.
const node = require('./node.cjs');

const { bug } = node;
const read = async (key) => (await node.ask('lin-kv', { type: 'read', key })).value;

/** Tries until no other node has changed the value in between. @returns the new value. */
async function update(key, change) {
  for (;;) {
    const from = await read(key);
    const to = change(from);
    const write = bug === 'overwrites' ? { type: 'write', value: to } : { type: 'cas', from, to };
    if ((await node.ask('lin-kv', { ...write, key, create_if_not_exists: true })).type !== 'error') return to;
  }
}

async function poll(key, from) {
  const log = (await read(key)) ?? [];
  const pairs = log.map((msg, index) => [2 * index, bug === 'invents' ? -msg : msg]);
  const wanted = pairs.filter(([offset]) => offset >= from || bug === 'ignores the offset').slice(0, 5);
  if (bug === 'reverses') return wanted.reverse();
  if (bug === 'skips') return wanted.slice(1);
  return bug === 'returns nothing' ? [] : wanted;
}

async function mapKeys(keys, load) {
  const entries = await Promise.all(keys.map(async (key) => [key, await load(key)]));
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

node.serve({
  async send({ key, msg }) {
    const log = await update(key, (old = []) => (bug === 'appends twice' ? [...old, msg, msg] : [...old, msg]));
    if (bug === 'commits by itself') await update(`committed ${key}`, () => 2 * log.length);
    return { offset: bug === 'counts down' ? 1000 - log.length : 2 * (log.length - 1) };
  },
  poll: async ({ offsets }) => ({ msgs: await mapKeys(Object.keys(offsets), (key) => poll(key, offsets[key])) }),
  async commit_offsets({ offsets }) {
    await mapKeys(Object.keys(offsets), (key) => update(`committed ${key}`, (old = 0) => Math.max(old, offsets[key])));
  },
  list_committed_offsets: async ({ keys }) => ({ offsets: await mapKeys(keys, (key) => read(`committed ${key}`)) }),
});
