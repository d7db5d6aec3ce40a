// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * One request of a binary submission. What it does not bring into a mempool goes through
 * {@link Delivery}, which knows when to retry and what a rejection proves.
 */
final class Batch {
    private static final int COUNT_MAX = 1024;
    private static final int BYTES_MAX = 512 << 10;

    /** Neighbours that a node has refused. */
    record Run(int index, int count) {}

    record Answer(int count, List<Run> refused) {}

    private final List<SignedTransaction> transactions = new ArrayList<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private BitSet taken = new BitSet();
    /** Whether a node may have them although it did not say so. */
    private boolean mayBeHeld;
    /** Nothing is sent after it, because each step would wait for the timeout again. */
    private VTChainException failure;

    private Batch() {}

    static List<Optional<VTChainException>> deliver(
            Transport transport, List<SignedTransaction> transactions) {
        var results = new ArrayList<Optional<VTChainException>>();
        VTChainException failure = null;
        for (Batch batch : split(transactions)) {
            batch.failure = failure;
            batch.run(transport, results);
            failure = batch.failure;
        }
        return List.copyOf(results);
    }

    private static List<Batch> split(List<SignedTransaction> transactions) {
        var batches = new ArrayList<Batch>();
        Batch last = null;
        for (SignedTransaction transaction : transactions) {
            byte[] data = Writer.encode("transaction",
                    out -> out.bytes(Bytes.fromHex(transaction.raw()), Limits.SIZED)).toArray();
            if (last == null || last.transactions.size() == COUNT_MAX
                    || last.body.size() + data.length > BYTES_MAX) {
                last = new Batch();
                batches.add(last);
            }
            last.transactions.add(transaction);
            last.body.writeBytes(data);
        }
        return batches;
    }

    private void run(Transport transport, List<Optional<VTChainException>> results) {
        try {
            if (failure == null) {
                taken = transport.submit(null, this::offer);
            }
        } catch (VTChainException error) {
            failure = error;
        }
        for (int i = 0; i < transactions.size(); i++) {
            results.add(Optional.ofNullable(
                    taken.get(i) ? null : settle(transport, transactions.get(i))));
        }
    }

    private BitSet offer(Connection node) {
        boolean wasSentBefore = mayBeHeld;
        mayBeHeld = true;
        BitSet received;
        try {
            received = read(node, node.submit(body.toByteArray()));
        } catch (AccessException error) {
            // The node may lack the route. If it is more, tx.submit will tell.
            received = new BitSet();
        }
        mayBeHeld = wasSentBefore;
        return received;
    }

    private BitSet read(Connection node, Answer answer) {
        int size = transactions.size();
        if (answer == null || answer.count() != size || answer.refused() == null
                || !answer.refused().stream().allMatch(run -> run != null && run.index() >= 0
                        && run.count() > 0 && run.count() <= size - run.index())) {
            throw node.unavailable("the answer to a batch is malformed", null);
        }
        var received = new BitSet();
        received.set(0, size);
        answer.refused().forEach(run -> received.clear(run.index(), run.index() + run.count()));
        return received;
    }

    /** Returns null if a node has received it. */
    private VTChainException settle(Transport transport, SignedTransaction transaction) {
        if (failure != null) {
            String reason = failure.getMessage();
            return mayBeHeld ? new OutcomeUnknownException(transaction, reason, failure)
                    : new UnavailableException("not submitted after a failure: " + reason, null);
        }
        try {
            new Delivery(transaction, Api.Stage.RECEIVED, mayBeHeld).run(transport, null);
        } catch (RejectedException error) {
            return error;
        } catch (VTChainException error) {
            failure = error;
        }
        return failure;
    }
}
