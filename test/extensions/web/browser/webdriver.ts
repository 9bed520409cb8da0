/** A small WebDriver client for the system's Firefox and WebKitGTK. Playwright drives only its own builds of them. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { closedPort } from '../../../support/closed-port.ts';
import { PATIENCE_MS } from '../../../support/eventually.ts';

/** Each command's name in Firefox's protocol, Marionette, and its route in WebDriver. */
const ROUTES = {
  Navigate: 'url',
  ExecuteScript: 'execute/sync',
  PerformActions: 'actions',
  SetWindowRect: 'window/rect',
};

type Send = (command: keyof typeof ROUTES, body: object) => Promise<unknown>;

const retry = <T>(attempt: () => Promise<T>) => vi.waitFor(attempt, { timeout: PATIENCE_MS, interval: 200 });
const isInstalled = (program: string) => spawnSync('which', [program]).status === 0;

export class Driver {
  readonly send: Send;

  constructor(send: Send) {
    this.send = send;
  }

  /** The expression may use `$` and `$$`, as in a browser's console. */
  evaluate(expression: string): Promise<unknown> {
    const helpers = 'const $$ = (css) => [...document.querySelectorAll(css)], $ = (css) => $$(css)[0];';
    return this.send('ExecuteScript', { script: `${helpers} return (${expression})`, args: [] });
  }

  waitFor(expression: string): Promise<unknown> {
    return retry(async () => (await this.evaluate(expression)) || Promise.reject(new Error(`never ${expression}`)));
  }

  /** A real click, which counts as a gesture of the user. */
  async click(css: string, text = ''): Promise<void> {
    const element = `$$('${css}').find((each) => each.textContent.startsWith('${text}'))`;
    const box = await this.waitFor(
      `${element}.scrollIntoView({ block: 'nearest' }), ${element}.getBoundingClientRect().toJSON()`,
    );
    const actions = [
      { type: 'pointerMove', x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) },
      ...['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 })),
    ];
    await this.send('PerformActions', {
      actions: [{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }],
    });
  }

  async press(value: string): Promise<void> {
    const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value }));
    await this.send('PerformActions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }
}

/** The program and its children end with the test. */
function startProgram(program: string, args: readonly string[], env: object): void {
  const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: 'ignore', detached: true });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    if (child.exitCode === null) process.kill(-child.pid!);
    await exited;
  });
}

/** Without DNS and these services, Firefox stays on loopback. Marionette turns off updates and telemetry. */
const OFFLINE = {
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'dom.push.connection.enabled': false,
  'browser.region.network.url': '',
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/** @returns null if it is not installed. */
export async function startFirefox(home: string): Promise<Driver | null> {
  const program = ['firefox-esr', 'firefox'].find(isInstalled);
  if (program === undefined) return null;
  const port = await closedPort();
  const preferences = Object.entries({ ...OFFLINE, 'marionette.port': port });
  writeFileSync(
    join(home, 'user.js'),
    preferences.map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''),
  );
  startProgram(program, ['--headless', '--marionette', '--profile', home], {
    HOME: home,
    MOZ_REMOTE_SETTINGS_DEVTOOLS: '1',
    MOZ_CRASHREPORTER_DISABLE: '1',
  });
  const send = await retry(async () => {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    return createMarionetteClient(socket);
  });
  await send('NewSession', {});
  return new Driver(send);
}

/** A message is `LENGTH:JSON`. A request is `[0, id, command, body]`, and a reply `[1, id, error, result]`. */
function createMarionetteClient(socket: Socket) {
  let received = Buffer.alloc(0);
  let requests = 0;
  // The end of the browser resets the connection. A pending request gets the error by itself.
  socket.on('error', () => {});
  socket.on('data', (chunk) => {
    received = Buffer.concat([received, chunk]);
    for (let colon = received.indexOf(':'); colon > 0; colon = received.indexOf(':')) {
      const end = colon + 1 + Number(received.subarray(0, colon));
      if (received.length < end) return;
      const message = JSON.parse(received.toString('utf8', colon + 1, end));
      received = received.subarray(end);
      socket.emit(`reply ${message[1]}`, message[2], message[3]);
    }
  });
  return async (command: string, body: object) => {
    const text = JSON.stringify([0, ++requests, `WebDriver:${command}`, body]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const [error, result] = await once(socket, `reply ${requests}`);
    if (error) throw new Error(error.message);
    return result?.value;
  };
}

/** @returns null if it is not installed. */
export async function startWebKit(home: string): Promise<Driver | null> {
  if (!['WebKitWebDriver', 'xvfb-run'].every(isInstalled)) return null;
  const port = await closedPort();
  const env = { HOME: home, TMPDIR: home, WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1' };
  startProgram('xvfb-run', ['-a', '-s', '-screen 0 1400x900x24', 'WebKitWebDriver', `--port=${port}`], env);
  const post = async (route: string, body: object) => {
    const response = await fetch(`http://127.0.0.1:${port}/${route}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  const { sessionId } = await retry(() => post('session', { capabilities: {} }));
  return new Driver((command, body) => post(`session/${sessionId}/${ROUTES[command]}`, body));
}
