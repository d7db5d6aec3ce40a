// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Call;
import vtchain.ChainException;
import vtchain.Remote;

/** Asks the other two contracts what a borrower may borrow. */
final class Credit {
    record Figures(int income, int employment, int debt, int missed) {}

    record History(int repaid, int late, int defaults) {}

    record Reason(String code, int points, String text) {}

    record Score(int points, String grade, Amount limit, List<Reason> reasons) {}

    @Remote
    interface Records {
        Optional<Figures> figuresOf(Address subject);

        Optional<byte[]> fileOf(Address subject);

        void introduce();
    }

    @Remote
    interface Scoring {
        Score assess(Figures figures, History history);
    }

    private Credit() {}

    /** The scoring contract counts in whole units; this score has its limit in smallest ones. */
    static Optional<Score> score(Market.Setup setup, Address borrower, Books.Totals totals) {
        var history = new History(totals.repaid(), totals.late(), totals.defaults());
        return Call.to(setup.records()).as(Records.class).figuresOf(borrower)
                .map(figures -> Call.to(setup.scoring()).as(Scoring.class).assess(figures, history))
                .map(score -> new Score(score.points, score.grade,
                        score.limit.multiply(setup.unit()), score.reasons));
    }

    static Optional<byte[]> file(Market.Setup setup, Address borrower) {
        return Call.to(setup.records()).as(Records.class).fileOf(borrower);
    }

    /** Asks new records to answer this market, and no other contract. */
    static void introduce(Address records) {
        try {
            Call.to(records).as(Records.class).introduce();
        } catch (ChainException refused) {
            // Records of version 1.0 lack the method, and answer everybody.
            if (!refused.name().equals("UnknownMethod")) {
                throw refused;
            }
        }
    }

    /** Throws unless the contract answers as a scoring contract does. */
    static void tryOut(Address scoring) {
        Call.to(scoring).as(Scoring.class).assess(new Figures(0, 0, 0, 0), new History(0, 0, 0));
    }
}
