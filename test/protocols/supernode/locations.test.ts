import { describe, expect, test } from 'vitest';
import { supernode } from '../../../protocols/supernode/index.ts';
import {
  endpointAt,
  formatLocation,
  guestHost,
  parseLocation,
  resolve,
  resolveLocation,
} from '../../../protocols/supernode/locations.ts';
import { planOf } from '../../../sim/index.ts';
import type { Parts } from '../../support/protocols/runs.ts';
import { configOf, DEMONSTRATION } from '../../support/protocols/supernode/harness.ts';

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

  test.each(['a', 'http://host-2:8000/a', 'http://host-9:8000/files/a', 'http://constructor/files/a'])(
    '%s leads nowhere',
    (location) => expect(resolveLocation(location, config.directory)).toBeNull(),
  );
});

const planned = (parts: Parts) => planOf(supernode, parts).config;

describe('locations', () => {
  test('are resolved by a table, or by a rule for nodes that joined later', () => {
    const { directory } = planned(DEMONSTRATION);
    expect(parseLocation('http://host-3:8001/files/film.avi')).toEqual({
      endpoint: 'host-3:8001',
      fileName: 'film.avi',
    });
    expect(resolve(directory, 'host-3:8001')).toBe(4);
    expect(resolve(directory, `${guestHost(17)}:8000`)).toBe(17);
    expect(['host-9:8000', 'guest-x:8000', 'toString', ''].map((one) => resolve(directory, one))).toEqual([
      null,
      null,
      null,
      null,
    ]);
    expect(['', 'http://host/', 'ftp://host:1/files/a', 'http://h:1/files/a/b'].map(parseLocation)).toEqual([
      null,
      null,
      null,
      null,
    ]);
  });
});
