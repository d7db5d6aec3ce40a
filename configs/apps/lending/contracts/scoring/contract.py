# SPDX-License-Identifier: Apache-2.0
"""A scorecard. Its weights are an example, and are not fitted to any data.

The market only calls `assess`, so any contract with that method can replace this one.
"""
from dataclasses import dataclass

from vtchain import Amount, Contract, Int32, view

# Points for each band, from 0 to 3.
INCOME_POINTS = [0, 40, 80, 120]
EMPLOYMENT_POINTS = [0, 20, 40, 60]
DEBT_POINTS = [40, 0, -40, -100]
MISSED_POINTS = [40, -20, -80, -160]

# The highest limit for each band of income, in whole units of the currency.
INCOME_LIMITS = [5_000, 20_000, 60_000, 150_000]
# The least points of each grade, and the percentage of that limit which it gets.
GRADES = [(750, "A", 100), (650, "B", 70), (550, "C", 40), (450, "D", 15)]


@dataclass
class Figures:
    income: Int32
    employment: Int32
    debt: Int32
    missed: Int32


@dataclass
class History:
    repaid: Int32
    late: Int32
    defaults: Int32


@dataclass
class Reason:
    code: str
    points: Int32
    text: str


@dataclass
class Score:
    points: Int32
    grade: str
    limit: Amount
    reasons: list[Reason]


def reasons_for(figures: Figures, history: History) -> list[Reason]:
    attested = [
        Reason("base", 550, "Starting points"),
        Reason("income", INCOME_POINTS[figures.income], "Income"),
        Reason("employment", EMPLOYMENT_POINTS[figures.employment], "Time employed"),
        Reason("debt", DEBT_POINTS[figures.debt], "Other debts"),
        Reason("missed", MISSED_POINTS[figures.missed], "Missed payments elsewhere"),
    ]
    earned = [
        # The cap keeps many small loans from buying a good grade.
        Reason("repaid", 20 * min(history.repaid, 3), "Loans repaid here"),
        Reason("late", -25 * min(history.late, 8), "Late instalments here"),
        Reason("defaults", -300 * min(history.defaults, 2), "Defaults here"),
    ]
    return attested + [reason for reason in earned if reason.points != 0]


class Scoring(Contract):
    @view
    def assess(self, figures: Figures, history: History) -> Score:
        """Gives a limit in whole units, and reasons that add up to the points."""
        reasons = reasons_for(figures, history)
        points = sum(reason.points for reason in reasons)
        for least, grade, percent in GRADES:
            if points >= least:
                limit = INCOME_LIMITS[figures.income] * percent // 100
                return Score(points, grade, limit, reasons)
        return Score(points, "E", 0, reasons)
