import { cell, chain, ContractError } from 'vtchain';

export class WrongAsset extends ContractError {}

// The chain keeps the balances of this token and enforces its issuer's controls, so wallets, the
// exchange and other chains know it. This contract only lets the page name the token and send it.
export default class Asset {
  static methods = {
    init: '(id: asset)',
    asset: 'view () -> asset',
    transfer: 'payable (to: address)',
  };

  id = cell('asset');

  init(id) {
    this.id.set(id);
  }

  asset() {
    return this.id.get();
  }

  transfer(to) {
    if (chain.asset !== this.asset()) throw new WrongAsset(`send ${this.asset()}`);
    chain.transfer(to, chain.amount, chain.asset);
  }
}
