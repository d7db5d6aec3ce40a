// SPDX-License-Identifier: Apache-2.0
// Words a contract's error for people. Its name is for programs.
import { glossary, pick } from './language.js';

const NODE_ERRORS = {
  Paused: ['The contract is paused, and takes no calls for now.', '合约已暂停，暂不接受调用。'],
  Migrating: ['The contract is being upgraded. Try again later.', '合约正在升级，请稍后再试。'],
  UseFee: ['The application’s use fee has not been paid.', '尚未支付该应用的使用费。'],
  NotPayable: ['This method takes no payment.', '该方法不接收付款。'],
} as const;
const nodeError = glossary(NODE_ERRORS);

export const isNodeError = (name: string) => Object.hasOwn(NODE_ERRORS, name);

export function refusalText({ name, message }: { name: string; message: string }): string {
  if (isNodeError(name)) return nodeError(name);
  const why = message || name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return pick([`The contract refuses: ${why}`, `合约拒绝了此操作：${why}`]);
}
