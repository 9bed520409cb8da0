// Importing this stops the program on a Node that is too old, which would otherwise fail later with an
// error that looks like a bug. Each bundle has a copy. A module that imports this is linked
// first, so it may use only the syntax and the named imports that an old Node has.

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Peerscope needs Node 26 or newer, and this is Node ${process.versions.node}.`);
  console.error('  hint: install it from https://nodejs.org/en/download');
  process.exit(2);
}
