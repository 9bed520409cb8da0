import { expect, test } from 'vitest';
import { formatArgument, nameArguments, parseOperation } from '../../../player/view-model/operation-arguments.ts';
import { systems } from '../../../protocols/registry.ts';

function parseLine(system: string, line: string) {
  const { operation, arguments: named, positional } = parseOperation(line);
  return nameArguments(systems.get(system).operations[operation].arguments, named, positional);
}

test.each([
  ['supernode', 'find film.avi', { resource: 'film.avi' }],
  ['supernode', 'find !news', { resource: '!news' }],
  ['supernode', 'find resource=&c', { resource: '&c' }],
  ['news', 'publish sport text=#goal', { area: 'sport', text: '#goal' }],
  ['supernode', 'find 1984', { resource: '1984' }],
  ['supernode', 'findMany a b', { resources: ['a', 'b'] }],
  ['supernode', 'list all', 'found all, expected no further argument'],
  ['supernode', 'findMany resources=[1984, a]', { resources: ['1984', 'a'] }],
  ['chord', 'upload file=2024', { file: '2024' }],
  ['chord', 'upload file=1E3 key=0x10', { file: '1E3', key: 16 }],
  ['chord', 'download file=0010', { file: '0010' }],
  ['chord', 'lookup 54', { key: 54 }],
  ['chord', 'lookup dog.jpg', { name: 'dog.jpg' }],
  ['news', 'read unread=true sport', { area: 'sport', unread: true }],
  ['news', 'publish sport We won 2:1', { area: 'sport', text: 'We won 2:1' }],
])('in %s, "%s" has the arguments %j', (system, line, expected) => {
  expect(parseLine(system, line)).toEqual(expected);
});

test.each(['my film.avi', 'a=b', '"', '#1', '007', '[x]', '北京'])(
  'the completion of %s is read as that name',
  (file) => {
    expect(parseLine('gossip', `whoHas ${formatArgument(file)}`)).toEqual({ file });
  },
);
