/**
 * One part of the page by itself, in Chromium. A test gives it a state, looks at it, and sees what it asks for.
 * The rare states of a part are hard to reach through a whole run.
 */
import { readdirSync } from 'node:fs';
import { build } from 'esbuild';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { closeTabs, newTab, sharedBrowser, type Tab } from '../../support/browser.ts';
import { OUTLINE, snapshotFile } from './pinned.ts';

/** These start something when they are loaded. */
const STARTS = /(^|\/)(main|manual)\.tsx?$|^editor\/(theme|help|text-view|editor)|^worker\//;

/** In a state, `'$name'` is a function that notes its calls. `'=code'` is the value of the code. */
const HARNESS = `
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { unstable_IdlePriority, unstable_scheduleCallback } from 'scheduler';
const root = createRoot(document.getElementById('root'));
const calls = [];
const alive = (value) => {
  if (typeof value === 'string' && value.startsWith('$')) return (...given) => void calls.push([value.slice(1), ...given.filter((each) => !each?.nativeEvent)]);
  if (typeof value === 'string' && value.startsWith('=')) return (0, eval)(value.slice(1));
  if (typeof value !== 'object' || value === null) return value;
  return Array.isArray(value) ? value.map(alive) : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, alive(part)]));
};
let key = 0;
Object.assign(window, {
  web,
  calls,
  drawn: () => new Promise((resolve) => unstable_scheduleCallback(unstable_IdlePriority, () => void resolve())),
  show(path, props, isSame) {
    const [module, name] = path.split(' ');
    window.props = alive(props);
    flushSync(() => root.render(createElement(web[module][name], { ...window.props, key: isSame ? key : ++key })));
  },
});
`;

async function bundled(contents: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: 'extensions/web/browser' },
    bundle: true,
    write: false,
    jsx: 'automatic',
    loader: { '.yaml': 'text' },
    define: { 'process.env.NODE_ENV': '"production"' },
  });
  return outputFiles[0].text;
}

function script(): Promise<string> {
  const files = readdirSync('extensions/web/browser', { recursive: true, encoding: 'utf8' }).filter(
    (file) => /\.tsx?$/.test(file) && !STARTS.test(file),
  );
  const imports = files.map((file, index) => `import * as m${index} from './${file}';`);
  const modules = files.map((file, index) => `'${file.replace(/\.tsx?$/, '')}': m${index}`);
  return bundled(`${imports.join('\n')}\nconst web = { ${modules.join(', ')} };\n${HARNESS}`);
}

const SCRIPTS: Record<string, () => Promise<string>> = {
  'harness.js': script,
  'engine.js': () => bundled("import './worker/main.ts';"),
};

/** Each is built once for all test files. */
const built = new Map<string, Promise<string>>();

/** Sizes that do not depend on fonts. */
const STYLE = `body { margin: 0 } .stage { position: fixed; inset: 0 auto auto 0; width: 600px; height: 500px }
  .stage > * { position: absolute; left: 0; top: 0 } .stage > :not(#picture, .offer, .zoom) { pointer-events: none }
  .stage > .zoom { left: 620px } .stage > .offer, .stage > .tip { left: auto; top: auto } .unseen { display: none }
  .bar, .figures li:first-child svg { position: fixed; left: 100px; top: 700px; width: 1000px; height: 50px }`;

export class Harness {
  private tab!: Tab;
  private transcript = '';

  get page(): Page {
    return this.tab.page;
  }

  /** Call it in a `describe`. @param address where the page stands; the test itself answers each request. */
  constructor(
    address = 'https://course.example/lessons/one.html',
    attributes = 'data-site="../" data-version="9.0.0"',
  ) {
    let browser: Browser;
    beforeAll(async () => {
      browser = await sharedBrowser();
      this.tab = await newTab(browser, { permissions: ['clipboard-read', 'clipboard-write'] }, /^/);
      await this.page.context().route(/^https?:/, async (route) => {
        // biome-ignore lint/plugin: an HTTP URL
        const name = new URL(route.request().url()).pathname.replace(/^.*\//, '');
        const html = `<!doctype html><html lang="en" ${attributes}><meta charset="utf-8"><style>${STYLE}</style><div id="root"></div><script src="/harness.js"></script>`;
        if (SCRIPTS[name] === undefined) return route.fulfill({ contentType: 'text/html', body: html });
        built.set(name, built.get(name) ?? SCRIPTS[name]());
        return route.fulfill({
          contentType: 'text/javascript; charset=utf-8',
          body: (await built.get(name)) as string,
        });
      });
      await this.page.goto(address);
    });
    afterEach(async () => {
      this.transcript = '';
      await this.calls();
      expect(this.problems()).toEqual([]);
    });
    afterAll(closeTabs);
  }

  /** @param part its module and its name: `components/log Log`. @param isSame the part that is there gets another state. */
  async show(part: string, props: object, isSame = false): Promise<void> {
    await this.page.evaluate(new Function('given', 'show(...given)') as never, [part, props, isSame]);
  }

  /** Runs code in the page. It has the modules as `web`, the state of the part as `props`, and `given`. */
  run<Result = unknown>(code: string, given: unknown = null): Promise<Result> {
    return this.page.evaluate(new Function('given', `return (async () => ${code})()`) as never, given);
  }

  /** Errors that the browser has reported. A test fails for those that it does not take. */
  problems(): string[] {
    return this.tab.problems.splice(0);
  }

  /** What the part has asked for since the last look. */
  calls(): Promise<unknown[][]> {
    return this.run('calls.splice(0)');
  }

  /** React draws the result of a pointer's move, and runs effects, in later turns. This waits behind them. */
  async settle(): Promise<void> {
    await this.run('drawn()');
  }

  async outline(selector = '#root > *'): Promise<string> {
    await this.settle();
    const text = await this.page.evaluate<string>(`(${OUTLINE})(${JSON.stringify(selector)}, 2)`);
    // React counts its ids from the first part on.
    return text.replace(/_r_[a-z\d]+_/g, 'id');
  }

  /** Adds a case to the transcript. */
  note(name: string, text: unknown): void {
    this.transcript += `--- ${name}\n${(typeof text === 'string' ? text : JSON.stringify(text)).trimEnd()}\n`;
  }

  /** Shows the part, and notes what it holds. */
  async look(name: string, part: string, props: object, selector?: string): Promise<void> {
    await this.show(part, props);
    this.note(name, await this.outline(selector));
  }

  /** Clicks each of them, and notes what that asks for. */
  async clickAll(selector = 'button, input[type=radio], input[type=checkbox]'): Promise<void> {
    const code = `[...document.querySelectorAll(given)].map((each) => {
      const name = each.getAttribute('aria-label') ?? (each.closest('label') ?? each).textContent;
      each.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      return '  ' + name + ' → ' + calls.splice(0).map((call) => JSON.stringify(call)).join(' ');
    })`;
    this.transcript += `clicks:\n${(await this.run<string[]>(code, selector)).join('\n')}\n`;
  }

  pin(name: string): Promise<void> {
    return expect(this.transcript).toMatchFileSnapshot(snapshotFile(name));
  }
}
