// What the test programs share. Each is correct, unless its argument names a bug.
const waiting = new Map();
let lastId = 0;

const node = {
  bug: process.argv[2],
  name: null,
  all: [],
  others: [],
  send: (dest, body) => console.log(JSON.stringify({ src: node.name, dest, body })),
  /** Never ends if the request or its response is lost. */
  ask: (dest, body) =>
    new Promise((resolve) => {
      waiting.set(++lastId, resolve);
      node.send(dest, { ...body, msg_id: lastId });
    }),
  error: (code) => ({ type: 'error', code }),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  /** A handler returns the fields of its response, or null for no response. */
  serve(handlers) {
    require('node:readline')
      .createInterface({ input: process.stdin })
      .on('line', async (line) => {
        const message = JSON.parse(line);
        const { src, body } = message;
        if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
        if (body.type === 'init') {
          Object.assign(node, { name: body.node_id, all: body.node_ids });
          node.others = node.all.filter((name) => name !== node.name);
        }
        const fields = await handlers[body.type]?.(body, message);
        if (fields !== null && body.msg_id !== undefined)
          node.send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
      });
  },
};

module.exports = node;
