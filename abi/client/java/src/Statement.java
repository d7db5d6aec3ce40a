// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The credits and debits of an account in one asset, oldest first, up to the block that was the
 * newest when it was opened. Iterating fetches pages, so it blocks and may throw. Threads may share
 * a statement, but not an iterator.
 */
public final class Statement implements Iterable<Api.AccountStatementResultEntriesItem> {
    private final Transport transport;
    private final Function<Connection, Rpc.AccountStatement> request;
    /** The newest entry, whose page fixes the closing balance and the last block. */
    private final Api.AccountStatementResult end;
    private final Api.AccountStatementResult first;

    private Statement(Transport transport, Function<Connection, Rpc.AccountStatement> request,
            Connection node) {
        this.transport = transport;
        this.request = request;
        this.end = request.apply(node).newestFirst(true).count(1).send();
        this.first = request.apply(node).send();
    }

    static Statement open(Transport transport, String address, StatementOptions options) {
        return transport.run(null, node -> new Statement(transport, asked -> {
            var request = asked.rpc().accountStatement(address)
                    .asset(Amounts.assetParameter(options.asset())).count(options.pageSize());
            if (options.from() != null) {
                request.fromMs(options.from().toEpochMilli());
            }
            return options.to() == null ? request : request.toMs(options.to().toEpochMilli());
        }, node));
    }

    /** Returns the balance before the first entry, in whole units. */
    public BigDecimal opening() {
        return first.opening();
    }

    /** Returns the balance after the last entry, in whole units. */
    public BigDecimal closing() {
        return end.closing();
    }

    /** Returns the first height whose entries the node has. Earlier ones are in the opening. */
    public long completeFrom() {
        return first.completeFrom();
    }

    @Override
    public Iterator<Api.AccountStatementResultEntriesItem> iterator() {
        return Stream.iterate(first, Objects::nonNull, this::after)
                .flatMap(page -> page.entries().stream())
                .filter(entry -> entry.height() <= lastHeight(end)).iterator();
    }

    private static long lastHeight(Api.AccountStatementResult page) {
        var entries = page.entries();
        return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).height();
    }

    private Api.AccountStatementResult after(Api.AccountStatementResult page) {
        if (page.next() == null || lastHeight(page) > lastHeight(end)) {
            return null;
        }
        return transport.run(null, node -> {
            var next = request.apply(node).page(page.next()).send();
            if (next.height() < Math.max(end.height(), lastHeight(end))
                    || next.opening().compareTo(page.closing()) != 0
                    || next.completeFrom() > lastHeight(page)) {
                throw node.unavailable("it lacks entries of this statement,"
                        + " as it is behind or has pruned them", null);
            }
            return next;
        });
    }
}
