// SPDX-License-Identifier: Apache-2.0
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button, Dialog, UserText } from '../common/index.js';
import type { Application } from './application.js';
import { Host } from './host.js';
import { PROTOCOL, type Start } from './protocol.js';
import { Signing, type Wallet } from './signing.js';
import { t } from './strings.js';

interface SandboxProps {
  application: Application;
  wallet: Wallet;
  /** Where the server has sandbox.html, with the policy that service/web gives it. */
  src?: string;
}

/** Runs an application's page, and starts it afresh when `application` is another object. */
export function Sandbox({ application, wallet, src = 'sandbox.html' }: SandboxProps) {
  const key = useMemo(() => Symbol(), [application]);
  const frame = useRef<HTMLIFrameElement>(null);
  const [offered, setOffered] = useState<File>();

  useLayoutEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const element = frame.current!;
    // Only the first document is ours. One that the page navigates to gets no port.
    element.addEventListener('load', () => {
      const { port1, port2 } = new MessageChannel();
      const signing = new Signing(wallet, application.chain, application);
      const offer = (file: File) => setOffered((waiting) => waiting ?? file);
      const { settings } = new Host(application, signing, offer, port1, signal);
      const { index: app, files } = application;
      const start: Start = { protocol: PROTOCOL, app, files, settings };
      // An opaque origin cannot be named.
      element.contentWindow!.postMessage(start, '*', [port2]);
    }, { once: true, signal });
    return () => controller.abort();
  }, [key]);

  return (
    <>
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
