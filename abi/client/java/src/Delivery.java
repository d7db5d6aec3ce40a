// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.time.Duration;
import java.util.Set;

/**
 * Submits the same bytes again and again; the chain executes them at most once. Once any node may
 * hold them, only a proven rejection is a known outcome.
 */
final class Delivery {
    /** Rejections that pass when the sender's earlier transactions are final. */
    private static final Set<String> TEMPORARY = Set.of("pool_sender_full", "nonce_gap");
    /** Rejections that the ledger's record of request ids proves. */
    private static final Set<String> PROVEN = Set.of("request_expired", "request_conflict");
    /** A proof from another chain takes effect at most once, so a fresh one may replace it. */
    private static final Set<String> SUPERSEDED =
            Set.of("not_vouched", "move_over", "controls_outdated");
    /** Rejections of a nonce that only a node with the whole history can prove. */
    private static final Set<String> PERMANENT = Set.of("replay", "expired");
    /** Rejections which say that an attempt under this request id may run, or may have run. */
    private static final Set<String> UNDECIDED = Set.of("request_pending", "request_forgotten");
    private static final long WAIT_MAX_MS = 60_000;

    private final SignedTransaction transaction;
    private final Api.Stage stage;
    private boolean mayBeHeld;

    Delivery(SignedTransaction transaction, Api.Stage stage, boolean mayBeHeld) {
        this.transaction = transaction;
        this.stage = stage;
        this.mayBeHeld = mayBeHeld;
    }

    Api.TxSubmitResult run(Transport transport, Duration timeout) {
        try {
            return transport.submit(timeout, node -> {
                Api.TxSubmitResult result = attempt(node);
                if (result.height() != null) {
                    transport.health.recordWrite(node, result.height());
                }
                return result;
            });
        } catch (VTChainException error) {
            throw mayBeHeld
                    ? new OutcomeUnknownException(transaction, error.getMessage(), error) : error;
        }
    }

    private Api.TxSubmitResult attempt(Connection node) {
        boolean wasSentBefore = mayBeHeld;
        mayBeHeld = true;
        try {
            return node.rpc().txSubmit(transaction.raw()).wait_(stage)
                    .timeoutMs(Math.min(node.timeout().toMillis() / 2 + 1, WAIT_MAX_MS)).send();
        } catch (AccessException error) {
            mayBeHeld = wasSentBefore;
            throw error;
        } catch (RejectedException | RpcException error) {
            String code = error instanceof RejectedException rejection ? rejection.code() : "";
            mayBeHeld = UNDECIDED.contains(code) || wasSentBefore && !isProven(code, node);
            // Another node may hold what this one rejects.
            if (mayBeHeld || TEMPORARY.contains(code)) {
                throw node.unavailable(error.getMessage(), error);
            }
            throw error;
        }
    }

    /** A gateway may have changed nodes since the rejection, so the transaction is looked up. */
    private boolean isProven(String code, Connection node) {
        return PROVEN.contains(code) || SUPERSEDED.contains(code)
                || PERMANENT.contains(code) && hasAllBlocks(node)
                && "unknown".equals(node.rpc().txGet(transaction.id()).send().where());
    }

    /**
     * A node that lacks old blocks or receipts calls even an executed transaction a replay. A light
     * node has none, although its first height is 0.
     */
    private static boolean hasAllBlocks(Connection node) {
        Api.ChainStatusResult chain = node.rpc().chainStatus().send();
        return chain.caughtUp() && chain.firstHeight() <= 1
                && (chain.retention() == null || chain.retention().completeFrom() == 0)
                && !node.rpc().nodeStatus().send().roles().contains("ordinary");
    }
}
