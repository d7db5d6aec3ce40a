import { cell, chain, ContractError, event, map } from 'vtchain';

export class NotFound extends ContractError {}
export class NotOwner extends ContractError {}
export class BadText extends ContractError {}

export default class Collectibles {
  static types = {
    Item: { name: 'string', description: 'string', creator: 'address', owner: 'address' },
  };

  static methods = {
    count: 'view () -> int32',
    get: 'view (id: int32) -> Item',
    create: '(name: string, description: string) -> int32',
    transfer: '(id: int32, to: address)',
  };

  lastId = cell('int32');
  items = map('int32', 'Item');

  Created = event({ id: 'int32', creator: 'address' });
  Transferred = event({ id: 'int32', from: 'address', to: 'address' });

  count() {
    return this.lastId.get() ?? 0;
  }

  get(id) {
    const item = this.items.get(id);
    if (!item) throw new NotFound(`there is no item ${id}`);
    return item;
  }

  create(name, description) {
    if (name === '' || name.length > 80 || description.length > 500) {
      throw new BadText('a name has 1 to 80 characters, and a description at most 500');
    }
    const id = this.count() + 1;
    this.lastId.set(id);
    this.items.set(id, { name, description, creator: chain.caller, owner: chain.caller });
    this.Created.emit({ id, creator: chain.caller });
    return id;
  }

  transfer(id, to) {
    const item = this.get(id);
    if (item.owner !== chain.caller) throw new NotOwner('only its owner can transfer an item');
    item.owner = to;
    this.Transferred.emit({ id, from: chain.caller, to });
  }
}
