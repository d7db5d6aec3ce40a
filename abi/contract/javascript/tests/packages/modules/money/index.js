// A CommonJS package that is configured through a property.
let serial = 0;

function Money(value) { this.value = value; }
Money.digits = 2;
Money.serial = () => (serial += 1);
var symbol = '$';
var choose = function (given) { return symbol = given; };
Money.currency = choose;
Money.symbol = () => symbol;
Money.set = function (options) { for (const key in options) this[key] = options[key]; };
Money.clone = () => ({ set: Money.set });
module.exports = Money;
