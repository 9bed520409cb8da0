/**
 * Plays a situation with the kernel's TCP. All devices, routes and rules are in four new network
 * namespaces, which have no connection to any other network:
 *
 * ```text
 * client ── router ─┬─ server
 *                   └─ rebooted     the server's address, but none of its connections
 * ```
 *
 * `tbf` limits what each host sends, and nftables drops packets in the router.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { BITS_PER_SECOND, type Fault, type Result, type Situation } from './situations.ts';

/** From the range for documentation (RFC 5737). */
const ADDRESSES = { client: '192.0.2.1', server: '192.0.2.2', rebooted: '192.0.2.2', router: '192.0.2.254' };
type Host = keyof typeof ADDRESSES;

const PEER = fileURLToPath(new URL('peer.mjs', import.meta.url));

const namespaceOf = (host: Host) => `peerscope-${process.pid}-${host}`;
const namespaces: string[] = [];
const children: ChildProcess[] = [];

export async function playOnLinux({ calls, fault }: Situation): Promise<Result> {
  try {
    createNetwork();
    const [client, server] = await Promise.all([startPeer('client'), startPeer('server'), startPeer('rebooted')]);
    const startMs = performance.now();
    const waitUntil = (seconds: number) => setTimeout(Math.max(0, startMs + 1000 * seconds - performance.now()));
    const makeCalls = async () => {
      let result = '';
      for (const call of calls) {
        await waitUntil(call.atS);
        client.child.stdin.write(`${JSON.stringify(call)}\n`);
        result = await client.readLine();
      }
      return JSON.parse(result) as Result;
    };
    const injectFault = async () => {
      if (fault === undefined) return;
      await waitUntil(fault.atS);
      beginFault(fault, server.child);
      if (fault.forS === undefined) return;
      await setTimeout(1000 * fault.forS);
      endFault(fault);
    };
    return (await Promise.all([makeCalls(), injectFault()]))[0];
  } finally {
    removeNetwork();
  }
}

function beginFault(fault: Fault, server: ChildProcess): void {
  if (fault.kind === 'crash') server.kill('SIGKILL');
  else if (fault.kind === 'halfBandwidth') limitRate('client', BITS_PER_SECOND / 2);
  else if (fault.kind === 'cutFromServer') setRule('iifname server drop');
  else if (fault.kind === 'lossToServer') setRule(`iifname client numgen random mod 100 < ${fault.percent} drop`);
  else setRule('drop');
}

function endFault({ kind }: Fault): void {
  if (kind === 'halfBandwidth') limitRate('client', BITS_PER_SECOND);
  else if (kind === 'crashHost') {
    routeTo('rebooted');
    setRule('iifname server drop');
  } else setRule('accept');
}

function createNetwork(): void {
  for (const host of Object.keys(ADDRESSES) as Host[]) {
    execFileSync('ip', ['netns', 'add', namespaceOf(host)]);
    namespaces.push(namespaceOf(host));
  }
  for (const host of ['rebooted', 'server', 'client'] as const) {
    runIn('router', `ip link add name ${host} up type veth peer name eth0 netns ${namespaceOf(host)}`);
    runIn('router', `ip address add ${ADDRESSES.router}/32 dev ${host}`);
    // With segmentation offload, the router would drop many segments as one packet.
    runIn(host, 'ip link set eth0 gso_max_segs 1 up');
    runIn(host, `ip address add ${ADDRESSES[host]}/32 dev eth0`);
    runIn(host, `ip route add 192.0.2.0/24 via ${ADDRESSES.router} dev eth0 onlink congctl cubic`);
    limitRate(host, BITS_PER_SECOND);
    routeTo(host);
  }
  runIn('router', 'sysctl -w net.ipv4.ip_forward=1');
  runIn('router', 'nft add table faults ; add chain faults path { type filter hook forward priority 0 ; }');
}

export function removeNetwork(): void {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  for (const name of namespaces.splice(0)) execFileSync('ip', ['netns', 'delete', name]);
}

function routeTo(host: Host): void {
  runIn('router', `ip route replace ${ADDRESSES[host]}/32 dev ${host}`);
}

function limitRate(host: Host, bitsPerSecond: number): void {
  runIn(host, `tc qdisc replace dev eth0 root handle 1: tbf rate ${bitsPerSecond}bit burst 16kb latency 50ms`);
}

function setRule(rule: string): void {
  runIn('router', `nft flush chain faults path ; add rule faults path ${rule}`);
}

function runIn(host: Host, command: string): void {
  execFileSync('ip', ['netns', 'exec', namespaceOf(host), ...command.split(' ')]);
}

async function startPeer(host: Host) {
  const command = [process.execPath, PEER, host === 'client' ? 'client' : 'server', ADDRESSES.server];
  const child = spawn('ip', ['netns', 'exec', namespaceOf(host), ...command], { stdio: ['pipe', 'pipe', 'inherit'] });
  children.push(child);
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const readLine = async () => {
    const { done, value } = await lines.next();
    if (done) throw new Error(`the process of the ${host} has ended`);
    return value;
  };
  await readLine();
  return { child, readLine };
}
