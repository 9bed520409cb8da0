import { expect, test } from 'vitest';
import { isOwnHost } from '../../../loader/process/host-header.ts';

test.each([
  'localhost',
  'LocalHost:80',
  'localhost.:80',
  'course.localhost:80',
  '127.0.0.1:80',
  '[::1]',
  '[::1]:80',
  'Lab-3:80',
])('a server on lab-3 answers to %s', (header) => expect(isOwnHost(header, 'lab-3')).toBe(true));

test.each(['other.example', 'localhost.other.example', '127.0.0.1.other.example:80', 'mylocalhost', 'lab-30', ''])(
  'it refuses "%s"',
  (header) => expect(isOwnHost(header, 'lab-3')).toBe(false),
);
