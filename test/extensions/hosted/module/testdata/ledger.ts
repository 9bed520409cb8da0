// A module that uses all of its host: datagrams, requests, storage, timers and the clock.
export default async function run(host) {
  let total = (await host.storage.get('total')) ?? 0;
  const heard = new Map<string, number>();
  host.view(() => ({ total, heard: Object.fromEntries(heard) }));
  setInterval(() => {
    for (const peer of host.peers) host.send(peer, { kind: 'heartbeat', at: Date.now(), bytes: Uint8Array.of(total) });
  }, 700);
  host.onMessage(({ at }, from) => heard.set(from, at));
  host.onRequest(async () => {
    total++;
    try {
      await Promise.all([host.storage.set('total', total), host.storage.set('at', Date.now())]);
      return { kind: 'ok' };
    } catch (error) {
      return { kind: error.code };
    }
  });
  host.onOperation(async () => {
    const results = await Promise.allSettled(host.nodes.map((node) => host.request(node, { kind: 'add' })));
    return { kind: 'added', results: results.map((each) => each.value?.kind ?? each.reason.reason) };
  });
}
