import vtchain.Cell;
import vtchain.Contract;
import vtchain.View;

/** A number that anyone can add to. */
@Contract
public class Counter {
    private final Cell<Long> count = new Cell<>(0L);

    /** Adds n and returns the new count. */
    public long add(long n) {
        long sum = Math.addExact(count.get(), n);
        count.set(sum);
        return sum;
    }

    /** Returns the count. */
    @View
    public long get() {
        return count.get();
    }
}
