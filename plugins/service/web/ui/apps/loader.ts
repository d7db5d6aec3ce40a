// SPDX-License-Identifier: Apache-2.0
// Replaces the sandbox's document with the index.html of a bundle.
import { init } from 'es-module-lexer/minimal';
import type { FrameRoute } from './frame-route.js';
import type { Files } from './protocol.js';
import { META, Resources, ROOT } from './resources.js';

/** The server's policy had to admit this script. The application gets nothing from the server. */
const POLICY = "script-src 'unsafe-inline' 'wasm-unsafe-eval' blob: data:";
const ATTRIBUTES = ['src', 'href', 'poster'];

function localizeElement(resources: Resources, element: Element): void {
  const update = (name: string, change: (text: string) => string) => {
    const text = element.getAttribute(name);
    if (text && change(text) !== text) element.setAttribute(name, change(text));
  };
  for (const name of element.localName === 'a' ? [] : ATTRIBUTES) {
    update(name, (text) => resources.localize(text));
  }
  update('style', (text) => resources.rewriteStyle(text));
  if (element.localName === 'style') {
    const text = resources.rewriteStyle(element.textContent);
    if (text !== element.textContent) element.textContent = text;
  }
}

/** Merges the page's own import maps into one that also leads to the blobs. */
function importMapOf(resources: Resources, page: Document): HTMLScriptElement {
  const imports = resources.importMap();
  for (const script of page.querySelectorAll('script[type=importmap]')) {
    const own = JSON.parse(script.textContent) as { imports?: Record<string, string> };
    for (const [name, target] of Object.entries(own.imports ?? {})) {
      imports[name] = resources.localize(target);
    }
    script.remove();
  }
  const textContent = JSON.stringify({ imports });
  return Object.assign(page.createElement('script'), { type: 'importmap', textContent });
}

function localizePage(resources: Resources, page: Document): void {
  const policy = { httpEquiv: 'Content-Security-Policy', content: POLICY };
  page.head.prepend(
    Object.assign(page.createElement('meta'), policy), importMapOf(resources, page));
  for (const element of page.querySelectorAll('*')) {
    localizeElement(resources, element);
    // The chain's hash has vouched for the files, and rewriting changes theirs.
    element.removeAttribute('integrity');
  }
  for (const script of page.scripts) {
    if (/^(module|text\/javascript|)$/.test(script.type)) {
      script.text = resources.rewriteScript(script.text);
    }
  }
}

function provideImportMeta(resources: Resources): void {
  const meta = (url: string) =>
    ({ url, resolve: (text: unknown) => resources.specifier(String(text), url) });
  Object.assign(window, { [META]: meta });
}

function provideFetch(resources: Resources): void {
  const native = fetch;
  window.fetch = async (input, options) => {
    const reference = input instanceof Request ? input.url : String(input);
    const path = resources.find(reference);
    if (path !== undefined) return resources.response(path);
    const isMissing = new URL(reference, ROOT).href.startsWith(ROOT);
    return isMissing ? new Response(null, { status: 404 }) : native(input, options);
  };
}

/** These elements start to load at once, and a script or a link gets no second try. */
function localizeAssignments(resources: Resources): void {
  const properties = [
    [HTMLScriptElement, 'src'], [HTMLLinkElement, 'href'], [HTMLImageElement, 'src'],
    [HTMLMediaElement, 'src'],
  ] as const;
  for (const [{ prototype }, name] of properties) {
    const { get, set } = Object.getOwnPropertyDescriptor(prototype, name)!;
    Object.defineProperty(prototype, name, {
      get() { return resources.original(get!.call(this)); },
      set(value) { set!.call(this, resources.localize(String(value))); },
    });
    prototype.setAttribute = function (key, value) {
      const text = key === name ? resources.localize(String(value)) : value;
      Element.prototype.setAttribute.call(this, key, text);
    };
  }
}

function localizeChanges(resources: Resources): void {
  new MutationObserver((changes) => {
    for (const { target, addedNodes } of changes) {
      const added = [...addedNodes].filter((node) => node instanceof Element)
        .flatMap((element) => [element, ...element.querySelectorAll('*')]);
      for (const node of [target, ...added]) {
        if (node instanceof Element) localizeElement(resources, node);
      }
    }
  }).observe(document, {
    subtree: true, childList: true, attributeFilter: [...ATTRIBUTES, 'style'],
  });
}

/** A link to anything but a route would only lead to the browser's error page. */
function followLink(event: MouseEvent, route: FrameRoute): void {
  const link = event.target instanceof Element && event.target.closest('a[href]');
  if (!link || event.defaultPrevented) return;
  event.preventDefault();
  const target = link.getAttribute('href')!;
  if (target.startsWith('#')) route.go(target);
}

export async function openPage(
  files: Files, route: FrameRoute, adjust: (page: Document) => void,
): Promise<void> {
  await init();
  const resources = new Resources(files);
  const text = new TextDecoder().decode(files.get('index.html'));
  const page = new DOMParser().parseFromString(text, 'text/html');
  localizePage(resources, page);
  adjust(page);
  provideImportMeta(resources);
  provideFetch(resources);
  localizeAssignments(resources);
  // Unlike adopted nodes, a written document runs its scripts and events in the usual order.
  document.open();
  localizeChanges(resources);
  route.watch();
  addEventListener('click', (event) => followLink(event, route));
  // eslint-disable-next-line no-restricted-syntax -- This is the application's own document.
  document.write(`<!doctype html>${page.documentElement.outerHTML}`);
  document.close();
}
