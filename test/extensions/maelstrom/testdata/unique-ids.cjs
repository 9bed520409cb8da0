const node = require('./node.cjs');

let count = 0;

node.serve({
  generate() {
    count++;
    if (node.bug === 'refuses' || (node.bug === 'refuses some' && count % 2 === 0)) return node.error(11);
    return { id: node.bug === 'counts alone' ? count : [node.name, count] };
  },
});
