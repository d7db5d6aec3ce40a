// The pages translate these names. The messages are for the command line.
import { ContractError } from 'vtchain';

export class NotOperator extends ContractError {}
export class NotCertified extends ContractError {}
export class NotAdmitted extends ContractError {}
export class Suspended extends ContractError {}
export class BadText extends ContractError {}

export class BadVin extends ContractError {}
export class BadCar extends ContractError {}
export class CarExists extends ContractError {}
export class NoCar extends ContractError {}
export class NoSubmission extends ContractError {}
export class TooManySubmissions extends ContractError {}
export class NotOwner extends ContractError {}
export class OnSale extends ContractError {}

export class BadCurrency extends ContractError {}
export class BadTerms extends ContractError {}
export class NoAuction extends ContractError {}
export class Ended extends ContractError {}
export class StillOpen extends ContractError {}
export class HasBids extends ContractError {}
export class OwnCar extends ContractError {}
export class TooLow extends ContractError {}
export class NotCovered extends ContractError {}
export class NoExchange extends ContractError {}
