// Importing this stops the command on a Node that is too old, which would otherwise fail later with an
// error that looks like a bug. The npm package has a copy. Keep to syntax that Node 14 can parse.

const [major, minor] = process.versions.node.split('.').map(Number);

if (major < 20 || (major === 20 && minor < 20)) {
  console.error(`Peerscope needs Node 20.20 or newer, and this is Node ${process.versions.node}.`);
  console.error('  hint: we recommend Node 24, from https://nodejs.org/en/download');
  // Earlier releases of Node 20 are not tested, but have what most commands need.
  if (major < 20) process.exit(2);
}
