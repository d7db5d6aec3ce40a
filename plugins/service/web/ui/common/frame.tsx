// SPDX-License-Identifier: Apache-2.0
import { render, type ComponentChildren, type FunctionComponent } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { brandName, config, loadConfig, setTitle } from './config.js';
import { Button, IconButton, Tabs, type NavItem, type Parent } from './controls.js';
import { language, locale } from './language.js';
import { isStale, startClock } from './liveness.js';
import { isAway } from './node.js';
import { Notice } from './notices.js';
import { useRoute } from './router.js';
import { SessionNotice, SessionSwitch } from './sign-in.js';
import { stored, useStore } from './store.js';
import { t } from './strings.js';
import './style.css';

export const theme = stored<'light' | 'dark'>(
  'theme', matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');

/**
 * Renders a page into the body, and again whenever the language or the theme changes. A page that
 * the web service does not serve has no `config`.
 */
export function start(Page: FunctionComponent, { hasConfig = true } = {}): void {
  const Root = () => {
    useStore(language);
    document.documentElement.lang = locale();
    document.documentElement.dataset.theme = useStore(theme);
    return <Page />;
  };
  const show = () => render(<Root />, document.body);
  startClock();
  if (hasConfig) void loadConfig().then(show);
  else show();
}

interface FrameProps extends Parent {
  /** The name of the page, such as 'Explorer'. */
  name: string;
  nav?: readonly NavItem[];
  /** The middle of the header, for a search box or a selection. */
  tools?: ComponentChildren;
  /** 'narrow' suits forms; 'full' fills the window and has no padding. */
  width?: 'normal' | 'narrow' | 'full';
  /** Offers signing in and out, also with an access token. */
  withToken?: boolean;
}

export function Frame({ name, nav, tools, width = 'normal', withToken, children }: FrameProps) {
  const main = useRef<HTMLElement>(null);
  // Later parts of a route are the tabs of one view.
  const view = useRoute().path.slice(0, 3).join('/');
  const firstView = useRef<string | null>(view);
  // A view replaces this title with its own.
  useLayoutEffect(() => setTitle(name), []);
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
          <a class="brand" href="#/">
            <img src={config.logo ?? 'icon.svg'} alt="" /><b>{brandName()}</b>{' '}
            <span class={config.name && 'page-name'}>{name}</span>
          </a>
          <div class="tools">{tools}</div>
          <Switches withToken={withToken} />
        </div>
        {nav && <Tabs label={t('navigation')} items={nav} />}
      </header>
      <main ref={main} tabIndex={-1} class="stack">
        <Outage />
        {withToken && <SessionNotice />}
        {children}
      </main>
    </div>
  );
}

function Outage() {
  const [away, stale] = [useStore(isAway), useStore(isStale)];
  return !away && !stale ? null : (
    <div class="away">
      <Notice tone={away ? 'danger' : 'warning'} title={t(away ? 'awayTitle' : 'staleTitle')}>
        {t(away ? 'away' : 'stale')}
      </Notice>
    </div>
  );
}

function Switches({ withToken }: { withToken?: boolean }) {
  const isDark = theme.value === 'dark';
  const other = language.value === 'zh' ? 'en' : 'zh';
  return (
    <div class="switches">
      {withToken && <SessionSwitch />}
      <Button variant="quiet" lang={other} onClick={() => language.set(other)}>
        {t('otherLanguage')}
      </Button>
      <IconButton icon={isDark ? 'sun' : 'moon'} label={t(isDark ? 'toLight' : 'toDark')}
        onClick={() => theme.set(isDark ? 'light' : 'dark')} />
    </div>
  );
}

/** The one `h1` of a view. It also names the browser's tab. */
export function Heading(props: Parent & { title: string; subtitle?: ComponentChildren }) {
  const { title, subtitle, children } = props;
  useEffect(() => setTitle(title), [title]);
  return (
    <div class="heading">
      <div><h1><bdi>{title}</bdi></h1>{subtitle && <div class="muted">{subtitle}</div>}</div>
      {children && <div class="row">{children}</div>}
    </div>
  );
}
