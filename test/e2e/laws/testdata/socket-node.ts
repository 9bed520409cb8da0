/** `write` opens a connection to `to` if need be. `answer` writes to each connection that this node has accepted. */
import net from 'node:net';

export default function start(host) {
  const [opened, accepted] = [new Map(), new Set()];
  const watch = (socket, onClose) =>
    socket
      .on('error', () => {})
      .on('close', onClose)
      .resume();
  net.createServer((socket) => accepted.add(watch(socket, () => accepted.delete(socket)))).listen(4000);
  host.onOperation(({ kind, to, bytes }) => {
    const data = Buffer.alloc(Math.min(bytes, 4000));
    if (kind === 'answer') for (const socket of accepted) socket.write(data);
    else if (kind === 'end') opened.get(to)?.end();
    else
      opened
        .getOrInsertComputed(to, () => watch(net.connect(4000, `10.0.0.${to + 1}`), () => opened.delete(to)))
        .write(data);
    return { kind: 'done' };
  });
}
