// Programs that must return the same in the real Node, on loopback, and in a simulation.
const dgram = require('node:dgram');
const dns = require('node:dns');
const net = require('node:net');
const { pipeline, finished } = require('node:stream/promises');
const { setTimeout: sleep } = require('node:timers/promises');
const { promisify } = require('node:util');

const host = '127.0.0.1';
const next = (emitter, name) => new Promise((resolve) => emitter.once(name, (...args) => resolve(args)));
const describe = (error) => error && [error instanceof Error, error.name, error.code, error.syscall];
const failure = async (emitter) => describe((await next(emitter, 'error'))[0]);
const callBack = (call) =>
  new Promise((resolve) => call((error, ...rest) => resolve([describe(error) ?? null, ...rest])));

function thrownBy(...calls) {
  return calls.map((call) => {
    try {
      call();
      return 'nothing';
    } catch (error) {
      return describe(error);
    }
  });
}

/** The events of a socket until it closes. Adjacent data is joined. */
async function watch(socket, reads = true) {
  const events = [];
  for (const name of ['connect', 'ready', 'end', 'timeout']) socket.on(name, () => events.push(name));
  socket.on('error', (error) => events.push(describe(error)));
  if (reads) socket.on('data', (data) => events.push({ data: (events.at(-1)?.data ? events.pop().data : '') + data }));
  const [hadError] = await next(socket, 'close');
  return [...events, { hadError }];
}

async function listen(...args) {
  const server = net.createServer(...args).listen(0, host);
  await next(server, 'listening');
  return { server, port: server.address().port };
}

async function pair(clientOptions = {}, serverOptions = {}) {
  const { server, port } = await listen(serverOptions);
  const a = net.connect({ port, host, ...clientOptions });
  const [[b]] = await Promise.all([next(server, 'connection'), next(a, 'ready')]);
  return { a, b, server, port };
}

/** A port that no socket uses. */
async function findFreePort() {
  const { server, port } = await listen();
  await next(server.close(), 'close');
  return port;
}

/** Whether a connection opens, or a server listens. The socket stays open. */
const attempt = (socket) =>
  Promise.race([failure(socket), ...['connect', 'listening'].map((name) => next(socket, name).then(() => name))]);
const connectFrom = (localPort, port, more) => attempt(net.connect({ host, port, localPort, ...more }));
const listenAt = (port) => attempt(net.createServer().listen(port, host));

/** What both ends see after an action. */
const both =
  (act, ...options) =>
  async () => {
    const { a, b } = await pair(...options);
    return Promise.all([
      watch(a),
      watch(b),
      Promise.resolve(act(a, b)).then((result) => (result instanceof net.Socket ? null : result)),
    ]);
  };

async function bind(options = {}, port = 0) {
  const socket = dgram.createSocket({ type: 'udp4', ...options }).bind(port, host);
  await next(socket, 'listening');
  return [socket, socket.address().port];
}

const udpSend = (send) => async () => {
  const [[a, from], [b, to]] = [await bind(), await bind()];
  const [sent, [data, remote]] = await Promise.all([callBack((done) => send(a, to, done)), next(b, 'message')]);
  return [sent, Buffer.isBuffer(data), String(data), { ...remote, port: remote.port === from }];
};

const halfOpen = { allowHalfOpen: true };
const stateOf = (s) => [s.readyState, s.connecting, s.pending, s.destroyed, s.bytesRead, s.bytesWritten];

module.exports = {
  async 'the address of the peer outlasts a close only if it was read'() {
    const { a, b } = await pair();
    const before = a.remoteAddress;
    await Promise.all([a, b].map((socket) => next(socket.destroy(), 'close')));
    return [before, a.remoteAddress, typeof b.remoteAddress, typeof b.remotePort];
  },
  async 'a second connect while the first is pending'() {
    const { port } = await listen((socket) => socket.on('error', () => {}));
    return failure(new net.Socket().connect(port, host).connect(port, host));
  },
  'joining a group before the socket is bound'() {
    const [early, hasty] = [dgram.createSocket('udp4'), dgram.createSocket('udp4').bind(0, host)];
    for (const socket of [early, hasty]) socket.addMembership('239.255.1.1', host);
    return Promise.all([early.bind(0, host), hasty].map(failure));
  },
  'end closes both directions': both((a) => a.end('bye')),
  'the server ends first': both((_, b) => b.end('bye')),
  'a half-closed connection carries the response': both(
    (a, b) => {
      a.end('request');
      b.on('end', () => setTimeout(() => b.end(`${b.readyState} ${a.readyState}`), 20));
    },
    {},
    halfOpen,
  ),
  'destroy delivers what was written': both((a) => a.write('last') && a.destroy()),
  'destroy with an error': both((a) => a.destroy(new RangeError('own'))),
  'destroySoon does not wait for the peer': both(
    (a, b) => {
      a.write('last');
      a.on('close', () => b.end()).destroySoon();
    },
    {},
    halfOpen,
  ),
  'resetAndDestroy by the client': both((a) => a.resetAndDestroy()),
  'resetAndDestroy by the server': both((_, b) => b.resetAndDestroy()),
  'a write after end': both((a) => callBack((done) => a.end().write('x', done))),
  'a write after destroy': both((a) => callBack((done) => a.destroy().write('x', done))),
  'a write in the handler of end': both((a, b) => a.end() && b.on('end', () => b.write('late'))),
  'a write after the peer has ended': both(async (a, b) => {
    a.end();
    await next(b, 'close');
    return callBack((done) => b.write('x', done));
  }),
  'writes to a closed peer': both(
    async (a, b) => {
      a.destroy();
      await next(b, 'end');
      while (!b.destroyed) await sleep(10, b.write('x'));
    },
    {},
    halfOpen,
  ),
  'encodings, cork and typed arrays': both((a, b) => {
    b.setEncoding('utf8');
    a.cork();
    a.write('6869', 'hex');
    a.write('');
    a.write(new Uint8Array([33]));
    a.end('€'.repeat(2000));
  }),
  'an idle timeout leaves the socket open': both((a) => a.setTimeout(20, () => a.setTimeout(0).end('still open'))),
  'a cancelled timeout': both((a) => a.setTimeout(5).setTimeout(0) && sleep(30).then(() => a.end())),
  'options that change no data': both((a) => a.setNoDelay().setKeepAlive(true, 1000).unref().ref().end('x')),
  'finished resolves': both((a) => finished(a.end())),
  async 'the option timeout'() {
    const { port } = await listen();
    const socket = net.connect({ port, host, timeout: 20 });
    return [await next(socket, 'timeout'), socket.timeout, socket.destroyed];
  },
  async 'a write and an end before the connection'() {
    const { port } = await listen((socket) => socket.pipe(socket));
    return watch(net.createConnection(String(port), host).end('early'));
  },
  async 'destroy before the connection'() {
    const socket = net.connect((await listen()).port, host);
    return Promise.all([callBack((done) => socket.write('x', done)), watch(socket.destroy())]);
  },
  async 'a port without a listener refuses'() {
    const { server, port } = await listen();
    server.close();
    const socket = net.connect(port, host);
    const [events, [error]] = await Promise.all([watch(socket), next(socket, 'error')]);
    return [events, error.address, error.port === port, error.message.replace(port, 'PORT')];
  },
  async 'a closed socket connects again'() {
    const { port } = await listen((socket) => socket.end('hello'));
    const socket = new net.Socket();
    return [await watch(socket.connect(port, host)), await watch(socket.connect(port, host))];
  },
  async 'a signal aborts a socket'() {
    const controller = new AbortController();
    const { a, b } = await pair({ signal: controller.signal });
    return Promise.all([watch(a), watch(b), controller.abort()]);
  },
  async 'a socket that nobody reads ends'() {
    const { a, b } = await pair();
    return Promise.all([watch(a.end(), false), watch(b, false)]);
  },
  async 'closing with unread data resets'() {
    const { a, b } = await pair({}, { pauseOnConnect: true });
    await sleep(50, a.write('unread'));
    return [b.isPaused(), b.destroy().bytesRead, await watch(a)];
  },
  async 'back-pressure stops a writer until the peer reads'() {
    const { a, b } = await pair();
    let written = 0;
    do {
      a.write(Buffer.alloc(200_000));
      written += 200_000;
      await sleep(5);
    } while (a.writableLength < 600_000);
    const blocked = [a.writableNeedDrain, b.bytesRead < written];
    await Promise.all([next(a, 'drain').then(() => a.end()), next(b.resume(), 'end')]);
    return [blocked, b.bytesRead === written];
  },
  async 'a pipeline echoes a megabyte'() {
    const { a, b } = await pair();
    const sent = Buffer.alloc(1e6, 'seven b');
    const [chunks] = await Promise.all([a.toArray(), pipeline([sent], a), pipeline(b, b)]);
    return Buffer.concat(chunks).equals(sent);
  },
  async 'the states of a socket'() {
    const { port } = await listen((socket) => socket.resume().end('abc'));
    const socket = net.Socket();
    const states = [stateOf(socket), socket.address(), stateOf(socket.connect(port, host)), socket.remoteAddress];
    socket.write('é');
    socket.on('connect', () => states.push(stateOf(socket)));
    await watch(socket);
    return [...states, stateOf(socket)];
  },
  async 'the addresses of both ends'() {
    const { a, b, server, port } = await pair({ localAddress: host });
    const ports = [a.remotePort === port, b.localPort === port, a.localPort === b.remotePort, b.server === server];
    const others = (s) => [s.localAddress, s.localFamily, s.remoteAddress, s.remoteFamily, { ...s.address(), port: 0 }];
    return [ports, others(a), others(b), { ...server.address(), port: 0 }, b instanceof net.Socket];
  },
  async 'the option lookup'() {
    const lookup = (_name, _options, done) => setImmediate(done, null, host, 4);
    const socket = net.connect({ port: (await listen()).port, host: 'own.invalid', family: 4, lookup });
    return Promise.all([next(socket, 'lookup'), next(socket, 'connect')]);
  },
  'a write without a connection': () => callBack((done) => new net.Socket().on('error', () => {}).write('x', done)),
  async 'a server closes after its last connection'() {
    const { a, server } = await pair();
    const events = [await promisify(server.getConnections).call(server), server.listening];
    events.push(server.close((error) => events.push('closed', error)).listening, server.address());
    await sleep(20);
    events.push('ends');
    a.end();
    await next(server, 'close');
    return [events, await callBack((done) => server.close(done))];
  },
  async 'a port is in use until its server closes'() {
    const { server, port } = await listen();
    const other = new net.Server();
    const error = await failure(other.listen({ port, host }));
    server.close();
    return [error, await callBack((done) => other.listen(port, host, 5, done))];
  },
  async 'localPort: the port of a server is taken, except at another address'() {
    const [own, other] = [await listen(), await listen()];
    return [
      await connectFrom(own.port, other.port),
      await connectFrom(own.port, other.port, { localAddress: '127.0.0.2' }),
    ];
  },
  async 'localPort: one port connects to two servers, but to each only once'() {
    const [first, second, port] = [await listen(), await listen(), await findFreePort()];
    return [
      await connectFrom(port, first.port),
      await connectFrom(port, second.port),
      await connectFrom(port, first.port),
    ];
  },
  async 'localPort: a server can listen on it afterwards, as hole punching needs'() {
    const [other, port] = [await listen(), await findFreePort()];
    return [await connectFrom(port, other.port), await listenAt(port), await attempt(net.connect(port, host))];
  },
  async 'localPort: a port that connect has chosen is taken'() {
    const [{ a }, other] = [await pair(), await listen()];
    return [await connectFrom(a.localPort, other.port), await listenAt(a.localPort)];
  },
  async 'localPort: the port of a closed server is free, although its connection is open'() {
    const [{ server, port }, other] = [await pair(), await listen()];
    server.close();
    return [await connectFrom(port, other.port), await listenAt(port)];
  },
  async 'a simultaneous open: a socket connects to its own port, and reads what it writes'() {
    const port = await findFreePort();
    return watch(net.connect({ host, port, localPort: port }).end('echo'));
  },
  async 'two sockets of one host that connect to each other are refused'() {
    const { server, port: one } = await listen();
    const other = await findFreePort();
    await next(server.close(), 'close');
    return Promise.all([connectFrom(one, other), connectFrom(other, one)]);
  },
  async 'maxConnections drops the next connection'() {
    const { server, port } = await pair();
    server.maxConnections = 1;
    const [[dropped], events] = await Promise.all([next(server, 'drop'), watch(net.connect(port, host))]);
    return [Object.keys(dropped), events];
  },
  async 'a signal closes a server'() {
    const controller = new AbortController();
    const server = net.createServer().listen({ port: 0, host, signal: controller.signal }, () => controller.abort());
    return [await next(server, 'close'), server.listening];
  },
  async 'wrong arguments of net'() {
    const { a, server } = await pair();
    return thrownBy(
      () => net.connect(),
      () => net.connect(70_000, host),
      () => net.createServer().listen(-1, host),
      () => net.createServer(5),
      () => server.listen(0, host),
      () => a.write(5),
      () => a.setTimeout(-1),
      () => a.setTimeout('1'),
    );
  },

  'UDP: a string': udpSend((socket, port, done) => socket.send('é', port, host, done)),
  'UDP: the default address': udpSend((socket, port, done) => socket.send('x', port, done)),
  'UDP: a range': udpSend((socket, port, done) => socket.send(Buffer.from('abcd'), 1, 2, port, host, done)),
  'UDP: a list': udpSend((socket, port, done) => socket.send(['a', new Uint8Array([98])], port, host, done)),
  'UDP: an empty datagram': udpSend((socket, port, done) => socket.send('', port, host, done)),
  'UDP: connected': udpSend((socket, port, done) => socket.connect(port, host, () => socket.send('abc', 1, 1, done))),
  async 'UDP: a send waits for the bind'() {
    const [b, port] = await bind();
    const a = dgram.createSocket('udp4').bind({ address: host });
    a.send('x', port, host, () => a.close());
    return String((await next(b, 'message'))[0]);
  },
  async 'UDP: a connected socket hears only its peer'() {
    const [[a, portA], [b, portB], [c]] = [await bind(), await bind(), await bind()];
    await callBack((done) => a.connect(portB, done));
    c.send('stranger', portA, host, () => b.send('peer', portA, host));
    const [data] = await next(a, 'message');
    return [
      String(data),
      a.remoteAddress().port === portB,
      thrownBy(
        () => a.connect(portB),
        () => a.disconnect(),
        () => a.disconnect(),
      ),
    ];
  },
  async 'UDP: a datagram that is too long'() {
    const [socket, port] = await bind();
    return callBack((done) => socket.send(Buffer.alloc(65_508), port, host, done));
  },
  async 'UDP: a port in use, and reuseAddr'() {
    const [, port] = await bind({ reuseAddr: true });
    return [
      await failure(dgram.createSocket('udp4').bind(port, host)),
      (await bind({ reuseAddr: true }, port))[1] === port,
    ];
  },
  async 'UDP: a signal closes the socket'() {
    const controller = new AbortController();
    const [s, port] = await bind({ signal: controller.signal });
    controller.abort();
    return [
      await next(s, 'close'),
      thrownBy(
        () => s.close(),
        () => s.address(),
        () => s.send('x', port, host),
      ),
    ];
  },
  async 'UDP: options'() {
    const [s] = await bind({ recvBufferSize: 10_000 });
    s.setSendBufferSize(20_000);
    return [
      s.type,
      s.setTTL(5),
      s.setMulticastTTL(0),
      s.getRecvBufferSize(),
      s.getSendBufferSize(),
      s.getSendQueueSize(),
    ];
  },
  async 'UDP: wrong arguments'() {
    const [s, port] = await bind();
    return thrownBy(
      () => dgram.createSocket('tcp'),
      () => dgram.createSocket('udp4').address(),
      () => dgram.createSocket('udp4').setBroadcast(true),
      () => s.bind(0, host),
      () => s.send(5, port, host),
      () => s.send('x', 0, host),
      () => s.send('x', port, 5),
      () => s.send('x', 0, 2, port, host),
      () => s.setTTL(0),
      () => s.setTTL('1'),
      () => s.addMembership(host),
      () => s.remoteAddress(),
    );
  },

  async 'a server and a UDP socket close when they are disposed, once'() {
    const { server } = await listen();
    const socket = dgram.createSocket('udp4').bind(0, host);
    await next(socket, 'listening');
    const events = [];
    for (const resource of [server, socket]) {
      resource.on('close', () => events.push('close'));
      for (const _ of [1, 2]) events.push(String(await resource[Symbol.asyncDispose]()));
    }
    return [events, server.listening];
  },

  'dns.lookup': () =>
    Promise.all([
      callBack((done) => dns.lookup(host, done)),
      callBack((done) => dns.lookup('::1', { all: true }, done)),
      callBack((done) => dns.lookup('localhost', 4, done)),
      dns.promises.lookup('localhost', { family: 4 }),
      promisify(dns.lookup)(host),
      require('node:dns/promises').lookup(host, { all: true }),
      thrownBy(
        () => dns.lookup(5, () => {}),
        () => dns.lookup(host),
        () => dns.lookup(host, 5, () => {}),
      ),
    ]),
};
