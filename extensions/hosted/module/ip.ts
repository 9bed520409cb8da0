/** The simulated network is 10.0.0.0/8. The first node has 10.0.0.1, the second 10.0.0.2, and so on. */
import type { Address } from '../../../sim/contract/protocol-types.ts';

export const LOOPBACK_IP = '127.0.0.1';

export function toIp(address: Address): string {
  const number = address + 1;
  return `10.${number >> 16}.${(number >> 8) & 255}.${number & 255}`;
}

/** Negative for an IP address outside the network. */
export function toAddress(ip: string): Address {
  const [network, high, middle, low] = ip.split('.').map(Number);
  return network === 10 ? ((high << 16) | (middle << 8) | low) - 1 : -1;
}

export const isLoopback = (ip: string) => ip.startsWith('127.');
export const isMulticast = (ip: string) => /^2(2[4-9]|3\d)\./.test(ip);
export const isBroadcast = (ip: string) => ip === '255.255.255.255' || ip === '10.255.255.255';
