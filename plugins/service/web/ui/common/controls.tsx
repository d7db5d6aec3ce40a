// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren, JSX, LooseInputHTMLAttributes } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { Icon, type IconName } from './icons.js';
import { t } from './strings.js';

export type Tone = 'neutral' | 'info' | 'good' | 'warning' | 'danger';

export interface Parent {
  children?: ComponentChildren;
}

type ButtonProps = JSX.IntrinsicElements['button'] & {
  variant?: 'primary' | 'plain' | 'quiet' | 'danger';
  icon?: IconName;
  /** A busy button keeps the focus, which a disabled one would lose. */
  isBusy?: boolean;
};

export function Button({ variant = 'plain', icon, isBusy, children, ...rest }: ButtonProps) {
  return (
    <button type="button" class={`button ${variant}`} aria-busy={isBusy} {...rest}>
      {isBusy ? <span class="spinner" /> : icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

export function IconButton(props: { icon: IconName; label: string; onClick: () => void }) {
  const { icon, label, onClick } = props;
  return (
    <button type="button" class="icon-button" aria-label={label} title={label} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
}

export function Badge(props: Parent & { tone?: Tone; icon?: IconName }) {
  const { tone = 'neutral', icon, children } = props;
  return <span class={`badge ${tone}`}>{icon && <Icon name={icon} />}{children}</span>;
}

/** `flush` lets a table reach the card's edges. */
export function Card(
  props: Parent & { title?: ComponentChildren; actions?: ComponentChildren; flush?: boolean },
) {
  const { title, actions, flush, children } = props;
  return (
    <section class={flush ? 'card flush' : 'card'}>
      {title && <header><h2>{title}</h2>{actions && <div class="row">{actions}</div>}</header>}
      {children}
    </section>
  );
}

interface FieldProps {
  label: ComponentChildren;
  value: string;
  onValue: (value: string) => void;
  help?: ComponentChildren;
  error?: string;
  /** Makes it a selection. */
  options?: readonly (readonly [value: string, label: string])[];
  /** Makes it a text area. */
  rows?: number;
}

type InputProps = LooseInputHTMLAttributes & { list?: string };

/** A labelled input. Other attributes, such as `type` and `required`, go to the element. */
export function Field(props: FieldProps & Omit<InputProps, keyof FieldProps>) {
  const { label, value, onValue, help, error, options, rows, ...rest } = props;
  const id = useId();
  const shared = {
    id,
    value,
    autocomplete: 'off',
    'aria-invalid': Boolean(error),
    'aria-describedby': error || help ? `${id}-note` : undefined,
    onInput: (event: Event) => onValue((event.currentTarget as HTMLInputElement).value),
    ...(rest as object),
  };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {options ? (
        <select {...shared}>
          {options.map(([key, text]) => <option key={key} value={key}>{text}</option>)}
        </select>
      ) : rows ? <textarea rows={rows} spellcheck={false} {...shared} />
        : <input spellcheck={false} {...shared} />}
      {error ? <p id={`${id}-note`} class="field-error" role="alert">{error}</p>
        : help && <p id={`${id}-note`} class="muted small">{help}</p>}
    </div>
  );
}

export function Checkbox(
  props: { label: ComponentChildren; value: boolean; onValue: (value: boolean) => void },
) {
  return (
    <label class="checkbox">
      <input type="checkbox" checked={props.value}
        onChange={(event) => props.onValue(event.currentTarget.checked)} />
      {props.label}
    </label>
  );
}

/** A form that Enter submits, and that never loads another page. */
export function Form({ onSubmit, children }: Parent & { onSubmit: () => unknown }) {
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return <form class="stack" onSubmit={submit}>{children}</form>;
}

/** A modal dialog, open for as long as it is rendered. Escape calls `onClose`. */
export function Dialog(props: Parent & { title: string; onClose: () => void }) {
  const { title, onClose, children } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const element = dialog.current!;
    element.showModal();
    element.querySelector<HTMLElement>('input, select, textarea')?.focus();
    // Closing gives the focus back to the element that had it.
    return () => element.close();
  }, []);
  const cancel = (event: Event) => {
    event.preventDefault();
    onClose();
  };
  return (
    <dialog ref={dialog} aria-labelledby={id} onCancel={cancel}>
      <header>
        <h2 id={id}>{title}</h2>
        <IconButton icon="close" label={t('close')} onClick={onClose} />
      </header>
      <div class="stack">{children}</div>
    </dialog>
  );
}

export interface NavItem {
  href: string;
  label: string;
  isCurrent?: boolean;
}

/** Tabs are links, so that each has a URL. */
export function Tabs({ label, items }: { label: string; items: readonly NavItem[] }) {
  const nav = useRef<HTMLElement>(null);
  // On a narrow screen the current tab may be out of sight. scrollIntoView would move the page too.
  useLayoutEffect(() => {
    const bar = nav.current!;
    const tab = bar.querySelector('[aria-current]')?.getBoundingClientRect();
    const { left, width } = bar.getBoundingClientRect();
    if (tab) bar.scrollLeft += tab.left - left - (width - tab.width) / 2;
  }, [items.find(({ isCurrent }) => isCurrent)?.label]);
  return (
    <nav ref={nav} class="tabs" aria-label={label}>
      {items.map(({ href, label, isCurrent }) => (
        <a key={href} href={href} aria-current={isCurrent ? 'page' : undefined}>{label}</a>
      ))}
    </nav>
  );
}
