// One end of the real connections: `server HOST`, or `client HOST`, which reads calls from stdin and
// prints their results. A request begins with its own size and the size of the reply.
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';

const [role, host] = process.argv.slice(2);
const PORT = 7000;
const HEADER_BYTES = 8;
/** @type {Record<string, string>} */
const OUTCOMES = { ECONNREFUSED: 'refused', ECONNRESET: 'reset', EPIPE: 'reset' };

/** @param {import('node:net').Socket} socket */
function serve(socket) {
  let header = Buffer.alloc(0);
  let received = 0;
  socket.on('error', () => {});
  socket.on('data', (/** @type {Buffer} */ chunk) => {
    if (header.length < HEADER_BYTES) header = Buffer.concat([header, chunk]);
    received += chunk.length;
    if (received >= HEADER_BYTES && received === header.readUInt32BE(0))
      socket.end(Buffer.alloc(header.readUInt32BE(4)));
  });
}

/** @param {import('./situations.ts').Call} call */
async function call({ requestBytes, replyBytes, timeoutS }) {
  const request = Buffer.alloc(requestBytes);
  request.writeUInt32BE(requestBytes, 0);
  request.writeUInt32BE(replyBytes, 4);
  const startMs = performance.now();
  const socket = connect(PORT, host);
  socket.resume().write(request);
  const outcome = await new Promise((resolve) => {
    setTimeout(resolve, 1000 * timeoutS, 'timeout');
    socket.on('end', () => resolve(socket.bytesRead === replyBytes ? 'arrives' : 'reset'));
    socket.on('error', (/** @type {NodeJS.ErrnoException} */ { code = '' }) => resolve(OUTCOMES[code] ?? code));
  });
  socket.destroy();
  return { outcome, seconds: (performance.now() - startMs) / 1000 };
}

if (role === 'server') createServer(serve).listen(PORT, host, () => console.log('ready'));
else console.log('ready');
for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(await call(JSON.parse(line))));
process.exit();
