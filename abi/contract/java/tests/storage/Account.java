// SPDX-License-Identifier: Apache-2.0

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** A row with an indexed field, a list of objects, and an array inside a record. */
final class Account {
    static class Line {
        int count;
        /** Storage spells it as 100. */
        BigDecimal price = BigDecimal.valueOf(1, -2);
    }

    record Limits(int[] daily) {}

    int balance;
    ArrayList<Line> lines = new ArrayList<>();
    Limits limits = new Limits(new int[2]);
    transient byte[] ballast;

    Account(int balance) {
        this.balance = balance;
    }

    /** What the next call would read: an equal account that shares nothing. */
    Account copy() {
        Account copy = new Account(balance);
        lines.forEach(line -> copy.addLine(line.count));
        copy.limits = new Limits(limits.daily.clone());
        return copy;
    }

    void addLine(int count) {
        Line line = new Line();
        line.count = count;
        lines.add(line);
    }

    @Override
    public String toString() {
        List<Integer> counts = new ArrayList<>();
        lines.forEach(line -> counts.add(line.count));
        return balance + " " + counts + " " + limits.daily[0] + " " + limits.daily[1];
    }
}
