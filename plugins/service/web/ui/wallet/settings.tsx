// SPDX-License-Identifier: Apache-2.0
// The list of accounts, and the wallet's security.
import { InputError, Key, MultisigAccount } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Address,
  Button,
  Card,
  Checkbox,
  client,
  Dialog,
  Facts,
  Field,
  formatDuration,
  Hash,
  Heading,
  Notice,
  saveFile,
  Table,
  UserText,
} from '../common/index.js';
import { addAccount, keyAccounts, keysOf, secretOf, signsAlone, unusedName } from './accounts.js';
import { AddAccountDialog } from './add-account.js';
import { loadChains, unlessRefused } from './chains.js';
import type { Spender } from './draft.js';
import { readAddress, readNewPassword } from './input.js';
import { LinkedNotice, useLinkedConfirmation } from './linked.js';
import { AccountKind } from './overview.js';
import {
  NAME_MAX,
  NameField,
  NewPasswordFields,
  PasswordField,
  TaskForm,
  useFields,
  Words,
} from './parts.js';
import { Sites } from './sign-in.js';
import { t } from './strings.js';
import {
  changePassword,
  checkPassword,
  update,
  useContents,
  type Account,
  type KeyAccount,
} from './vault.js';
import { EraseDialog } from './welcome.js';

const IDLE_CHOICES = [1, 5, 15, 60];

interface DialogProps {
  onClose: () => void;
}

function ExportKey({ account }: { account: KeyAccount }) {
  const [{ password }, bind, reset] = useFields({ password: '' });
  const sharing = keyAccounts(useContents()).filter((one) => one.publicKey === account.publicKey);
  const linked = useLinkedConfirmation(sharing);
  const save = async () => {
    linked.check();
    await checkPassword(password);
    const key = new Key(secretOf(account.address), account.scheme);
    saveFile(`${account.name}.key`, await key.export(password));
    reset();
  };
  return (
    <details>
      <summary>{t('exportKey')}</summary>
      <TaskForm submit={t('saveKeyFile')} onSubmit={save}>
        <p class="muted small">{t('exportHelp')}</p>
        {linked.view}
        <PasswordField {...bind('password')} />
      </TaskForm>
    </details>
  );
}

/** The account that these keys have taken over. The main chain is asked first. */
async function findAccount(account: Spender): Promise<string> {
  const signer = keysOf(account).address;
  for (const { name } of await loadChains()) {
    const entry = await unlessRefused(client(name).call('moves.account', { signer }));
    if (entry?.value) return entry.value.account;
  }
  throw new InputError(t('noAccountOfKey'));
}

/** Adds an account with the same keys and another address. */
function UseForAccount({ account, onClose }: DialogProps & { account: Spender }) {
  const [{ name, address }, bind] = useFields({ name: '', address: '' });
  const wallet = useContents();
  const add = async () => {
    const other = readAddress(address.trim() || await findAccount(account));
    const old = wallet.accounts.find((one) => one.address === other);
    if (old && old.kind !== 'watch') {
      const isSame = keysOf(old).address === keysOf(account).address;
      throw new InputError(t(isSame ? 'accountHasThisKey' : 'accountHasKey', { name: old.name }));
    }
    const label = name.trim() || old?.name || unusedName(wallet);
    addAccount({ ...account, name: label, address: other });
    onClose();
  };
  return (
    <details>
      <summary>{t('useForAccount')}</summary>
      <TaskForm submit={t('add')} onSubmit={add}>
        <p class="muted small">{t('useForAccountHelp')}</p>
        <Field label={t('otherAddress')} help={t('otherAddressHelp')} maxLength={200}
          {...bind('address')} />
        <Field label={t('otherName')} maxLength={NAME_MAX} {...bind('name')} />
      </TaskForm>
    </details>
  );
}

function RemoveAccount({ account, onClose }: DialogProps & { account: Account }) {
  const needsCopy = account.kind === 'key' && account.index === undefined;
  const [isSure, setSure] = useState(false);
  const linked = useLinkedConfirmation([account]);
  const remove = () => {
    linked.check();
    if (needsCopy && !isSure) throw new InputError(t('tickFirst'));
    update(({ accounts }) => {
      if (accounts.length === 1) throw new InputError(t('lastAccount'));
      return { accounts: accounts.filter(({ address }) => address !== account.address) };
    });
    onClose();
  };
  return (
    <details>
      <summary>{t('removeAccount')}</summary>
      <TaskForm submit={t('remove')} isDangerous onSubmit={remove}>
        <p class="muted small">{t('removeHelp')}</p>
        {linked.view}
        {needsCopy && <Checkbox label={t('removeSure')} value={isSure} onValue={setSure} />}
      </TaskForm>
    </details>
  );
}

function AccountDialog({ account, onClose }: DialogProps & { account: Account }) {
  const [{ name }, bind] = useFields({ name: account.name });
  const rename = () => {
    update(({ accounts }) => ({
      accounts: accounts.map((old) =>
        old.address === account.address ? { ...old, name: name.trim() || old.name } : old,
      ),
    }));
    onClose();
  };
  const policy = account.kind === 'multisig' ? account.policy : undefined;
  const keyAddress = account.kind === 'watch' ? account.address : keysOf(account).address;
  const savePolicy = () =>
    saveFile(`${account.name}.account`, new MultisigAccount(policy!).export());
  return (
    <Dialog title={t('account')} onClose={onClose}>
      <TaskForm
        submit={t('rename')}
        onSubmit={rename}
        others={
          policy && (
            <Button icon="download" onClick={savePolicy}>
              {t('saveAccountFile')}
            </Button>
          )
        }>
        <NameField required {...bind('name')} />
        <Facts
          items={[
            [t('address'), <Address value={account.address} full />],
            keyAddress !== account.address &&
              [t('keyAddress'), <Address value={keyAddress} full />],
            signsAlone(account) && [t('publicKey'), <Hash value={account.publicKey} full />],
            account.kind === 'key' &&
              account.index !== undefined && [
                t('path'),
                <code>m/44'/22100'/{account.index}'</code>,
              ],
            policy && [
              t('signers'),
              policy.keys.map((key) => (
                <div>
                  <Hash value={key} full />
                </div>
              )),
            ],
          ]}
        />
      </TaskForm>
      {account.kind === 'key' && <ExportKey account={account} />}
      {account.kind !== 'watch' && <UseForAccount account={account} onClose={onClose} />}
      <RemoveAccount account={account} onClose={onClose} />
    </Dialog>
  );
}

function WordsDialog({ onClose }: DialogProps) {
  const { words, accounts } = useContents();
  const [{ password }, bind] = useFields({ password: '' });
  const [isShown, setShown] = useState(false);
  return (
    <Dialog title={t('words')} onClose={onClose}>
      <Notice tone="warning">{t('wordsWarning')}</Notice>
      {isShown ? (
        <>
          <Words words={words!} />
          <LinkedNotice accounts={accounts} />
        </>
      ) : (
        <TaskForm
          submit={t('show')}
          onSubmit={() => checkPassword(password).then(() => setShown(true))}>
          <PasswordField {...bind('password')} />
        </TaskForm>
      )}
    </Dialog>
  );
}

function PasswordDialog({ onClose }: DialogProps) {
  const [values, bind] = useFields({ old: '', password: '', again: '' });
  const change = () =>
    changePassword(values.old, readNewPassword(values.password, values.again)).then(onClose);
  return (
    <Dialog title={t('changePassword')} onClose={onClose}>
      <TaskForm submit={t('save')} onSubmit={change}>
        <PasswordField label={t('oldPassword')} {...bind('old')} />
        <NewPasswordFields first={bind('password')} again={bind('again')} />
      </TaskForm>
    </Dialog>
  );
}

const DIALOGS = {
  add: AddAccountDialog,
  words: WordsDialog,
  password: PasswordDialog,
  erase: EraseDialog,
};

export function SettingsView() {
  const { accounts, words, idleMinutes } = useContents();
  const [open, setOpen] = useState<keyof typeof DIALOGS | Account>();
  const close = () => setOpen(undefined);
  const Opened = typeof open === 'string' ? DIALOGS[open] : undefined;
  return (
    <>
      <Heading title={t('accounts')}>
        <Button variant="primary" icon="plus" onClick={() => setOpen('add')}>
          {t('addAccount')}
        </Button>
      </Heading>
      <Card flush>
        <Table
          label={t('accounts')}
          rows={accounts}
          rowKey={({ address }) => address}
          columns={[
            {
              title: t('name'),
              cell: ({ name }) => (
                <b>
                  <UserText text={name} />
                </b>
              ),
            },
            { title: t('accountType'), cell: (account) => <AccountKind account={account} /> },
            { title: t('address'), cell: ({ address }) => <Address value={address} full /> },
            {
              title: t('actions'),
              cell: (account) => <Button onClick={() => setOpen(account)}>{t('manage')}</Button>,
              isNumeric: true,
            },
          ]}
        />
      </Card>
      <Sites />
      <Card title={t('security')}>
        <div class="row between bottom">
          <Field
            label={t('lockAfter')}
            value={String(idleMinutes)}
            options={IDLE_CHOICES.map((minutes) => [
              String(minutes),
              formatDuration(minutes * 60_000),
            ])}
            onValue={(minutes) => update(() => ({ idleMinutes: Number(minutes) }))}
          />
          <div class="row">
            {words && <Button onClick={() => setOpen('words')}>{t('showWords')}</Button>}
            <Button onClick={() => setOpen('password')}>{t('changePassword')}</Button>
            <Button onClick={() => setOpen('erase')}>{t('erase')}</Button>
          </div>
        </div>
      </Card>
      {Opened && <Opened onClose={close} />}
      {typeof open === 'object' && <AccountDialog account={open} onClose={close} />}
    </>
  );
}
