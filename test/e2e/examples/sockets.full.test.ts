// The examples whose libraries open sockets. They install their locked packages, which needs the npm registry.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

/** Each command is a process of its own. */
function useExample(name: string) {
  const cwd = temporaryFolder();
  beforeAll(() => {
    cpSync(`docs/examples/${name}`, cwd, { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--prefer-offline'], { cwd, stdio: 'pipe' });
  });
  const run = (exitCode: number, ...args: string[]) => {
    const { status, stdout, stderr } = spawnSync(resolve('peerscope'), args, { cwd, encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(exitCode);
    return stdout;
  };
  return { cwd, run };
}

describe('bittorrent-dht', () => {
  const { cwd, run } = useExample('bittorrent-dht');

  test('one lost datagram leaves a node alone, unless the application retries', () => {
    const small = 'out/hunt/bittorrent-dht-joined-small.yaml';
    run(1, 'hunt', 'join.yaml', '--seeds', '20', '--first');
    expect(run(0, 'shrink', 'out/hunt/bittorrent-dht-joined.yaml').match(/UDP .* lost/g)).toHaveLength(1);
    expect(parse(readFileSync(join(cwd, small), 'utf8')).nodes).toBe(2);
    expect(run(0, 'why', small)).toContain('contacts: 0, isReady: true');
    run(0, small, '--set', 'variant=retrying');
  });

  test('without loss, all nodes join', () => {
    expect(run(0, 'join.yaml', '--set', 'network.loss=0%')).toContain('passed  joined');
  });
});

describe('libp2p', () => {
  const { cwd, run } = useExample('libp2p');
  function writeScenario(fault: string) {
    const script = [
      { at: '3s', [fault]: { nodes: 1, restart: 'after 1s' } },
      { at: '55s', publish: { node: 1 } },
    ];
    const scenario = {
      system: 'libp2p',
      nodes: 2,
      duration: '1m',
      script,
      expect: { 'can publish': 'stable after 50s' },
    };
    writeFileSync(join(cwd, `${fault}.yaml`), JSON.stringify(scenario));
    return `${fault}.yaml`;
  }

  test('a hunt finds a node that is connected, but knows no subscriber', () => {
    expect(run(1, 'hunt', 'power-loss.yaml', '--seeds', '4', '--first')).toContain('knows no subscriber');
  });

  test('after a loss of power, a node cannot publish; a second process gives the same run', () => {
    const [first, second] = [1, 2].map(() => run(1, writeScenario('crashHost')));
    expect(first).toContain('NoPeersSubscribedToTopic');
    expect(second).toBe(first);
  });

  test('after a crash of its process, the node can publish', () => {
    expect(run(0, writeScenario('crash'))).not.toContain('NoPeersSubscribedToTopic');
  });

  test('has the right types', () => {
    const compilerOptions = {
      lib: ['es2024', 'es2026.collection', 'es2026.typedarrays'],
      typeRoots: [resolve('node_modules/@types')],
      incremental: false,
      tsBuildInfoFile: null,
    };
    writeFileSync(
      join(cwd, 'tsconfig.json'),
      JSON.stringify({ extends: resolve('tsconfig.json'), compilerOptions, include: ['*.ts'] }),
    );
    expect(spawnSync('npx', ['tsc', '-p', cwd], { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
  });
});
