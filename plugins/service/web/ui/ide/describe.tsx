// SPDX-License-Identifier: Apache-2.0
// The form in which records and roles are described.
import { Button, Checkbox, Field, IconButton } from '../common/index.js';
import {
  fieldTypes, splitList, type Draft, type FieldDraft, type RecordDraft,
} from './description.js';
import { t } from './strings.js';

const RECORDS_MAX = 8;
const FIELDS_MAX = 16;
const LABEL_MAX = 60;

interface Editing<T> {
  value: T;
  onValue: (value: T) => void;
  onRemove?: () => void;
}

const newField = (): FieldDraft => ({ label: '', type: 'text', values: '', isOptional: false });
const newRecord = (): RecordDraft =>
  ({ label: '', create: 'anyone', change: 'creator', fields: [newField()] });
export const newDraft = (): Draft => ({ roles: '', records: [newRecord()] });

/** The properties that edit one item of a list. The last one cannot be removed. */
function itemOf<T>(list: T[], at: number, onList: (list: T[]) => void): Editing<T> {
  return {
    value: list[at]!,
    onValue: (value) => onList(list.with(at, value)),
    onRemove: list.length > 1 ? () => onList(list.toSpliced(at, 1)) : undefined,
  };
}

function FieldRow({ value, onValue, onRemove }: Editing<FieldDraft>) {
  const set = (change: Partial<FieldDraft>) => onValue({ ...value, ...change });
  return (
    <div class="field-row">
      <Field label={t('fieldName')} required maxLength={LABEL_MAX} value={value.label}
        onValue={(label) => set({ label })} />
      <Field label={t('fieldType')} value={value.type} onValue={(type) => set({ type })}
        options={fieldTypes.map((type) => [type, t(type)])} />
      {value.type === 'choice' && (
        <Field label={t('choices')} required value={value.values}
          onValue={(values) => set({ values })} />
      )}
      <Checkbox label={t('optional')} value={value.isOptional}
        onValue={(isOptional) => set({ isOptional })} />
      {onRemove && <IconButton icon="close" label={t('removeField')} onClick={onRemove} />}
    </div>
  );
}

function RecordForm(props: Editing<RecordDraft> & { roles: string[] }) {
  const { value, onValue, onRemove, roles } = props;
  const set = (change: Partial<RecordDraft>) => onValue({ ...value, ...change });
  const setFields = (fields: FieldDraft[]) => set({ fields });
  const who: [string, string][] = [
    ['anyone', t('anyone')], ['owner', t('owner')],
    ...roles.map((role): [string, string] => [`:${role}`, role]),
  ];
  return (
    <fieldset class="record stack" aria-label={value.label || undefined}>
      <div class="field-row">
        <Field label={t('recordName')} required maxLength={LABEL_MAX} value={value.label}
          placeholder={t('recordExample')} onValue={(label) => set({ label })} />
        <Field label={t('whoCreates')} required value={value.create} options={who}
          onValue={(create) => set({ create })} />
        <Field label={t('whoChanges')} value={value.change} onValue={(change) => set({ change })}
          options={[['creator', t('creator')], ['', t('nobody')], ...who]} />
      </div>
      {value.fields.map((_, at) => <FieldRow {...itemOf(value.fields, at, setFields)} />)}
      <div class="row between">
        <Button icon="plus" disabled={value.fields.length === FIELDS_MAX}
          onClick={() => setFields([...value.fields, newField()])}>{t('addField')}</Button>
        {onRemove && <Button variant="quiet" onClick={onRemove}>{t('removeRecord')}</Button>}
      </div>
    </fieldset>
  );
}

export function DescriptionForm({ value, onValue }: Editing<Draft>) {
  const setRecords = (records: RecordDraft[]) => onValue({ ...value, records });
  return (
    <div class="stack">
      <Field label={t('roles')} help={t('rolesHelp')} value={value.roles}
        onValue={(roles) => onValue({ ...value, roles })} />
      {value.records.map((_, at) => (
        <RecordForm {...itemOf(value.records, at, setRecords)} roles={splitList(value.roles)} />
      ))}
      <div class="row">
        <Button icon="plus" disabled={value.records.length === RECORDS_MAX}
          onClick={() => setRecords([...value.records, newRecord()])}>{t('addRecord')}</Button>
      </div>
    </div>
  );
}
