// SPDX-License-Identifier: Apache-2.0

/** A field of a record, as the generator describes it. */
export interface Field {
  name: string;
  type: 'bool' | 'u8' | 'u16' | 'u32' | 'u64' | 'amount' | 'hash' | 'address' | 'fixed'
    | 'bytes' | 'text' | 'string' | 'list' | 'record';
  /** The size of the value, or of the length or count in front of it; 0 takes the rest. */
  width: number;
  min?: number;
  max?: number | bigint;
  of?: string;
  values?: Record<string, number>;
  when?: string[];
  ascending?: boolean;
}

export interface Layout {
  /** The first byte of a state entry; 0 for other records. */
  tag: number;
  /** Whether another record holds it as the value of its only field. */
  bare: boolean;
  /** Whether it may end with a byte 1, which is no field. */
  flagged?: boolean;
  fields: Field[];
}

export interface KeyLayout {
  ledger: number;
  domain: string | null;
  ordered: boolean;
  /** So many bytes of the last part replace the first ones of the hash. */
  prefix: number;
  /** So many first bytes of the last part are left out. */
  skip?: number;
  parts: Field[];
}
