/** From where a URL can be opened, judging by its host name alone. */
export type UrlScope = 'this computer' | 'this network' | 'anywhere';

const THIS_COMPUTER = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

const THIS_NETWORK = [
  // Private, link-local and shared addresses: RFC 1918, 3927 and 6598.
  /^(10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01])|169\.254|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$/,
  // The same in IPv6: fc00::/7 and fe80::/10.
  /^\[(f[cd]\w\w|fe[89ab]\w):/,
  // Names that only a local network knows.
  /^[^.:]+$|\.(local|localdomain|lan|internal|home\.arpa|test)$/,
];

export function classifyUrl(url: string): UrlScope {
  const { protocol, hostname } = new URL(url);
  const host = hostname.replace(/\.$/, '');
  if (!/^https?:$/.test(protocol) || THIS_COMPUTER.test(host)) return 'this computer';
  return THIS_NETWORK.some((pattern) => pattern.test(host)) ? 'this network' : 'anywhere';
}
