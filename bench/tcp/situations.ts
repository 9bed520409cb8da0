/** What happens to requests from a client to a server, on links of 8 Mbit/s. Times are in seconds. */

export const BITS_PER_SECOND = 8_000_000;
const MB = 1_000_000;

export interface Call {
  readonly atS: number;
  readonly requestBytes: number;
  readonly replyBytes: number;
  readonly timeoutS: number;
}

/** Without `forS`, a fault does not end. Crashes hit the server. */
export type Fault = { readonly atS: number; readonly forS?: number } & (
  | { readonly kind: 'cut' | 'cutFromServer' | 'crash' | 'crashHost' | 'halfBandwidth' }
  | { readonly kind: 'lossToServer'; readonly percent: number }
);

export interface Situation {
  readonly name: string;
  /** The result is that of the last call. */
  readonly calls: readonly Call[];
  readonly fault?: Fault;
}

export interface Result {
  /** `arrives`, `reset`, `refused` or `timeout`. */
  readonly outcome: string;
  readonly seconds: number;
}

const ping: Call = { atS: 1, requestBytes: 100, replyBytes: 100, timeoutS: 30 };
const upload: Call = { ...ping, requestBytes: 10 * MB };
const download: Call = { ...ping, replyBytes: 10 * MB };

export const SITUATIONS: readonly Situation[] = [
  { name: 'upload, no fault', calls: [upload] },
  { name: 'upload, partition of 5 s', calls: [upload], fault: { kind: 'cut', atS: 2, forS: 5 } },
  { name: 'upload, partition of 50 ms near the end', calls: [upload], fault: { kind: 'cut', atS: 10.9, forS: 0.05 } },
  { name: 'upload, acknowledgements cut for 2 s', calls: [upload], fault: { kind: 'cutFromServer', atS: 2, forS: 2 } },
  { name: 'download, partition of 10 s', calls: [download], fault: { kind: 'cut', atS: 2, forS: 10 } },
  { name: 'upload, half the bandwidth for 4 s', calls: [upload], fault: { kind: 'halfBandwidth', atS: 2, forS: 4 } },
  { name: 'upload, 5% loss', calls: [upload], fault: { kind: 'lossToServer', atS: 2, percent: 5 } },
  { name: 'upload, 50% loss', calls: [upload], fault: { kind: 'lossToServer', atS: 2, percent: 50 } },
  {
    name: 'upload after one of 100 MB has timed out',
    calls: [
      { ...upload, requestBytes: 100 * MB, timeoutS: 1 },
      { ...upload, atS: 5 },
    ],
  },
  { name: 'upload, the server crashes', calls: [upload], fault: { kind: 'crash', atS: 3 } },
  { name: 'upload, its host reboots for 2 s', calls: [upload], fault: { kind: 'crashHost', atS: 3, forS: 2 } },
  { name: 'download, its host reboots for 2 s', calls: [download], fault: { kind: 'crashHost', atS: 3, forS: 2 } },
  { name: 'connect, the server has crashed', calls: [ping], fault: { kind: 'crash', atS: 0 } },
  { name: 'connect, its host is back after 0.4 s', calls: [ping], fault: { kind: 'crashHost', atS: 0, forS: 1.4 } },
];
