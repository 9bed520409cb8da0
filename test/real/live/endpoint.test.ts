import { createSocket } from 'node:dgram';
import { expect, onTestFinished, test } from 'vitest';
import { Endpoint } from '../../../real/live/endpoint.ts';
import { LOOPBACK } from '../../../real/live/udp.ts';
import { eventually } from '../../support/eventually.ts';

test('a datagram is external unless it comes from the socket of its sender', async () => {
  const textFormat = { group: 'all', encode: ({ kind }) => kind, decode: (kind: string) => ({ kind }) };
  const endpoint = new Endpoint({ self: 0, network: 'test', kinds: null, textFormat });
  const outsider = createSocket('udp4');
  onTestFinished(() => void [endpoint.close(), outsider.close()]);
  const port = await endpoint.listen({ host: LOOPBACK, port: 0 });
  endpoint.book = [{ host: LOOPBACK, port }];
  const seen = new Map<string, boolean>();
  endpoint.deliverTo({ onDatagram: (_from, { kind }, _group, isExternal) => seen.set(kind, isExternal) });

  endpoint.send(0, { kind: 'ownJson' });
  endpoint.multicast('all', { kind: 'ownText' });
  outsider.send('{"network":"test","from":0,"message":{"kind":"otherJson"}}', port, LOOPBACK);
  outsider.send('otherText', port, LOOPBACK);
  await eventually('all have arrived', () => seen.size === 4);
  expect(Object.fromEntries(seen)).toEqual({ ownJson: false, ownText: false, otherJson: true, otherText: true });
});
