// SPDX-License-Identifier: Apache-2.0
import { InputError } from '@vtchain/client';
import {
  Address, Button, Card, catalogue, Field, Heading, href, Table, UserText,
} from '../common/index.js';
import { canBeName, isSameName, readAddress } from './input.js';
import { NameField, TaskForm, useFields } from './parts.js';
import { hasSection } from './sections.js';
import { t } from './strings.js';
import { update, useContents, type Contact } from './vault.js';

const CONTACTS_MAX = 1000;

const refusal = catalogue({
  noName: ['Enter a name that is not blank and not an address.', '请输入名称，不能为空白或地址。'],
  ownName: ['One of your accounts has this name.', '您的某个账户已使用此名称。'],
});

/** A known address gets the new name. A known name is refused, or payments would go astray. */
function save(contact: Contact): void {
  if (!canBeName(contact.name)) throw new InputError(refusal('noName'));
  const hasName = ({ name }: Contact) => isSameName(name, contact.name);
  update(({ accounts, contacts }) => {
    const others = contacts.filter(({ address }) => address !== contact.address);
    if (accounts.some(hasName)) throw new InputError(refusal('ownName'));
    if (others.some(hasName)) throw new InputError(t('nameTaken'));
    if (others.length >= CONTACTS_MAX) throw new InputError(t('full', { max: CONTACTS_MAX }));
    return { contacts: [...others, contact].sort((a, b) => a.name.localeCompare(b.name)) };
  });
}

function actions({ address }: Contact) {
  const remove = () =>
    update(({ contacts }) => ({ contacts: contacts.filter((other) => other.address !== address) }));
  return (
    <div class="row end">
      {hasSection('send') && (
        <a class="button plain" href={href(['send'], { to: address })}>
          {t('send')}
        </a>
      )}
      <Button variant="quiet" onClick={remove}>
        {t('remove')}
      </Button>
    </div>
  );
}

export function ContactsView() {
  const { contacts } = useContents();
  const [values, bind, reset] = useFields({ name: '', address: '' });
  const add = () => {
    save({ name: values.name.trim(), address: readAddress(values.address) });
    reset();
  };
  return (
    <>
      <Heading title={t('contacts')} />
      <Card flush>
        <Table
          label={t('contacts')}
          rows={contacts}
          rowKey={({ address }) => address}
          empty={t('noContacts')}
          columns={[
            {
              title: t('name'),
              cell: ({ name }) => (
                <b>
                  <UserText text={name} />
                </b>
              ),
            },
            { title: t('address'), cell: ({ address }) => <Address value={address} full /> },
            { title: t('actions'), cell: actions, isNumeric: true },
          ]}
        />
      </Card>
      <Card title={t('addContact')}>
        <TaskForm submit={t('save')} onSubmit={add}>
          <div class="grid pair">
            <NameField required {...bind('name')} />
            <Field label={t('address')} required maxLength={200} {...bind('address')} />
          </div>
        </TaskForm>
      </Card>
    </>
  );
}
