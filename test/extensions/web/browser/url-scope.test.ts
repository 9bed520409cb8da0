/** Which addresses others can open. Nothing here opens one. */
import { expect, it } from 'vitest';
import { classifyUrl } from '../../../../extensions/web/browser/url-scope.ts';

const HOSTS = {
  'this computer': 'localhost:8000 a.localhost LOCALHOST. 127.0.0.1 127.1 0.0.0.0 [::1]',
  'this network':
    '10.0.0.7 172.16.0.1 172.31.9.9 192.168.1.20:8000 169.254.3.4 100.64.0.1 [fd12::1] [fe80::1] lab-pc ana.local',
  anywhere: 'example.org localhost.example.org 10.example.org 172.32.0.1 100.128.0.1 192.0.2.1 [2001:db8::1]',
};

it.each(Object.entries(HOSTS))('knows the hosts that reach %s', (reach, hosts) => {
  expect(hosts.split(' ').filter((host) => classifyUrl(`http://${host}/run.html#x`) !== reach)).toEqual([]);
});

it('takes a file for one of this computer', () => {
  expect(classifyUrl('file:///home/ana/ring.html#0:01.0')).toBe('this computer');
});
