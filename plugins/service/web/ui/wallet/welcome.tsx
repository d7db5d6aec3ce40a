// SPDX-License-Identifier: Apache-2.0
// The views of a wallet that does not exist yet, or is locked.
import { InputError } from '@vtchain/client';
import { generateWords, type WordLanguage } from '@vtchain/client/recovery';
import { useEffect, useMemo, useState } from 'preact/hooks';
import {
  Button,
  Card,
  Checkbox,
  Dialog,
  Field,
  Heading,
  Icon,
  language,
  Notice,
  useStore,
} from '../common/index.js';
import { discoverAccounts, keyAccount, wordsAccount } from './accounts.js';
import { fold, readKeyFile, readNewPassword, readWords, stemOf } from './input.js';
import { admitGuest } from './keyring.js';
import { asked as request } from './link.js';
import { useLinkedConfirmation } from './linked.js';
import {
  FileField,
  NewPasswordFields,
  PasswordField,
  TaskForm,
  useFields,
  Words,
} from './parts.js';
import { t } from './strings.js';
import { contents, create, erase, unlock, type Account } from './vault.js';

const IDLE_MINUTES = 5;
const THIRDS = ['a', 'b', 'c'] as const;

function createWith(password: string, account: Account, words?: string): Promise<void> {
  const { address: current } = account;
  return create(password, {
    words,
    accounts: [account],
    current,
    contacts: [],
    idleMinutes: IDLE_MINUTES,
  });
}

interface StepProps {
  onBack: () => void;
}

const backButton = (onBack: () => void) => <Button onClick={onBack}>{t('back')}</Button>;

/** Asks for one word from each third, which only somebody with a copy can give. */
function Confirm({ words, onBack }: StepProps & { words: string }) {
  const list = words.split(' ');
  const third = list.length / 3;
  const [asked] = useState(() => THIRDS.map((_, i) => Math.floor((i + Math.random()) * third)));
  const [values, bind] = useFields({ a: '', b: '', c: '', password: '', again: '' });
  const finish = async () => {
    const wrong = asked.find((at, i) => fold(values[THIRDS[i]!]).toLowerCase() !== list[at]);
    if (wrong !== undefined) throw new InputError(t('confirmWrong', { position: wrong + 1 }));
    const password = readNewPassword(values.password, values.again);
    await createWith(password, await wordsAccount(words, 0), words);
  };
  return (
    <TaskForm submit={t('createWallet')} onSubmit={finish} others={backButton(onBack)}>
      <p>{t('confirmHelp')}</p>
      <div class="grid triple">
        {asked.map((at, i) => (
          <Field
            label={t('wordNumber', { position: at + 1 })}
            required
            autocapitalize="off"
            {...bind(THIRDS[i]!)}
          />
        ))}
      </div>
      <NewPasswordFields first={bind('password')} again={bind('again')} />
    </TaskForm>
  );
}

function Create({ onBack }: StepProps) {
  const [{ list, count }, bind] = useFields({
    list: language.value === 'zh' ? 'chinese' : 'english',
    count: '12',
  });
  const words = useMemo(
    () => generateWords(list as WordLanguage, count === '24' ? 24 : 12),
    [list, count],
  );
  const [isWritten, setWritten] = useState(false);
  if (isWritten) return <Confirm words={words} onBack={() => setWritten(false)} />;
  return (
    <TaskForm submit={t('written')} onSubmit={() => setWritten(true)} others={backButton(onBack)}>
      <Notice tone="warning" title={t('writeDown')}>
        {t('wordsWarning')}
      </Notice>
      <div class="grid pair">
        <Field
          label={t('wordLanguage')}
          {...bind('list')}
          options={[
            ['english', 'English'],
            ['chinese', '简体中文'],
          ]}
        />
        <Field
          label={t('wordCount')}
          {...bind('count')}
          options={[
            ['12', '12'],
            ['24', '24'],
          ]}
        />
      </div>
      <Words words={words} />
    </TaskForm>
  );
}

function Restore({ onBack }: StepProps) {
  const [values, bind] = useFields({ words: '', password: '', again: '' });
  const restore = async () => {
    const words = readWords(values.words);
    const password = readNewPassword(values.password, values.again);
    await createWith(password, await wordsAccount(words, 0), words);
    // Without a node, "Add an account" still gives the later ones.
    discoverAccounts(words, admitGuest).catch(() => undefined);
  };
  return (
    <TaskForm submit={t('restoreWallet')} onSubmit={restore} others={backButton(onBack)}>
      <Field
        label={t('words')}
        help={t('restoreHelp')}
        rows={4}
        required
        maxLength={4096}
        autocapitalize="off"
        {...bind('words')}
      />
      <NewPasswordFields first={bind('password')} again={bind('again')} />
    </TaskForm>
  );
}

function Import({ onBack }: StepProps) {
  const [values, bind] = useFields({ filePassword: '', password: '', again: '' });
  const [file, setFile] = useState<File>();
  const start = async () => {
    const key = await readKeyFile(file, values.filePassword);
    const password = readNewPassword(values.password, values.again);
    await createWith(password, await keyAccount(stemOf(file!), key));
  };
  return (
    <TaskForm submit={t('createWallet')} onSubmit={start} others={backButton(onBack)}>
      <FileField label={t('keyFile')} chosen={file?.name} onFiles={([chosen]) => setFile(chosen)} />
      <Field
        label={t('filePassword')}
        help={t('filePasswordHelp')}
        type="password"
        {...bind('filePassword')}
      />
      <NewPasswordFields first={bind('password')} again={bind('again')} />
    </TaskForm>
  );
}

const WAYS = {
  create: { Step: Create, icon: 'plus' },
  restore: { Step: Restore, icon: 'shield' },
  import: { Step: Import, icon: 'key' },
} as const;

export function Welcome() {
  const [way, setWay] = useState<keyof typeof WAYS>();
  const origin = useStore(request)?.origin;
  const help = origin ? t('welcomeFor', { host: new URL(origin).host }) : t('welcomeHelp');
  if (way) {
    const { Step } = WAYS[way];
    return (
      <>
        <Heading title={t(way)} />
        <Card>
          <Step onBack={() => setWay(undefined)} />
        </Card>
      </>
    );
  }
  return (
    <>
      <Heading title={t('welcome')} subtitle={help} />
      {(Object.keys(WAYS) as (keyof typeof WAYS)[]).map((name) => (
        <button type="button" class="card choice" onClick={() => setWay(name)}>
          <Icon name={WAYS[name].icon} />
          <span>
            <b>{t(name)}</b>
            <span class="muted">{t(`${name}Way`)}</span>
          </span>
        </button>
      ))}
    </>
  );
}

export function EraseDialog({ onClose }: { onClose: () => void }) {
  const [isSure, setSure] = useState(false);
  // A locked wallet does not know its accounts, so the text has the general advice too.
  const linked = useLinkedConfirmation(useStore(contents)?.accounts ?? []);
  const confirm = () => {
    linked.check();
    if (!isSure) throw new InputError(t('tickFirst'));
    erase();
  };
  return (
    <Dialog title={t('erase')} onClose={onClose}>
      <TaskForm submit={t('erase')} isDangerous onSubmit={confirm}>
        <p>{t('eraseHelp')}</p>
        {linked.view}
        <Checkbox label={t('eraseSure')} value={isSure} onValue={setSure} />
      </TaskForm>
    </Dialog>
  );
}

export function Unlock() {
  const [{ password }, bind] = useFields({ password: '' });
  const [isErasing, setErasing] = useState(false);
  const forgot = (
    <Button variant="quiet" onClick={() => setErasing(true)}>
      {t('forgot')}
    </Button>
  );
  useEffect(() => document.querySelector('input')?.focus(), []);
  return (
    <>
      <Heading title={t('lockedTitle')} subtitle={t('lockedHelp')} />
      <Card>
        <TaskForm submit={t('unlock')} onSubmit={() => unlock(password)} others={forgot}>
          <PasswordField {...bind('password')} />
        </TaskForm>
      </Card>
      {isErasing && <EraseDialog onClose={() => setErasing(false)} />}
    </>
  );
}
