import { cell, chain, ContractError, event, map } from 'vtchain';

export class NotFound extends ContractError {}
export class BadPoll extends ContractError {}
export class BadOption extends ContractError {}
export class Closed extends ContractError {}
export class NotAVoter extends ContractError {}
export class AlreadyVoted extends ContractError {}

const HOUR_MS = 3_600_000n;

// Votes are public. Anybody can make many accounts, so a poll that matters lists its voters.
export default class Voting {
  static types = {
    Option: { text: 'string', votes: 'int32' },
    Poll: { question: 'string', options: 'Option[]', voters: 'address[]', end: 'int' },
  };

  static methods = {
    count: 'view () -> int32',
    get: 'view (id: int32) -> Poll',
    choiceOf: 'view (id: int32, voter: address) -> int32?',
    create: '(question: string, options: string[], voters: address[], hours: int32) -> int32',
    vote: '(id: int32, option: int32)',
  };

  lastId = cell('int32');
  polls = map('int32', 'Poll');
  choices = map('int32', 'address', 'int32');

  Created = event({ id: 'int32', creator: 'address' });
  Voted = event({ id: 'int32', voter: 'address', option: 'int32' });

  count() {
    return this.lastId.get() ?? 0;
  }

  get(id) {
    const poll = this.polls.get(id);
    if (!poll) throw new NotFound(`there is no poll ${id}`);
    return poll;
  }

  choiceOf(id, voter) {
    return this.choices.get(id, voter);
  }

  create(question, options, voters, hours) {
    if (options.length < 2 || options.length > 10 || voters.length > 100 || hours < 1) {
      throw new BadPoll('a poll has 2 to 10 options and up to 100 voters, and lasts at least an hour');
    }
    if ([question, ...options].some((text) => text === '' || text.length > 140)) {
      throw new BadPoll('the question and each option have 1 to 140 characters');
    }
    const id = this.count() + 1;
    this.lastId.set(id);
    this.polls.set(id, {
      question,
      options: options.map((text) => ({ text, votes: 0 })),
      voters,
      end: chain.time + BigInt(hours) * HOUR_MS,
    });
    this.Created.emit({ id, creator: chain.caller });
    return id;
  }

  vote(id, option) {
    const poll = this.get(id);
    const voter = chain.caller;
    if (chain.time >= poll.end) throw new Closed('the poll has ended');
    if (poll.voters.length > 0 && !poll.voters.includes(voter)) {
      throw new NotAVoter('this account is not on the list of voters');
    }
    if (this.choices.has(id, voter)) throw new AlreadyVoted('this account has voted already');
    if (!poll.options[option]) throw new BadOption(`there is no option ${option}`);
    poll.options[option].votes += 1;
    this.choices.set(id, voter, option);
    this.Voted.emit({ id, voter, option });
  }
}
