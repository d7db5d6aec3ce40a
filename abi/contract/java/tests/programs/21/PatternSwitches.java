// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.List;

public class PatternSwitches {
    sealed interface Payment permits Card, Transfer, Split, Voucher {}

    record Card(String number, long cents) implements Payment {}

    record Transfer(long cents) implements Payment {}

    record Split(Payment first, Payment second) implements Payment {}

    enum Voucher implements Payment { MEAL, GIFT { }, FUEL }

    record Broken(int value) {
        @Override
        public int value() {
            throw new IllegalStateException("unreadable");
        }
    }

    static long fee(Payment payment) {
        return switch (payment) {
            case Card(var number, long cents) when number.startsWith("37") -> cents / 25;
            case Card card -> card.cents() / 50;
            case Split(Transfer(long one), Transfer(long other)) -> one + other > 100 ? 1 : 0;
            case Split(Payment first, Payment second) -> fee(first) + fee(second);
            case Transfer transfer -> 20;
            case Voucher.GIFT -> 7;
            case Voucher other -> other.ordinal();
        };
    }

    static String describe(Object value) {
        return switch (value) {
            case null -> "nothing";
            case String text when text.isEmpty() -> "empty";
            case CharSequence text -> "text " + text;
            case int[] numbers -> numbers.length + " numbers";
            case Broken(int number) -> "number " + number;
            default -> "other";
        };
    }

    static String constants(Voucher voucher, Integer count, Character grade, String word) {
        return switch (voucher) {
            case GIFT -> "gift";
            case Voucher other when count > 1 -> "many";
            case Voucher other -> "one";
        } + switch (count) {
            case 1, 2 -> " few";
            case Integer large -> " " + large;
        } + switch (grade) {
            case 'A' -> " best";
            case Character other -> " " + other;
        } + switch (word) {
            case "yes" -> "!";
            case String other when other.length() > 2 -> "?";
            case null, default -> ".";
        };
    }

    public static void main(String[] args) {
        for (Payment payment : List.of(new Card("3714", 500), new Card("4111", 500), Voucher.GIFT,
                Voucher.FUEL, new Split(new Transfer(70), new Transfer(40)),
                new Split(new Transfer(1), new Split(Voucher.MEAL, new Card("5", 100))))) {
            System.out.println(payment + " " + fee(payment));
        }
        for (Object value : Arrays.asList(null, "", new StringBuilder("x"), new int[2], 1.5)) {
            System.out.println(describe(value));
        }
        System.out.println(constants(Voucher.GIFT, 2, 'A', "yes"));
        System.out.println(constants(Voucher.MEAL, 3, 'B', "maybe"));
        System.out.println(constants(Voucher.FUEL, 1, 'C', null));
        try {
            describe(new Broken(1));
        } catch (MatchException e) {
            System.out.println(e.getMessage());
        }
        try {
            fee(null);
        } catch (NullPointerException e) {
            System.out.println("no payment");
        }
    }
}
