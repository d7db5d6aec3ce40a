// SPDX-License-Identifier: Apache-2.0

/** The market's errors. A page or a program tells them apart by the name of the class. */
abstract class Refusal extends RuntimeException {
    Refusal(String why) {
        super(why);
    }

    static class BadInput extends Refusal {
        BadInput(String why) {
            super(why);
        }
    }

    static class NotAllowed extends Refusal {
        NotAllowed(String why) {
            super(why);
        }
    }

    static class NotCertified extends Refusal {
        NotCertified(String role) {
            super("this account has no valid certificate as a " + role + "; ask the registrar");
        }
    }

    static class AccountSuspended extends Refusal {
        AccountSuspended() {
            super("the operator has suspended this account");
        }
    }

    static class NoRecord extends Refusal {
        NoRecord() {
            super("no listed provider attests a current record of this account");
        }
    }

    static class OverLimit extends Refusal {
        OverLimit(String why) {
            super(why);
        }
    }

    static class NotOpen extends Refusal {
        NotOpen(long id) {
            super("request " + id + " has been taken, cancelled or closed");
        }
    }

    static class NoMatch extends Refusal {
        NoMatch() {
            super("no quote at or below this annual rate can be paid out now");
        }
    }

    static class OutsideTerms extends Refusal {
        OutsideTerms(String why) {
            super(why);
        }
    }

    static class Underfunded extends Refusal {
        Underfunded(String why) {
            super(why);
        }
    }

    static class NothingOwed extends Refusal {
        NothingOwed(long id) {
            super("nothing is owed on loan " + id);
        }
    }
}
