# SPDX-License-Identifier: Apache-2.0
"""histories.py SEED COUNT: writes a test file of random histories for the market.

The expected values come from a model that shares no code with the contract: it uses
fractions and the textbook's formulas, and finds the annual rate by discounting.
"""
import json
import random
import sys
from bisect import bisect_left
from collections import Counter
from dataclasses import dataclass, field
from fractions import Fraction
from math import ceil, floor

DAY = 86_400_000
MONTH, GRACE, DEFAULT_AFTER = 365 * DAY // 12, 3 * DAY, 90 * DAY
RULES = {"rateCap": 3600, "lateFee": 500, "month": MONTH, "grace": GRACE,
         "defaultAfter": DEFAULT_AFTER}
BORROWERS, LENDERS = ["alice", "bob"], ["carol", "dave", "erin"]
ASSETS = ["BVC", "BVG"]
PRICE, STOCK = Fraction(5, 2), 600_000
PARTS = ["fees", "interest", "principal"]
BANDS = '{"income": 0, "employment": 0, "debt": 0, "missed": 0}'
SETUP = f"""deploy records --from ../contracts/records
deploy scoring --from ../contracts/scoring
deploy helper --from helper
deploy market records scoring 0
call market setScoring helper
call market acceptAsset BVG
roles erin provider
call records listProvider erin Bureau
roles alice borrower
roles bob borrower
call records consent erin
call records consent erin --as bob
call records attest alice {"00" * 32} {BANDS} --as erin
call records attest bob {"00" * 32} {BANDS} --as erin
roles carol lender
roles dave lender
roles erin provider lender
""" + "".join(
    f"call market publishTerms {name} {10**30} 60 0 3000 300 --as {name}\n"
    for name in LENDERS
)


def amortise(principal, rate, months):
    monthly = Fraction(rate, 120_000)
    exact = (principal * monthly / (1 - (1 + monthly) ** -months) if rate
             else Fraction(principal, months))
    rows = []
    for left in range(months, 0, -1):
        interest = floor(principal * monthly + Fraction(1, 2))
        part = principal if left == 1 else min(principal, ceil(exact) - interest)
        rows.append({"principal": part, "interest": interest, "fees": 0})
        principal -= part
    return rows


def new_plan(principal, months, rate, fee):
    rows = amortise(principal, rate, months)
    rows[0]["fees"] = principal * fee // 10_000
    return rows


def cost_of(principal, months, rate, fee):
    rows = new_plan(principal, months, rate, fee)
    payments = [sum(row.values()) for row in rows]

    def is_above(points):
        discount = 1 / (1 + Fraction(2 * points + 1, 240_000))
        return sum(p * discount ** (k + 1) for k, p in enumerate(payments)) < principal

    return {"monthly": payments[0] - rows[0]["fees"],
            "total": sum(payments) - principal,
            "annualRate": bisect_left(range(100_000), True, key=is_above)}


def total(rows):
    return sum(sum(row["unpaid"].values()) for row in rows)


def principal_of(rows):
    return sum(row["unpaid"]["principal"] for row in rows)


@dataclass
class Deal:
    request: dict
    quotes: list | None = field(default_factory=list)
    quote: dict | None = None
    start: int = 0
    state: str = ""
    review: int = 0
    rows: list = field(default_factory=list)

    def split(self, now):
        """The instalments up to the running one, and the later ones."""
        count = sum(row["due"] < now for row in self.rows) + 1
        return self.rows[:count], self.rows[count:]

    def payoff(self, now):
        payable, later = self.split(now)
        return total(payable) + principal_of(later)

    def pay(self, amount, now):
        payable, later = self.split(now)
        for row in payable:
            for part in PARTS:
                taken = min(amount, row["unpaid"][part])
                row["unpaid"][part] -= taken
                row["paid"] += taken
                amount -= taken
        if amount:
            payable[-1]["paid"] += amount
            rest = principal_of(later) - amount
            plan = amortise(rest, self.quote["rate"], len(later))
            for row, parts in zip(later, plan):
                row["unpaid"] = parts

    def deadlines(self):
        rows = [row for row in self.rows if total([row]) and self.state == "ACTIVE"]
        return ([(row["due"] + GRACE, 0, row) for row in rows if not row["isLate"]][:1]
                + [(row["due"] + DEFAULT_AFTER, 1, row) for row in rows][:1])

    def view(self, now):
        debt = self.quote and {
            "loan": {"quote": self.quote, "start": self.start, "state": self.state,
                     "review": self.review, "plan": self.rows},
            "principal": principal_of(self.rows),
            "overdue": total([row for row in self.rows if row["due"] < now]),
            "payable": total(self.split(now)[0]),
            "payoff": self.payoff(now),
        }
        return {"request": self.request, "quotes": self.quotes, "debt": debt}


class History:
    """Makes random steps, and prints each with what the model expects of it."""

    def __init__(self, seed, seen):
        self.random = random.Random(seed)
        self.seen = seen
        self.now = 1_800_000_000_000
        self.deals = []
        self.money = Counter({(name, asset): 1_000_000
                              for name in BORROWERS + LENDERS for asset in ASSETS})
        print(f"test history {seed}\nsend helper {STOCK}\ncall helper sell {STOCK}")
        self.move("alice", "order", STOCK)

    def move(self, source, target, amount, asset="BVC"):
        self.money[source, asset] -= amount
        self.money[target, asset] += amount

    def release(self, target, funds):
        self.move("market", target, funds["amount"], funds["asset"])

    def convert(self, target, amount, funds, owner):
        """Pays the currency out of funds that the market holds."""
        price = amount if funds["asset"] == "BVC" else ceil(amount * PRICE)
        if price > funds["amount"]:
            self.seen["short funds"] += 1
            return False
        if funds["asset"] == "BVC":
            self.move("market", target, amount)
        else:
            self.seen["conversion"] += 1
            self.move("market", "helper", price, "BVG")
            self.move("order", target, amount)
        self.move("market", owner, funds["amount"] - price, funds["asset"])
        return True

    def funds_for(self, amount):
        asset = self.random.choice(ASSETS)
        share = self.random.choice([1, 2] if asset == "BVC" else [2, 3, 3, 3])
        funds = {"asset": asset, "amount": amount * share}
        return funds, f"--value {funds['amount']} --asset {asset}"

    def pick(self, test):
        found = [deal for deal in self.deals if test(deal)]
        return self.random.choice(found) if found else None

    def request(self):
        r = self.random
        if sum(deal.quotes is not None for deal in self.deals) > 1:
            return
        borrower, amount = r.choice(BORROWERS), r.choice([7, r.randint(100, 9000)])
        months, most = r.choice([1, 2, 3, 6, 12, 60]), r.randint(800, 3600)
        window, collateral, words = r.randint(1, 9) * DAY, None, ""
        if r.random() < 0.5:
            funds, options = self.funds_for(r.randint(1, amount))
            is_currency = funds["asset"] == "BVC"
            value = funds["amount"] if is_currency else r.randint(1, 2 * amount)
            collateral, words = {"funds": funds, "value": value}, f"{value} {options}"
            self.move(borrower, "market", funds["amount"], funds["asset"])
        self.deals.append(Deal({
            "id": len(self.deals) + 1, "borrower": borrower, "amount": amount,
            "months": months, "maxRate": most, "closes": self.now + window,
            "points": 600, "grade": "X", "collateral": collateral, "rules": RULES}))
        print(f"call records attest {borrower} {'00' * 32} {BANDS} --as erin")
        print(f"call market request {amount} {months} {most} {window} {words}"
              f" --as {borrower} => {len(self.deals)}")

    def quote(self):
        deal = self.pick(lambda deal: deal.quotes is not None)
        if not deal:
            return
        r, asked = self.random, deal.request
        lender = r.choice(LENDERS)
        for old in deal.quotes:
            if old["lender"] == lender:
                print(f"call market withdrawQuote {asked['id']} --as {lender}")
                deal.quotes.remove(old)
                self.release(lender, old["funds"])
        rate, fee = r.choice([0, r.randint(1, 3000)]), r.choice([0, r.randint(1, 300)])
        cost = cost_of(asked["amount"], asked["months"], rate, fee)
        funds, options = self.funds_for(asked["amount"])
        step = f"call market quote {asked['id']} {rate} {fee} {options} --as {lender}"
        if cost["annualRate"] > RULES["rateCap"]:
            print(step, "=> error OverLimit")
            return
        print(step, "=>", json.dumps(cost))
        self.move(lender, "market", funds["amount"], funds["asset"])
        deal.quotes.append({"lender": lender, "rate": rate, "feeRate": fee,
                            "cost": cost, "funds": funds})

    def award(self, deal, most):
        asked = deal.request
        for quote in deal.quotes:
            if not deal.quote and quote["cost"]["annualRate"] <= most and self.convert(
                asked["borrower"], asked["amount"], quote["funds"], quote["lender"]
            ):
                deal.quote, deal.start, deal.state = quote, self.now, "ACTIVE"
                plan = new_plan(asked["amount"], asked["months"], quote["rate"],
                                quote["feeRate"])
                deal.rows = [{"due": self.now + (k + 1) * MONTH, "unpaid": parts,
                              "paid": 0, "isLate": False}
                             for k, parts in enumerate(plan)]
                deal.review = self.now + MONTH + GRACE
            else:
                self.release(quote["lender"], quote["funds"])
        deal.quotes = None
        if not deal.quote and asked["collateral"]:
            self.release(asked["borrower"], asked["collateral"]["funds"])

    def decide(self):
        deal = self.pick(lambda deal: deal.quotes)
        if not deal:
            return
        words = f"{deal.request['id']} {{}} --as {deal.request['borrower']}"
        sure = [q for q in deal.quotes if q["funds"]["asset"] == "BVC"]
        most = self.random.choice(sure)["cost"]["annualRate"] if sure else -1
        self.award(deal, most)
        self.seen["accepted" if sure else "cancelled"] += 1
        print(f"call market accept {words.format(most)} => {deal.quote['lender']}"
              if sure else f"call market cancel {words.format('')}")
        print(f"call market accept {words.format(3600)} => error NotOpen")

    def repay(self):
        deal = self.pick(lambda deal: deal.payoff(self.now))
        if not deal:
            return
        payoff, payer = deal.payoff(self.now), deal.request["borrower"]
        payable = max(1, total(deal.split(self.now)[0]))
        amount = self.random.choice([payable, payable, self.random.randint(1, payable),
                                     self.random.randint(1, payoff), payoff + 5])
        paid = min(amount, payoff)
        funds, options = self.funds_for(amount)
        step = f"call market repay {deal.request['id']} {amount} {options} --as {payer}"
        self.move(payer, "market", funds["amount"], funds["asset"])
        if not self.convert(deal.quote["lender"], paid, funds, payer):
            self.release(payer, funds)
            print(step, "=> error Underfunded")
            return
        print(step, "=>", paid)
        self.seen["early" if payable < paid < payoff else "payment"] += 1
        deal.pay(paid, self.now)
        if paid == payoff:
            if deal.state == "ACTIVE" and deal.request["collateral"]:
                self.release(payer, deal.request["collateral"]["funds"])
            deal.state = "REPAID" if deal.state == "ACTIVE" else "RECOVERED"
            self.seen[deal.state] += 1

    def default(self, deal):
        payable, later = deal.split(self.now)
        if payable[-1]["due"] >= self.now:
            payable[-1]["unpaid"]["principal"] += principal_of(later)
            payable[-1]["due"] = self.now
        deal.rows = payable
        if collateral := deal.request["collateral"]:
            funds, value = collateral["funds"], collateral["value"]
            covered = min(value, deal.payoff(self.now))
            deal.pay(covered, self.now)
            taken = ceil(Fraction(covered, value) * funds["amount"])
            self.release(deal.quote["lender"], {**funds, "amount": taken})
            self.release(deal.request["borrower"],
                         {**funds, "amount": funds["amount"] - taken})
            self.seen["collateral"] += 1
        deal.state = "DEFAULTED" if deal.payoff(self.now) else "RECOVERED"
        self.seen["default"] += 1

    def run_timers(self, deal, end):
        if deal.quotes is not None and deal.request["closes"] <= end:
            self.now = deal.request["closes"]
            self.award(deal, deal.request["maxRate"])
            self.seen["paid out by timer" if deal.quote else "expired"] += 1
        while deal.state == "ACTIVE" and deal.review <= end:
            self.now, is_default, row = min(deal.deadlines())
            if self.now > end:
                deal.review = self.now
            elif is_default:
                deal.review = self.now
                self.default(deal)
            else:
                row["unpaid"]["fees"] += total([row]) // 20
                row["isLate"] = True
                deal.review = self.now
                self.seen["late fee"] += 1

    def wait(self):
        span = self.random.choice([DAY, 5 * DAY, MONTH, MONTH + GRACE, 70 * DAY])
        end = self.now + span
        for deal in self.deals:
            self.run_timers(deal, end)
        self.now = end
        print(f"wait {span}ms")

    def check(self):
        for asset in ASSETS:
            amounts = [n for (_, kind), n in self.money.items() if kind == asset]
            assert sum(amounts) == 5_000_000 and min(amounts) >= 0
            for name in BORROWERS + LENDERS + ["market", "helper"]:
                print(f"balance {name} --asset {asset} => {self.money[name, asset]}")

    def play(self, steps):
        moves = [self.request, self.quote, self.decide, self.repay, self.wait]
        for move in self.random.choices(moves, [3, 7, 2, 5, 2], k=steps):
            move()
            self.check()
            if move in (self.repay, self.wait):
                for deal in self.random.sample(self.deals, min(2, len(self.deals))):
                    self.show(deal)
        for deal in self.deals:
            self.show(deal)

    def show(self, deal):
        view = json.dumps(deal.view(self.now))
        print(f"ask market deal {deal.request['id']} => {view}")


def large_plans(seed):
    """Amounts with 18 decimal places, which no floating-point number holds."""
    r = random.Random(seed)
    print("test the cost of large loans\ncall market setCurrency BVC 18")
    for number in range(1, 11):
        amount, months = r.randint(10**18, 10**25), r.randint(6, 60)
        rate, fee = r.randint(0, 2400), r.randint(0, 200)
        print(f"call market request {amount} {months} 3600 1000 --as bob")
        print(f"ask market quote {number} {rate} {fee} --value 1 --asset BVG --as dave",
              "=>", json.dumps(cost_of(amount, months, rate, fee)))


def main(seed, count):
    seen = Counter()
    print(SETUP)
    large_plans(seed)
    for number in range(seed, seed + count):
        History(number, seen).play(100)
    print(dict(seen), file=sys.stderr)
    assert len(seen) == 13, "the histories leave out a case; use more of them"


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
