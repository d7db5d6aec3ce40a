// SPDX-License-Identifier: Apache-2.0

import java.util.List;

/** Default, static and private methods of interfaces, and a diamond. */
class Defaults {
    interface Named {
        default String name() {
            return quote("named");
        }

        private String quote(String text) {
            return "<" + text + ">";
        }

        static Named plain() {
            return new Named() {};
        }
    }

    interface Person extends Named {
        @Override
        default String name() {
            return "person " + Named.super.name();
        }
    }

    interface Payer extends Named {}

    static class Customer implements Payer, Person {}

    static class Base {
        public String name() {
            return "base";
        }
    }

    static class Firm extends Base implements Person {}

    public static void main(String[] args) throws Exception {
        for (Named named : List.of(Named.plain(), new Customer(), new Firm())) {
            System.out.println(named.name() + " " + (named instanceof Payer) + " "
                    + (named instanceof Person));
        }
        Payer payer = new Customer();
        System.out.println(payer.name() + payer.equals(payer));
    }
}
