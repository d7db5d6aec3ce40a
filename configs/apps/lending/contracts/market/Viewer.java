// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import vtchain.Address;
import vtchain.Chain;

/** Who asks, and what they may see. A refusal is the same whatever it hides. */
record Viewer(Address address, boolean seesAll, boolean isLender) {
    /** After its prefix, the address of nobody has only zeros. */
    private static final String ZEROS = "qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq";
    private static final int PREFIX_LENGTH = 3;

    /**
     * The market itself calls by its timers. A node runs a query as nobody only for those with the
     * right "read", who can read the storage anyway.
     */
    static Viewer calling(Address operator) {
        Address caller = Chain.caller();
        List<String> roles = Chain.roles(caller);
        boolean seesAll = caller.equals(operator) || caller.equals(Chain.self())
                || roles.contains("auditor") || caller.text().startsWith(ZEROS, PREFIX_LENGTH);
        return new Viewer(caller, seesAll, roles.contains("lender"));
    }

    boolean sees(Address account) {
        return seesAll || address.equals(account);
    }

    void require(Address account) {
        check(sees(account));
    }

    static void check(boolean isAllowed) {
        if (!isAllowed) {
            throw new Refusal.NotAllowed("only those whom this concerns and auditors have access");
        }
    }
}
