/** `live console`: a menu that sends operations to one process of a live network. */
import { createInterface } from 'node:readline';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import { printLines, type Shell } from '../../../cli/shell/shell.ts';
import { table, widthFor } from '../../../cli/text/layout.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { escapeDeep } from '../../../sim/base/escape.ts';
import type { OperationResult } from '../clients.ts';
import { isLoopback } from '../http.ts';
import { type MenuItem, originalOf } from '../originals.ts';

interface Status {
  readonly name: string;
  readonly system: string;
  /** The built-in system that `system` is a modification of. */
  readonly modifies?: string;
  readonly operations: readonly string[];
}

/** Null at the end of the input. */
type Ask = (question: string) => Promise<string | null>;

export async function liveConsole(address: string, _: object, shell: Shell): Promise<ExitCode> {
  const url = parseUrl(address);
  const { name, system, modifies, operations } = await fetchJson<Status>(url);
  const menu =
    originalOf({ name: modifies ?? system }).menu?.filter(({ operation }) => operations.includes(operation)) ?? [];
  if (menu.length === 0) throw new InputError(`${address}: expected a client of the news service`);
  const input = createInterface({ input: process.stdin, terminal: false });
  const lines = input[Symbol.asyncIterator]();
  const ask: Ask = async (question) => {
    shell.out.write(question);
    const { value, done } = await lines.next();
    // A terminal has shown what the user typed.
    if (done || process.stdin.isTTY !== true) shell.out.write(`${value ?? ''}\n`);
    return done ? null : value.trim();
  };
  const items = [...menu.map(({ label }, index) => `${String(index + 1).padStart(4)}  ${label}`), '   0  Quit'];
  printLines(shell, [`News service: ${name}`, ...items]);
  try {
    for (let choice = await ask('Choice: '); choice !== null && choice !== '0'; choice = await ask('Choice: ')) {
      const item = menu[Number(choice) - 1];
      printLines(shell, item === undefined ? items : await perform(item, url, ask, shell));
    }
  } finally {
    input.close();
  }
  return EXIT.ok;
}

async function perform({ operation, asks = [], args }: MenuItem, url: string, ask: Ask, shell: Shell) {
  const given: Record<string, unknown> = { ...args };
  for (const key of asks) {
    given[key] = await ask(`  ${key}: `);
    if (!given[key]) return ['  cancelled'];
  }
  const request = { method: 'POST', body: JSON.stringify(given) };
  const result = await fetchJson<OperationResult & { readonly error?: string }>(`${url}/op/${operation}`, request);
  if (result.error !== undefined) return [`  ${result.error}`];
  const { text, table: cells, verdict, why } = result;
  const rows = cells === undefined ? [] : [cells.columns, ...cells.rows];
  return [
    `  ${text || verdict}`,
    ...table(
      rows,
      (cells?.columns ?? ['']).map(() => 'left'),
      4,
      widthFor(shell.out),
    ),
    ...(why === undefined ? [] : [`  ${verdict}: ${why}`]),
  ];
}

function parseUrl(address: string): string {
  const [, host = 'localhost', port] = /^(?:(?:http:\/\/)?([\w.]+):)?(\d{1,5})\/?$/.exec(address) ?? [];
  if (port === undefined || !isLoopback(host))
    throw new InputError(`found "${address}", expected a port of this host, such as localhost:7108`);
  return `http://127.0.0.1:${port}`;
}

async function fetchJson<T>(url: string, request: RequestInit = {}): Promise<T> {
  try {
    return escapeDeep((await (await fetch(url, { ...request, redirect: 'error' })).json()) as T);
  } catch {
    throw new InputError(`${new URL(url).host}: no process of a live network responds there`);
  }
}
