import { cell } from 'vtchain';

// The chain keeps the balances of this token and enforces its issuer's controls, so wallets, the
// exchange and other chains know it. This contract only tells the page which token it is. It relays
// no payments, because a contract's payment also reaches a frozen account.
export default class Asset {
  static methods = {
    init: '(id: asset)',
    asset: 'view () -> asset',
  };

  id = cell('asset');

  init(id) {
    this.id.set(id);
  }

  asset() {
    return this.id.get();
  }
}
