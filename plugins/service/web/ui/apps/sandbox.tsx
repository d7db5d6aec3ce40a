// SPDX-License-Identifier: Apache-2.0
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Emission } from '../common/emissions.js';
import { Button, Dialog, Notice, setStale, UserText } from '../common/index.js';
import type { Application } from './application.js';
import { nodeFeed, type Feed } from './feed.js';
import { Host } from './host.js';
import { PROTOCOL, type Moved, type Ready, type Start } from './protocol.js';
import { Signing, type Wallet } from './signing.js';
import { t } from './strings.js';

interface SandboxProps {
  application: Application;
  wallet: Wallet;
  /** Where the server has sandbox.html, with the policy that service/web gives it. */
  src?: string;
  feed?: Feed;
  /** The page's `location.hash`, as the browser's address has it. */
  route?: string;
  onMoved?: (moved: Moved) => void;
  onEmission?: (emission: Emission) => Promise<void>;
  onHeight?: (height: number) => void;
}

/** Runs an application's page, and starts it afresh when `application` is another object. */
export function Sandbox(props: SandboxProps) {
  const { application, wallet, src = 'sandbox.html', feed = nodeFeed, route = '' } = props;
  const key = useMemo(() => Symbol(), [application]);
  const frame = useRef<HTMLIFrameElement>(null);
  const [offered, setOffered] = useState<File>();
  const [isLate, onDelay] = useState(false);
  // `reported` has the routes of the page that the browser's address has yet to show.
  const latest = useRef<{ props: SandboxProps; host?: Host; reported: string[] }>(
    { props, reported: [] }).current;
  latest.props = props;

  const start = (signal: AbortSignal) => {
    const { port1, port2 } = new MessageChannel();
    const signing = new Signing(wallet, application.chain, application);
    const offer = (file: File) => setOffered((waiting) => waiting ?? file);
    const host = new Host(application, signing, offer, port1, signal);
    Object.assign(latest, { host, reported: [] });
    host.onMoved = (moved) => {
      // Back may have moved the address already, and then it does not change again.
      const isShown = latest.reported.length === 0 && moved.route === latest.props.route;
      if (!isShown) latest.reported = [...latest.reported.slice(-8), moved.route];
      latest.props.onMoved?.(moved);
    };
    host.isLive.subscribe((isLive) => setStale(host, !isLive && !signal.aborted));
    signal.addEventListener('abort', () => setStale(host, false));
    feed(application, {
      signal, onDelay,
      onLive: (isLive) => host.isLive.set(isLive),
      onAudience: ({ kind }) => void (host.isCustomer = kind === 'customer'),
      onHeight(height) {
        host.height = height;
        latest.props.onHeight?.(height);
      },
      async onEmission(emission) {
        await host.announce(emission);
        await latest.props.onEmission?.(emission);
      },
    }).catch((error: unknown) => signal.aborted || console.warn(error));
    const { index: app, files } = application;
    const message: Start = {
      protocol: PROTOCOL, app, files, settings: host.settings, route: latest.props.route ?? '',
    };
    // An opaque origin cannot be named.
    frame.current!.contentWindow!.postMessage(message, '*', [port2]);
  };

  // The frame asks, so it starts whenever it has loaded, also for a second time. The client's
  // policy lets it load nothing but sandbox.html.
  useLayoutEffect(() => {
    let running = new AbortController();
    const onMessage = ({ source, data }: MessageEvent<Ready | null>) => {
      if (source !== frame.current?.contentWindow || data?.protocol !== PROTOCOL) return;
      running.abort();
      running = new AbortController();
      start(running.signal);
    };
    addEventListener('message', onMessage);
    return () => {
      removeEventListener('message', onMessage);
      running.abort();
    };
  }, [key]);

  useLayoutEffect(() => {
    const echo = latest.reported.lastIndexOf(route);
    latest.reported = echo < 0 ? [] : latest.reported.slice(echo + 1);
    if (echo < 0) latest.host?.show(route);
  }, [route]);

  return (
    <>
      {isLate && <Notice tone="warning">{t('delayed')}</Notice>}
      <iframe key={key} ref={frame} class="sandbox" src={src} sandbox="allow-scripts allow-forms"
        title={t('frame', { name: application.name })} />
      {offered && <Download file={offered} onClose={() => setOffered(undefined)} />}
    </>
  );
}

function Download({ file, onClose }: { file: File; onClose: () => void }) {
  const save = () => {
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement('a'), { href, download: file.name }).click();
    URL.revokeObjectURL(href);
    onClose();
  };
  return (
    <Dialog title={t('saveTitle')} onClose={onClose}>
      <p>{t('saveText', { size: file.size })} <strong><UserText text={file.name} /></strong></p>
      <div class="row end">
        <Button variant="primary" icon="download" onClick={save}>{t('save')}</Button>
      </div>
    </Dialog>
  );
}
