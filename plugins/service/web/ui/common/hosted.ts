// SPDX-License-Identifier: Apache-2.0
import { FileClient, FileError, ProofError, type FileReason } from '@vtchain/client';
import { catalogue } from './language.js';
import { connectOptions } from './node.js';

const t = catalogue<FileReason | 'altered'>({
  NoFile: ['The chain lists no such file.', '链上没有该文件。'],
  Erased: ['The file was erased.', '该文件已被删除。'],
  BadSize: ['A file must have 1 byte to 64 MiB.', '文件大小须在 1 字节至 64 MiB 之间。'],
  NoGrant: ['The account has no grant to read this private file.', '该账户未获授权读取此私密文件。'],
  NoReaderKey: [
    'The reader must publish its reader key on this chain first.',
    '读取者须先在本链上发布读取密钥。',
  ],
  NotAllowed: [
    'Only the person whom a private file is about, or else its owner, changes its readers. Those '
      + 'two always stay readers.',
    '只有私密文件的当事人（没有当事人时为所有者）可以更改读取者，且二者始终可以读取。',
  ],
  Damaged: [
    'The file or its grant is damaged, or was made for another reader key.',
    '文件或其授权已损坏，或是为另一把读取密钥生成的。',
  ],
  altered: [
    'The downloaded bytes are not those that the chain names, so they were discarded.',
    '下载的内容与链上记录不符，已被丢弃。',
  ],
});

/** Rethrows an error about a file with a message in the page's language. */
export function explainFileError(error: unknown): never {
  if (error instanceof FileError) throw new FileError(error.reason, t(error.reason));
  throw error instanceof ProofError ? new ProofError(t('altered')) : error;
}

/** Downloads a public file. Its id commits to its bytes, so no answer has to be believed. */
export function download(chain: string, id: string, signal?: AbortSignal): Promise<Uint8Array> {
  const files = new FileClient(connectOptions(chain));
  return files.find(id, { signal })
    .then((file) => files.download(file, { signal }))
    .catch(explainFileError);
}
