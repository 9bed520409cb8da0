/**
 * Load on a live network of this script's own, with 5 % malformed input: two minutes at a limited
 * rate for the memory, then a few seconds at full rate. `npm run maintain -- bench-live 30` takes 30 s.
 */
import { execFileSync, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const STEADY_SECONDS = Number(process.argv[2] ?? 120);
const STEADY_PER_SECOND = 50;
const FULL_SECONDS = 5;
const FULL_CLIENTS = 16;
const MAX_REQUESTS = 100_000;
const MALFORMED_EVERY = 20;
const MEMORY_SAMPLES = 6;

/** Requests go to the first process. Half of the searches need the multicast group. */
const SUBJECTS = [
  {
    name: 'a supernode',
    args: ['originals/supernode', '--set', 'variant=hardened'],
    path: '/op/search',
    body: (number: number) => ({ resource: number % 2 === 0 ? 'report.pdf' : 'film.avi' }),
  },
  {
    name: 'Chord',
    args: ['originals/chord', '--set', 'config.start=ideal'],
    path: '/op/lookup',
    body: (number: number) => ({ key: (number * 37) % 256 }),
  },
];

async function startNetwork(args: readonly string[]) {
  const flags = ['--manual', '--results', 'none'];
  const child = spawn(process.execPath, ['scripts/sim.mjs', 'live', ...args, ...flags], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.on('exit', () => child.kill());
  const output = { text: '' };
  child.stdout.on('data', (text) => {
    output.text += text;
  });
  while (!output.text.includes('Running ') && child.exitCode === null) await sleep(50);
  const [, port, pid] = /127\.0\.0\.1:(\d+) +pid (\d+)/.exec(output.text) ?? [];
  if (port === undefined) throw new Error('the network did not start');
  // Nodes register first.
  await sleep(2_000);
  return { child, output, port: Number(port), pid: Number(pid) };
}

class Load {
  readonly counts = { sent: 0, malformed: 0, correct: 0, errors: 0 };
  private readonly agent = new Agent({ keepAlive: true });
  private readonly udp = createSocket('udp4').unref();
  private readonly subject: (typeof SUBJECTS)[number];
  private readonly port: number;

  constructor(subject: (typeof SUBJECTS)[number], port: number) {
    this.subject = subject;
    this.port = port;
  }

  /** An error is any response but a correct result, or a refusal of malformed input. */
  async sendOne(): Promise<void> {
    const { counts, subject } = this;
    const number = ++counts.sent;
    if (number % MALFORMED_EVERY !== 0) {
      const { text } = await this.post(subject.path, JSON.stringify(subject.body(number)));
      counts[text.includes('"verdict":"correct"') ? 'correct' : 'errors']++;
      return;
    }
    const kind = counts.malformed++ % 4;
    if (kind === 0) this.udp.send('x;99;{', this.port, '127.0.0.1');
    else if ((await this.post(kind === 1 ? '/peer' : subject.path, kind === 2 ? '{"a' : '{"a":1}')).status !== 400)
      counts.errors++;
  }

  private async post(path: string, body: string) {
    try {
      const sent = request({ host: '127.0.0.1', port: this.port, path, method: 'POST', agent: this.agent });
      const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
      return { status: response.statusCode, text: (await response.toArray()).join('') };
    } catch {
      return { status: 0, text: '' };
    }
  }
}

function residentMb(pid: number | undefined): number {
  return Math.round(Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) / 1024);
}

async function runClients(load: Load, clients: number, seconds: number, perSecond = Infinity): Promise<number> {
  const [startMs, before] = [performance.now(), load.counts.sent];
  const client = async () => {
    while (performance.now() < startMs + 1_000 * seconds && load.counts.sent < MAX_REQUESTS) {
      const earlyMs = startMs + (1_000 * (load.counts.sent - before)) / perSecond - performance.now();
      await (earlyMs > 0 ? sleep(earlyMs) : load.sendOne());
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  return Math.round((1_000 * (load.counts.sent - before)) / (performance.now() - startMs));
}

const runs = await Promise.all(
  SUBJECTS.map(async (subject) => {
    const network = await startNetwork(subject.args);
    const load = new Load(subject, network.port);
    const memory: string[] = [];
    for (let sample = 0; sample < MEMORY_SAMPLES; sample++) {
      await runClients(load, 4, STEADY_SECONDS / MEMORY_SAMPLES, STEADY_PER_SECOND);
      memory.push(`${residentMb(network.pid)}/${residentMb(network.child.pid)}`);
    }
    return { subject, network, load, memory, steady: { ...load.counts } };
  }),
);
for (const { subject, network, load, memory, steady } of runs) {
  const perSecond = await runClients(load, FULL_CLIENTS, FULL_SECONDS);
  network.child.kill('SIGINT');
  await once(network.child, 'close');
  console.log(`${subject.name}
  ${STEADY_SECONDS} s at up to ${STEADY_PER_SECOND}/s: ${JSON.stringify(steady)}
  MB of the process/the coordinator: ${memory.join(' ')}
  ${FULL_SECONDS} s with ${FULL_CLIENTS} clients: ${perSecond} requests/s; in all ${JSON.stringify(load.counts)}
  ${/The processes dropped.*/.exec(network.output.text)?.[0]}`);
}
