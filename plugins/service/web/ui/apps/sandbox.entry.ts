// SPDX-License-Identifier: Apache-2.0
// Runs inside the frame: it provides the global `vtchain` and starts the application's page.
// The page can replace all of this, so the client relies on none of it.
import { readNumber, readUnits } from '../common/numbers.js';
import { FrameRoute } from './frame-route.js';
import { openPage } from './loader.js';
import {
  METHODS, PROTOCOL, type Answer, type Notification, type Ready, type Settings, type Start,
} from './protocol.js';

type Listener = (data: unknown) => void;

function makeApi({ app, settings }: Start, port: MessagePort, route: FrameRoute) {
  const pending = new Map<number, { resolve: Listener; reject: Listener }>();
  const notifications = new EventTarget();
  let lastId = 0;
  const request = (method: string, params: unknown[]) => new Promise((resolve, reject) => {
    port.postMessage({ id: ++lastId, method, params });
    pending.set(lastId, { resolve, reject });
  });
  const api = {
    ...Object.fromEntries(METHODS.map((method) =>
      [method, (...params: unknown[]) => request(method, params)])),
    // As an event handler it gets an event, which no message can carry.
    connect: () => request('connect', []),
    get route() {
      return location.hash;
    },
    set route(value: string) {
      route.go(String(value));
    },
    app,
    ...settings,
    parseAmount: (text: string, asset: { decimals: number; symbol?: string }): bigint =>
      readUnits(String(text), { ...asset, language: api.language }),
    parseNumber: (text: string, decimals?: number): string =>
      readNumber(String(text), { decimals, language: api.language }),
    on(type: string, listener: Listener) {
      const handle = (event: Event) => listener((event as CustomEvent).detail);
      notifications.addEventListener(type, handle);
      return () => notifications.removeEventListener(type, handle);
    },
  };
  port.onmessage = ({ data: message }: MessageEvent<Answer | Notification>) => {
    if ('id' in message) {
      const caller = pending.get(message.id);
      pending.delete(message.id);
      if ('result' in message) caller?.resolve(message.result);
      else caller?.reject(Object.assign(new Error(message.error.message), message.error));
      return;
    }
    if (message.type === 'route') return route.accept(message.data);
    if (message.type === 'change') {
      Object.assign(api, message.data);
      applySettings(document, message.data);
    }
    const detail = message.type === 'change' ? undefined : message.data;
    notifications.dispatchEvent(new CustomEvent(message.type, { detail }));
  };
  return api;
}

function applySettings({ documentElement: root }: Document, { language, theme }: Settings): void {
  root.lang = language === 'zh' ? 'zh-CN' : 'en';
  root.dataset.theme = theme;
}

addEventListener('message', function start({ source, data, ports }: MessageEvent<Start | null>) {
  if (source !== parent || data?.protocol !== PROTOCOL) return;
  removeEventListener('message', start);
  // The content security policy does not cover WebRTC.
  for (const name of Object.getOwnPropertyNames(window)) {
    if (/^(webkit)?RTC/.test(name)) Reflect.deleteProperty(window, name);
  }
  const route = new FrameRoute(data.route, ports[0]!);
  Object.assign(window, { vtchain: makeApi(data, ports[0]!, route) });
  void openPage(data.files, route, (page) => applySettings(page, data.settings));
});

// The client has an origin that the frame cannot know, and this says nothing secret.
parent.postMessage({ protocol: PROTOCOL, ready: true } satisfies Ready, '*');
