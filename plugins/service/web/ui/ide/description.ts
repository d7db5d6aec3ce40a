// SPDX-License-Identifier: Apache-2.0
// Turns the factory's form into the description that `vtchain app new --describe` takes.

export const fieldTypes =
  ['text', 'integer', 'decimal', 'boolean', 'date', 'address', 'choice'] as const;

export interface FieldDraft {
  label: string;
  type: string;
  /** For a choice, separated by commas. */
  values: string;
  isOptional: boolean;
}

/** Each rule is `anyone`, `owner`, `creator`, a role's label after a colon, or '' for nobody. */
export interface RecordDraft {
  label: string;
  create: string;
  change: string;
  fields: FieldDraft[];
}

export interface Draft {
  roles: string;
  records: RecordDraft[];
}

const NAME_MAX = 20;
const RESERVED = ['anyone', 'owner', 'creator', 'null', 'toJSON'];

export function splitList(text: string): string[] {
  return [...new Set(text.split(/[,;，；、]/).map((item) => item.trim()).filter(Boolean))];
}

/** Gives each label a name for the source code: 'Best before' becomes bestBefore. */
function named(labels: string[], fallback: string) {
  const taken = new Set(RESERVED);
  return labels.map((label, index) => {
    const words = label.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().match(/[a-z0-9]+/g);
    let name = (words ?? []).map((word, at) => at ? word[0]!.toUpperCase() + word.slice(1) : word)
      .join('').slice(0, NAME_MAX);
    for (let number = index + 1; !/^[a-z]/.test(name) || taken.has(name) || name in {}; number++) {
      name = `${fallback}${number}`;
    }
    taken.add(name);
    return { name, label: label.trim() };
  });
}

export function toDescription(title: string, draft: Draft) {
  const labels = (items: { label: string }[]) => items.map(({ label }) => label);
  const roles = named(splitList(draft.roles), 'role');
  const rule = (choice: string) =>
    choice ? [roles.find(({ label }) => `:${label}` === choice)?.name ?? choice] : [];
  const records = named(labels(draft.records), 'record').map((record, index) => {
    const { create, change, fields } = draft.records[index]!;
    return {
      ...record,
      // The owner appoints the roles, and could otherwise not try the new application.
      create: create.startsWith(':') ? [...rule(create), 'owner'] : rule(create),
      change: rule(change),
      fields: named(labels(fields), 'field').map((field, at) => {
        const { type, values, isOptional } = fields[at]!;
        const choices = type === 'choice' ? named(splitList(values), 'choice') : undefined;
        return { ...field, type, optional: isOptional, values: choices };
      }),
    };
  });
  return { title, roles, records };
}
