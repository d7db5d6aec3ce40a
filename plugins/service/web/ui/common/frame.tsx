// SPDX-License-Identifier: Apache-2.0
import { render, type ComponentChildren, type FunctionComponent } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
  Button, Dialog, Field, Form, IconButton, Tabs, type NavItem, type Parent,
} from './controls.js';
import { language, locale } from './language.js';
import { isAway, token } from './node.js';
import { Notice } from './notices.js';
import { useRoute } from './router.js';
import { stored, useStore } from './store.js';
import { t } from './strings.js';
import './style.css';

export const theme = stored<'light' | 'dark'>(
  'theme', matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');

/** Renders a page into the body, and again whenever the language or the theme changes. */
export function start(Page: FunctionComponent): void {
  const Root = () => {
    useStore(language);
    document.documentElement.lang = locale();
    document.documentElement.dataset.theme = useStore(theme);
    return <Page />;
  };
  render(<Root />, document.body);
}

interface FrameProps extends Parent {
  /** The name of the page, such as 'Explorer'. */
  name: string;
  nav?: readonly NavItem[];
  /** The middle of the header, for a search box or a selection. */
  tools?: ComponentChildren;
  /** 'narrow' suits forms; 'full' fills the window and has no padding. */
  width?: 'normal' | 'narrow' | 'full';
  /** Offers the dialog for an access token. */
  withToken?: boolean;
}

export function Frame({ name, nav, tools, width = 'normal', withToken, children }: FrameProps) {
  const main = useRef<HTMLElement>(null);
  // Later parts of a route are the tabs of one view.
  const view = useRoute().path.slice(0, 3).join('/');
  const firstView = useRef<string | null>(view);
  // As after loading a page, a keyboard or a screen reader starts at the new content.
  useLayoutEffect(() => {
    if (view === firstView.current) return;
    firstView.current = null;
    main.current!.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [view]);
  return (
    <div class={`frame ${width}`}>
      <header class="masthead">
        <button type="button" class="button primary skip" onClick={() => main.current!.focus()}>
          {t('skip')}
        </button>
        <div class="bar">
          <a class="brand" href="#/"><img src="icon.svg" alt="" /><b>VTChain</b> {name}</a>
          <div class="tools">{tools}</div>
          <Switches withToken={withToken} />
        </div>
        {nav && <Tabs label={t('navigation')} items={nav} />}
      </header>
      <main ref={main} tabIndex={-1} class="stack">
        {useStore(isAway) && (
          <div class="away"><Notice tone="danger" title={t('awayTitle')}>{t('away')}</Notice></div>
        )}
        {children}
      </main>
    </div>
  );
}

function Switches({ withToken }: { withToken?: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const isDark = theme.value === 'dark';
  const other = language.value === 'zh' ? 'en' : 'zh';
  return (
    <div class="switches">
      {withToken && <IconButton icon="key" label={t('token')} onClick={() => setOpen(true)} />}
      <Button variant="quiet" lang={other} onClick={() => language.set(other)}>
        {t('otherLanguage')}
      </Button>
      <IconButton icon={isDark ? 'sun' : 'moon'} label={t(isDark ? 'toLight' : 'toDark')}
        onClick={() => theme.set(isDark ? 'light' : 'dark')} />
      {isOpen && <TokenDialog onClose={() => setOpen(false)} />}
    </div>
  );
}

export function TokenDialog({ onClose }: { onClose: () => void }) {
  const [text, setText] = useState('');
  const isValid = /^[!-~]*$/.test(text.trim());
  const use = (value: string) => {
    token.set(value);
    onClose();
  };
  return (
    <Dialog title={t('token')} onClose={onClose}>
      <Form onSubmit={() => isValid && use(text.trim())}>
        <Field label={t('token')} type="password" required maxLength={512} value={text}
          onValue={setText} help={t('tokenHelp')} error={isValid ? undefined : t('tokenInvalid')} />
        <div class="row end">
          {token.value && <Button onClick={() => use('')}>{t('tokenForget')}</Button>}
          <Button type="submit" variant="primary">{t('tokenUse')}</Button>
        </div>
      </Form>
    </Dialog>
  );
}

/** The one `h1` of a view. It also names the browser's tab. */
export function Heading(props: Parent & { title: string; subtitle?: ComponentChildren }) {
  const { title, subtitle, children } = props;
  useEffect(() => void (document.title = `${title} · VTChain`), [title]);
  return (
    <div class="heading">
      <div><h1><bdi>{title}</bdi></h1>{subtitle && <div class="muted">{subtitle}</div>}</div>
      {children && <div class="row">{children}</div>}
    </div>
  );
}
