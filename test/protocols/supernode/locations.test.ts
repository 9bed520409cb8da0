// Where a file is, and what its name and id are.

import { describe, expect, test } from 'vitest';
import {
  endpointAt,
  formatLocation,
  guestHost,
  parseLocation,
  resolve,
  resolveLocation,
} from '../../../protocols/supernode/locations.ts';
import { fileNames, hashContent } from '../../../protocols/supernode/resources.ts';
import { configOf } from './runs.ts';

describe('addresses and locations', () => {
  const config = configOf('described');

  test('each process has an endpoint, which leads back to it', () => {
    const endpoints = [0, 1, 2, 4, 5].map((address) => endpointAt(address, config));
    expect(endpoints).toEqual(['host-1:5000', 'host-1:5001', 'host-2:8000', 'host-3:8001', 'guest-5:8000']);
    expect(endpoints.map((endpoint) => resolve(config.directory, endpoint))).toEqual([0, 1, 2, 4, 5]);
  });

  test('spaces in a name are encoded', () => {
    const location = formatLocation('host-2:8000', 'my old map.png');
    expect(location).toBe('http://host-2:8000/files/my%20old%20map.png');
    expect(parseLocation(location)).toEqual({ endpoint: 'host-2:8000', fileName: 'my old map.png' });
    expect(resolveLocation(location, config.directory)).toEqual({ address: 2, fileName: 'my old map.png' });
  });

  test('a name is percent-encoded as UTF-8', () => {
    const location = 'http://h:1/files/relat%C3%B3rio%3B%2C%2520.pdf';
    expect(formatLocation('h:1', 'relatório;,%20.pdf')).toBe(location);
    expect(parseLocation(location)?.fileName).toBe('relatório;,%20.pdf');
  });

  test.each(['a', 'http://host-2:8000/a', 'http://host-9:8000/files/a', 'http://constructor/files/a'])(
    '%s leads nowhere',
    (location) => expect(resolveLocation(location, config.directory)).toBeNull(),
  );
});

test('a node that joined later is resolved by a rule', () => {
  const { directory } = configOf('described');
  expect(resolve(directory, `${guestHost(17)}:8000`)).toBe(17);
  for (const endpoint of ['guest-x:8000', 'toString', '']) expect(resolve(directory, endpoint)).toBeNull();
});

test.each(['', 'http://host/', 'ftp://host:1/files/a', 'http://h:1/files/a/b', 'http://h:1/files/%'])(
  '%j is no location',
  (text) => {
    expect(parseLocation(text)).toBeNull();
  },
);

test('a file name that is empty, has a slash or is invalid Unicode is refused', () => {
  expect(() => fileNames(['a', 'b/c'])).toThrow('"b/c" is no file name; expected a name without /');
  for (const name of ['', '\ud800']) expect(() => fileNames([name])).toThrow('is no file name');
});

const ID = hashContent('abc');

test('a resource id is the SHA-256 of the content', () => {
  expect(ID).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad');
});
