// Holds a command just before a write into the user's folder, until the file `go` exists beside that folder.
// The file `pause` there has a pattern, which the name of the written file or its text must match.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const { basename, join } = require('node:path');

// `new` would build the package for a minute before it writes. An empty one is written in the same way.
if (basename(process.argv[1] ?? '') === 'package.mjs') process.exit();

const folder = process.env.INIT_CWD;
const pattern = new RegExp(fs.readFileSync(join(folder, '../pause'), 'utf8'));
const { openSync, closeSync } = fs;
const opened = new Map();
let hasPaused = false;

fs.openSync = (path, ...rest) => {
  const descriptor = openSync(path, ...rest);
  opened.set(descriptor, String(path));
  return descriptor;
};

fs.closeSync = (descriptor) => {
  opened.delete(descriptor);
  closeSync(descriptor);
};

for (const name of ['writeSync', 'writeFileSync']) {
  const write = fs[name];
  fs[name] = (file, content, ...rest) => {
    const path = opened.get(file) ?? String(file);
    if (!hasPaused && path.startsWith(folder) && pattern.test(`${basename(path)}\n${content}`)) pause();
    return write(file, content, ...rest);
  };
}
syncBuiltinESMExports();

function pause() {
  hasPaused = true;
  closeSync(openSync(join(folder, '../paused'), 'w'));
  while (!fs.existsSync(join(folder, '../go'))) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
}
