import { describe, expect, test } from 'vitest';
import { checkAddresses, parseHost, zEndpoint } from '../../../protocols/common/endpoints.ts';
import {
  checkHosts,
  filesNamedBy,
  filterByRole,
  findReferencedIndex,
  resolveHost,
  zAddress,
  zFiles,
} from '../../../protocols/common/participants.ts';
import type { Participant, SetupError } from '../../../sim/protocol.ts';

/** The message of the mistake, and its place. */
function mistakeOf(check: () => unknown): readonly unknown[] | null {
  try {
    check();
    return null;
  } catch (error) {
    const { message, participant } = error as SetupError;
    return participant === null ? [message] : [message, participant.entry, participant.key];
  }
}

describe('participants', () => {
  const one = (
    name: string,
    settings: Participant['settings'] = {},
    host: string | null = null,
    role = 'peer',
  ): Participant => ({ name, entry: name, role, host, settings });
  const ana = one('ana', { address: 'pc:80', files: ['a', 'b'] });

  test('run on the host of their address, or on the one that is named', () => {
    expect([ana, one('ben'), one('ben', {}, 'box'), { ...ana, host: 'pc' }].map(resolveHost)).toEqual([
      'pc',
      null,
      'box',
      'pc',
    ]);
    expect(mistakeOf(() => checkHosts([{ ...ana, host: 'box' }]))).toEqual([
      'pc:80 is not on its host, box',
      'ana',
      'address',
    ]);
    expect(['10.0.0.1:5000', null, undefined].map(parseHost)).toEqual(['10.0.0.1', null, null]);
  });

  test('have different addresses, or none', () => {
    const twins = [ana, one('ben', { address: 'pc:80' })];
    expect(mistakeOf(() => checkHosts([ana, one('ben'), one('eva'), one('tom', { address: 'pc:81' })]))).toBe(null);
    expect(mistakeOf(() => checkHosts(twins))).toEqual(['pc:80 is the address of ana', 'ben', 'address']);
    expect(mistakeOf(() => checkAddresses(twins))).toEqual(['ana has the same address: pc:80', 'ben', 'address']);
  });

  test('are told what a wrong value should be', () => {
    expect([zAddress, zEndpoint, zFiles].map((schema) => schema.safeParse('pc').error?.issues[0].message)).toEqual([
      'expected a host and a port, such as host-2:8000',
      'expected an address with its port, such as 10.0.0.1:5000',
      'expected names of files, such as [tarea.txt], or a number of files to draw',
    ]);
  });

  test('have roles and files', () => {
    const all = [ana, one('ben', { files: 3 }, null, 'server'), one('eva', { files: ['c'] })];
    expect(filesNamedBy(all)).toEqual(['a', 'b', 'c']);
    expect(filterByRole(all, 'server')).toEqual([all[1]]);
  });

  test('name other processes', () => {
    const index = (via: string) => findReferencedIndex(one('ben', { via }), 'via', ['a', 'b']);
    expect([index('a'), index('b')]).toEqual([0, 1]);
    expect(mistakeOf(() => index('c'))).toEqual(['there is no "c"; expected one of: a, b', 'ben', 'via']);
  });
});
