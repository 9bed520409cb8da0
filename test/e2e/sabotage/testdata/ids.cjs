// An id server for `maelstrom test`, with the sabotage that its argument names.
const node = require('../../../extensions/maelstrom/testdata/node.cjs');

const after = Number(process.argv[3]);
let asked = 0;

node.serve({
  async generate() {
    const id = [node.name, asked];
    const sabotage = asked++ < after ? 'none' : node.bug;
    if (sabotage === 'hangs') return null;
    if (sabotage === 'refuses' || (sabotage === 'half' && asked % 2 === 0)) return node.error(11);
    if (sabotage === 'dies') process.exit(0);
    try {
      if (sabotage === 'swallows') require('node:child_process').execSync('true');
    } catch {
      // The program goes on without the API.
    }
    await node.ask(node.others[0], { type: 'ping' });
    return { id };
  },
  ping() {
    if (node.bug === 'throws') throw new Error('on purpose');
  },
});
