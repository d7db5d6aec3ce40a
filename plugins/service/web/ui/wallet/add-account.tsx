// SPDX-License-Identifier: Apache-2.0
// The ways to add an account.
import { InputError, MultisigAccount, type Scheme } from '@vtchain/client';
import { useState } from 'preact/hooks';
import { Checkbox, Dialog, Field, locale, Notice, useQuery } from '../common/index.js';
import {
  addAccount, keyAccount, keyAccounts, nextIndex, passkeyAccount, unusedName, wordsAccount,
} from './accounts.js';
import { loadChains } from './chains.js';
import { fold, readAddress, readKeyFile, readText, stemOf } from './input.js';
import { FileField, NameField, TaskForm, useFields } from './parts.js';
import { acceptsPasskeys, createPasskey, findPasskey, passkeyObstacle } from './passkey.js';
import { hasSection } from './sections.js';
import { t } from './strings.js';
import { useContents, type Account, type Contents } from './vault.js';

const WAYS = [
  'words', 'keyFile', 'passkey', 'oldPasskey', 'watch', 'multisig', 'multisigFile',
] as const;

type Typed = Record<
  'way' | 'name' | 'password' | 'address' | 'keys' | 'threshold' | 'scheme',
  string
>;

function multisigAccount(name: string, { policy, address }: MultisigAccount): Account {
  return { kind: 'multisig', name, policy, address };
}

/** A line is a public key, or the name of one of the wallet's own keys. */
function readMultisig(wallet: Contents, typed: Typed, all: boolean): MultisigAccount {
  const keys = typed.keys
    .split(/[\n,，;；]/)
    .map(fold)
    .filter(Boolean)
    .map(
      (line) =>
        keyAccounts(wallet).find(({ name }) => fold(name) === line)?.publicKey ??
        line.toLowerCase().replace(/^0x/, ''),
    );
  return new MultisigAccount({
    scheme: typed.scheme as Scheme,
    all,
    threshold: Number(fold(typed.threshold)),
    keys,
  });
}

/** Says why a new passkey would be useless here, if it would be. */
async function obstacleToNewPasskey(): Promise<string | undefined> {
  if (passkeyObstacle()) return passkeyObstacle();
  const answers = await Promise.all((await loadChains()).map(acceptsPasskeys));
  return answers.includes(true) ? undefined : t('passkeyNoChain');
}

function PasskeyAdvice({ isNew }: { isNew: boolean }) {
  const obstacle =
    useQuery(async () => (isNew ? obstacleToNewPasskey() : passkeyObstacle()), [isNew, locale()]);
  if (obstacle.data) return <Notice tone="warning">{obstacle.data}</Notice>;
  const host = location.hostname;
  return <Notice>{t(isNew ? 'passkeyDomain' : 'oldPasskeyHelp', { host })}</Notice>;
}

async function makeAccount(
  wallet: Contents,
  typed: Typed,
  all: boolean,
  file?: File,
): Promise<Account> {
  const name = typed.name.trim() || unusedName(wallet);
  const fileName = typed.name.trim() || (file ? stemOf(file) : name);
  switch (typed.way) {
    case 'words':
      return wordsAccount(wallet.words!, nextIndex(wallet), typed.name.trim());
    case 'keyFile':
      return keyAccount(fileName, await readKeyFile(file, typed.password));
    case 'passkey': {
      const obstacle = await obstacleToNewPasskey();
      if (obstacle) throw new InputError(obstacle);
      return passkeyAccount(name, await createPasskey(name));
    }
    case 'oldPasskey':
      return passkeyAccount(name, await findPasskey());
    case 'watch':
      return { kind: 'watch', name, address: readAddress(typed.address) };
    case 'multisig':
      return multisigAccount(name, readMultisig(wallet, typed, all));
    default:
      return multisigAccount(fileName, MultisigAccount.parse(await readText(file)));
  }
}

export function AddAccountDialog({ onClose }: { onClose: () => void }) {
  const wallet = useContents();
  const ways = WAYS.filter((way) => way !== 'words' || wallet.words);
  const [typed, bind] = useFields<keyof Typed>({
    way: ways[0]!,
    name: '',
    password: '',
    address: '',
    keys: '',
    threshold: '2',
    scheme: 'schnorr',
  });
  const [file, setFile] = useState<File>();
  const [all, setAll] = useState(false);
  const add = async () => {
    addAccount(
      await makeAccount(wallet, typed, all, typed.way.endsWith('File') ? file : undefined),
    );
    onClose();
  };
  return (
    <Dialog title={t('addAccount')} onClose={onClose}>
      <TaskForm submit={t('add')} onSubmit={add}>
        <Field
          label={t('accountType')}
          options={ways
            .filter((way) => !way.startsWith('multisig') || hasSection('cosign'))
            .map((way) => [way, t(`${way}Type`)])}
          {...bind('way')}
        />
        <NameField {...bind('name')} />
        {typed.way.endsWith('File') && (
          <FileField
            label={t(typed.way === 'keyFile' ? 'keyFile' : 'accountFile')}
            chosen={file?.name}
            onFiles={([chosen]) => setFile(chosen)}
          />
        )}
        {typed.way === 'keyFile' && (
          <Field
            label={t('filePassword')}
            help={t('filePasswordHelp')}
            type="password"
            {...bind('password')}
          />
        )}
        {/passkey/i.test(typed.way) && <PasskeyAdvice isNew={typed.way === 'passkey'} />}
        {typed.way === 'watch' && (
          <Field label={t('address')} required maxLength={200} {...bind('address')} />
        )}
        {typed.way === 'multisig' && (
          <>
            <Field
              label={t('signers')}
              help={t('signersHelp')}
              rows={4}
              required
              maxLength={4096}
              {...bind('keys')}
            />
            <div class="grid pair">
              <Field
                label={t('scheme')}
                {...bind('scheme')}
                options={[
                  ['schnorr', 'Schnorr'],
                  ['ed25519', 'Ed25519'],
                ]}
              />
              {!all && (
                <Field label={t('threshold')} inputMode="numeric" required {...bind('threshold')} />
              )}
            </div>
            <Checkbox label={t('allAsOne')} value={all} onValue={setAll} />
          </>
        )}
      </TaskForm>
    </Dialog>
  );
}
