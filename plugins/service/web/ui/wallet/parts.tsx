// SPDX-License-Identifier: Apache-2.0
// Small pieces that several views of the wallet share.
import { ethereumAddress, GAS, InputError, isAlias, MultisigError, TOKEN } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import {
  Address,
  Button,
  ErrorNotice,
  Field,
  Form,
  Hash,
  href,
  navigate,
  Notice,
  Units,
  useQuery,
  useRoute,
  UserText,
  useStore,
  useTask,
  type Parent,
} from '../common/index.js';
import { holderOf, nameOf } from './accounts.js';
import { pagesOrigin, type Chain } from './chains.js';
import type { Sum } from './effects.js';
import { reservedAssets } from './gateway/data.js';
import { explainMultisigError } from './multisig.js';
import { t } from './strings.js';
import { useContents, type Account } from './vault.js';

export const NAME_MAX = 60;

/** What every view of an unlocked wallet gets. */
export interface ViewProps {
  account: Account;
  chains: Chain[];
}

/** Puts components in the places of a translated sentence. */
export function fill(sentence: string, parts: Record<string, ComponentChildren>) {
  return <>{sentence.split(/\{(\w+)\}/).map((piece, i) => (i % 2 ? parts[piece] : piece))}</>;
}

/** The state of a form's text fields: `<Field {...bind('name')} />`. */
export function useFields<K extends string>(initial: Record<K, string>) {
  const [values, setValues] = useState(initial);
  const bind = (name: K) => ({
    value: values[name],
    onValue: (value: string) => setValues((old) => ({ ...old, [name]: value })),
  });
  return [values, bind, () => setValues(initial)] as const;
}

export function explain(error: InputError): string {
  return error instanceof MultisigError ? explainMultisigError(error) : error.message;
}

/** The wallet's own input errors are whole, translated sentences and need no title. */
export function Problem({ error }: { error: unknown }) {
  if (!(error instanceof InputError)) return <ErrorNotice error={error} />;
  return (
    <Notice tone="danger">
      <UserText text={explain(error)} />
    </Notice>
  );
}

interface TaskFormProps extends Parent {
  submit: string;
  onSubmit: () => unknown;
  isDangerous?: boolean;
  /** Further buttons. */
  others?: ComponentChildren;
}

/** A form with its button, its progress and its error. */
export function TaskForm({ submit, onSubmit, isDangerous, others, children }: TaskFormProps) {
  const task = useTask(async () => onSubmit());
  return (
    <Form onSubmit={task.run}>
      {children}
      <Problem error={task.error} />
      <div class="row end">
        {others}
        <Button type="submit" variant={isDangerous ? 'danger' : 'primary'} isBusy={task.isBusy}>
          {submit}
        </Button>
      </div>
    </Form>
  );
}

type Bound = { value: string; onValue: (value: string) => void };

export function NameField(props: Bound & { required?: boolean }) {
  return <Field label={t('name')} maxLength={NAME_MAX} {...props} />;
}

export function PasswordField(props: Bound & { label?: string }) {
  return (
    <Field
      label={t('password')}
      type="password"
      autocomplete="current-password"
      required
      {...props}
    />
  );
}

export function NewPasswordFields({ first, again }: { first: Bound; again: Bound }) {
  const shared = { type: 'password', autocomplete: 'new-password', required: true } as const;
  return (
    <div class="grid pair">
      <Field label={t('newPassword')} help={t('passwordHelp')} {...shared} {...first} />
      <Field label={t('passwordAgain')} {...shared} {...again} />
    </div>
  );
}

/** The browser's own control has labels in the browser's language, so a button stands for it. */
export function FileField(props: {
  label: string;
  multiple?: boolean;
  chosen?: string;
  onFiles: (files: File[]) => void;
}) {
  const id = useId();
  const choose = ({ currentTarget: input }: { currentTarget: HTMLInputElement }) => {
    props.onFiles([...input.files!]);
    input.value = '';
  };
  return (
    <div class="row file">
      <input
        id={id}
        class="visually-hidden"
        type="file"
        multiple={props.multiple}
        onChange={choose}
      />
      <label for={id} class="button plain">
        {props.label}
      </label>
      {props.chosen && <UserText text={props.chosen} />}
    </div>
  );
}

/** The chain that the URL names, or the main chain. */
export function useChain(chains: Chain[]): Chain {
  const name = useRoute().query.get('chain');
  return chains.find((chain) => chain.name === name) ?? chains[0]!;
}

export function ChainField({ chains, label }: { chains: Chain[]; label?: string }) {
  const { path } = useRoute();
  return (
    <Field
      label={label ?? t('chain')}
      value={useChain(chains).name}
      options={chains.map(({ name }) => [name, name])}
      onValue={(chain) => navigate(href(path, { chain }), { replace: true })}
    />
  );
}

/**
 * An address with the name that the user gave it. `full` is for whatever is signed. With `isKey`,
 * only an entry that has this key lends its name, and not an account that once had it.
 */
export function Party(props: { address: string; full?: boolean; isKey?: boolean }) {
  const { address, full, isKey } = props;
  const wallet = useContents();
  const name = isKey ? holderOf(wallet, address)?.name : nameOf(wallet, address);
  // Whoever has typed an Ethereum address can compare only that form.
  if (name === undefined && isAlias(address)) {
    return <Address value={ethereumAddress(address)} full={full} />;
  }
  if (name === undefined) return <Address value={address} full={full} />;
  return (
    <span class="party">
      <b>
        <UserText text={name} />
      </b>
      {full && (
        <>
          {' '}
          <span class="muted">
            <Address value={address} full />
          </span>
        </>
      )}
    </span>
  );
}

export const namedParty = (address: string) => <Party address={address} />;

/** Anybody can register any symbol, so an issued asset is shown with its id. */
export function AssetId({ chain, asset }: { chain: Chain; asset: string }) {
  const reserved = useQuery(() => reservedAssets(chain), [chain.name]).data;
  return asset === TOKEN || asset === GAS || reserved?.has(asset) ? null : (
    <span class="muted small">
      {' '}
      <Hash value={asset} />
    </span>
  );
}

export function Money({ chain, asset, units }: Sum & { chain: Chain }) {
  return (
    <>
      <Units chain={chain.name} asset={asset} units={units} />
      <AssetId chain={chain} asset={asset} />
    </>
  );
}

export function ExplorerLink(props: Parent & { chain: Chain; id: string }) {
  const target = `${useStore(pagesOrigin)}/explorer/${href([props.chain.name, 'tx', props.id])}`;
  return (
    <a href={target} target="_blank" rel="noopener">
      {props.children}
    </a>
  );
}

export function Words({ words }: { words: string }) {
  return (
    <ol class="words" aria-label={t('words')} translate={false}>
      {words.split(' ').map((word) => (
        <li>{word}</li>
      ))}
    </ol>
  );
}

export function WatchOnly() {
  return <Notice title={t('watch')}>{t('watchOnlyHelp')}</Notice>;
}
