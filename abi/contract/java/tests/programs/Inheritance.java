// SPDX-License-Identifier: Apache-2.0

/** Overriding, super calls, hidden fields and calls from constructors. */
class Inheritance {
    abstract static class Account {
        String kind = "account";
        protected long balance;

        Account(long opening) {
            balance = opening;
            System.out.println("opening " + label());
        }

        abstract String label();

        Account charge() {
            balance -= 5;
            return this;
        }
    }

    static class Savings extends Account {
        String kind = "savings";
        int rate = 3;

        Savings() {
            super(100);
        }

        @Override
        String label() {
            return kind + "@" + rate;
        }

        @Override
        Savings charge() {
            super.charge();
            balance += rate;
            return this;
        }
    }

    public static void main(String[] args) throws Exception {
        Account youth = new Savings() {
            @Override
            String label() {
                return "youth " + super.label();
            }
        };
        for (Account account : new Account[] {new Savings(), youth}) {
            System.out.println(account.charge().charge().balance + " " + account.label() + " "
                    + account.kind + " " + ((Savings) account).kind + " "
                    + account.getClass().getName());
        }
    }
}
