# SPDX-License-Identifier: Apache-2.0
"""histories.py SEED...: prints a contract test with one random history for each seed.

A model, written from README.md, says what each step must do. The test then compares
every balance and every account's cars. The model asserts that it conserves money.
"""
import json
import random
import sys
from dataclasses import dataclass

STEPS = 250
FUNDS = 1_000_000
LIQUIDITY = 500_000
RATE = 2
TRADERS = ["bob", "carol", "dave", "erin"]
VINS = [f"W00SAMPLE0000000{n}" for n in range(1, 6)]
ENDINGS = {"time", "buy_now", "no_bids", "below_reserve", "withdrawn", "cancelled",
           "ineligible"}


@dataclass
class Auction:
    number: int
    vin: str
    seller: str
    start: int
    reserve: int
    step: int
    buy_now: int | None
    ends: int
    extension: int
    leader: str | None = None
    price: int = 0
    ending: str | None = None

    def capped(self, price: int) -> int:
        return min(price, self.buy_now or price)

    def minimum(self) -> int:
        return self.capped(self.price + self.step) if self.leader else self.start


class History:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.now = 0
        self.tokens = dict.fromkeys(TRADERS, FUNDS)
        self.gas = dict.fromkeys(TRADERS, FUNDS)
        self.converted = 0
        self.owners = {vin: self.random.choice(TRADERS) for vin in VINS}
        self.auctions: list[Auction] = []
        self.revoked: set[str] = set()
        self.suspended: set[str] = set()
        print(f"\ntest the history with the seed {seed}")
        car = json.dumps({"model": "A", "year": 2020, "kilometres": 0, "photos": []})
        for vin, owner in self.owners.items():
            print(f"call house register {vin} {owner} {car}")

    def live(self) -> list[Auction]:
        return [auction for auction in self.auctions if not auction.ending]

    def obstacle(self, name: str) -> str | None:
        return ("NotCertified" if name in self.revoked
                else "Suspended" if name in self.suspended else None)

    def call(self, words: str, *errors: str | bool | None) -> bool:
        """Prints a call that must fail with the first of the errors that applies."""
        error = next(filter(None, errors), None)
        print(f"call house {words}" + (f" => error {error}" if error else ""))
        return not error

    def pick(self) -> Auction:
        return self.random.choice(
            self.random.random() < 0.9 and self.live() or self.auctions)

    def end(self, auction: Auction, ending: str) -> None:
        auction.ending = ending
        if auction.leader and ending in ("time", "buy_now"):
            self.tokens[auction.seller] += auction.price
            self.owners[auction.vin] = auction.leader
        elif auction.leader:
            self.tokens[auction.leader] += auction.price

    def settle(self, auction: Auction, ending: str) -> None:
        if not auction.leader:
            ending = "no_bids"
        elif auction.price < auction.reserve:
            ending = "below_reserve"
        elif self.obstacle(auction.leader) or self.obstacle(auction.seller):
            ending = "ineligible"
        self.end(auction, ending)

    def open(self) -> None:
        draw = self.random.randint
        vin = self.random.choice(VINS)
        seller = self.random.choice([self.owners[vin]] * 12 + TRADERS)
        start, step = draw(1, 100), draw(1, 30)
        seconds, extension = draw(5, 120), draw(0, 40)
        reserve = start + draw(0, 60)
        buy_now = self.random.choice([None, reserve + draw(0, 150)])
        terms = json.dumps({"currency": "BVC", "start": start, "reserve": reserve,
                            "step": step, "buyNow": buy_now, "seconds": seconds,
                            "extension": extension})
        if self.call(f"open {vin} {terms} --as {seller}", self.obstacle(seller),
                     seller != self.owners[vin] and "NotOwner",
                     any(other.vin == vin for other in self.live()) and "OnSale"):
            self.auctions.append(Auction(len(self.auctions) + 1, vin, seller, start,
                                         reserve, step, buy_now, self.now + seconds,
                                         extension))

    def bid(self) -> None:
        auction, bidder = self.pick(), self.random.choice(TRADERS)
        asked = max(1, auction.minimum() + self.random.choice([-1, 0, 0, 1, 20, 70]))
        price = auction.capped(asked)
        asset, rate = self.random.choice([("BVC", 1), ("BVC", 1), ("BVG", RATE)])
        sent = asked * rate + self.random.choice([-1, 0, 0, 0, 1, 500])
        if not self.call(
                f"bid {auction.number} {asked} --value {sent} --asset {asset} "
                f"--as {bidder}", auction.ending and "Ended", self.obstacle(bidder),
                bidder == auction.seller and "OwnCar",
                price < auction.minimum() and "TooLow",
                sent < price * rate and "NotCovered"):
            return
        (self.tokens if asset == "BVC" else self.gas)[bidder] -= price * rate
        self.converted += price if asset == "BVG" else 0
        if auction.leader:
            self.tokens[auction.leader] += auction.price
        auction.leader, auction.price = bidder, price
        auction.ends = max(auction.ends, self.now + auction.extension)
        if price == auction.buy_now:
            self.settle(auction, "buy_now")

    def withdraw(self) -> None:
        auction = self.pick()
        if self.call(f"withdraw {auction.number} --as {auction.seller}",
                     auction.ending and "Ended", auction.leader and "HasBids"):
            self.end(auction, "withdrawn")

    def cancel(self) -> None:
        auction = self.pick()
        if self.call(f"cancel {auction.number}", auction.ending and "Ended"):
            self.end(auction, "cancelled")

    def revoke(self) -> None:
        name = self.random.choice(sorted(self.revoked) or TRADERS)
        self.revoked ^= {name}
        print(f"roles {name}" + ("" if name in self.revoked else " seller bidder"))

    def suspend(self) -> None:
        name = self.random.choice(sorted(self.suspended) or TRADERS)
        self.suspended ^= {name}
        self.call(f"suspend {name} {json.dumps(name in self.suspended)}")

    def wait(self, seconds: int = 0) -> None:
        seconds = seconds or self.random.randint(1, 25)
        print(f"wait {seconds}s")
        self.now += seconds
        for auction in self.live():
            if auction.ends <= self.now:
                self.settle(auction, "time")

    def compare(self, with_cars: bool) -> None:
        escrow = sum(auction.price for auction in self.live())
        total = FUNDS * len(TRADERS)
        assert sum(self.tokens.values()) + escrow == total + self.converted
        assert sum(self.gas.values()) + self.converted * RATE == total
        print(f"balance house => {escrow}\nbalance house --asset BVG => 0")
        print(f"balance provider --asset BVG => {self.converted * RATE}")
        for name in TRADERS:
            print(f"balance {name} => {self.tokens[name]}")
            print(f"balance {name} --asset BVG => {self.gas[name]}")
            if with_cars:
                cars = [vin for vin in VINS if self.owners[vin] == name]
                print(f"ask house listCarsOf {name} => {json.dumps(cars)}")

    def run(self) -> None:
        weights = {self.open: 18, self.bid: 50, self.wait: 18, self.withdraw: 3,
                   self.cancel: 2, self.revoke: 4, self.suspend: 4}
        while not self.auctions:
            self.open()
        for step in self.random.choices([*weights], [*weights.values()], k=STEPS):
            before = [auction.ending for auction in self.auctions]
            step()
            self.compare(before != [auction.ending for auction in self.auctions])
        self.wait(3600)
        self.compare(True)
        print("ask house listAuctions open => []")


def main() -> None:
    print(f"deploy house\ndeploy provider --from provider --value {LIQUIDITY}")
    for name in TRADERS:
        print(f"roles {name} seller bidder\ncall house admit {name} {name}")
    seen = set()
    for seed in sys.argv[1:]:
        history = History(int(seed))
        history.run()
        seen |= {auction.ending for auction in history.auctions}
    assert seen == ENDINGS, f"these seeds never end an auction by {ENDINGS - seen}"


if __name__ == "__main__":
    main()
