// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import vtchain.client.SignedTransaction.RequestId;

/** Prices a transaction, chooses a request id or a nonce, and follows it to its outcome. */
final class Sender {
    private static final long VALID_FOR_DEFAULT = 1000;
    /** A proposal lasts as long as the chain allows, but at most a day. */
    private static final long PROPOSAL_MS_MAX = 86_400_000;
    private static final long CLOCK_MARGIN_MS = 60_000;
    private static final long RESIGN_PAUSE_FIRST_MS = 100;
    private static final long RESIGN_PAUSE_MAX_MS = 2000;
    /** The limit for a random id, and the least that a chain may set for a key. */
    private static final long EXPIRY_ALWAYS_MS = 600_000;
    /** A node further ahead could keep a transaction until the ledger has forgotten its key. */
    private static final long NODE_LEAD_MAX_MS = 7_200_000;
    private static final Pattern DURATION = Pattern.compile("(\\d{1,11})(ms|[smhd])");
    private static final Map<String, Long> UNIT_MS =
            Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /** What a node says about its chain, and the time there. */
    private record Chain(Api.ChainStatusResult status, long nowMs) {}

    /** Everything but the guard. The quote is null if the options have a fee. */
    private record Draft(String sender, Payload payload, SendOptions options, long gas,
            BigInteger quote, boolean isRepeat) {
        BigInteger fee(Chain chain) {
            return quote != null ? quote
                    : Amounts.toUnits(options.fee, (int) chain.status().gas().decimals());
        }

        Envelope withRequestId(Chain chain) {
            long expiryMs = options.expiryMs();
            var request = options.requestId == null ? RequestId.random(chain.nowMs() + expiryMs)
                    : RequestId.ofKey(
                            options.requestId, chain.nowMs() + Salt.expiry(payload, expiryMs));
            return new Envelope(chain.status().chainId(), request, gas, fee(chain));
        }

        Envelope withNonce(Chain chain, long nonce) {
            long validUntil = chain.status().finalHeight()
                    + (options.validFor == 0 ? VALID_FOR_DEFAULT : options.validFor);
            return new Envelope(chain.status().chainId(), nonce, validUntil, gas, fee(chain));
        }
    }

    private record Account(Chain chain, long nextNonce) {}

    private record Submitted(SignedTransaction transaction, long nonce) {}

    private final Transport transport;
    private final Map<String, Nonces> accounts = new ConcurrentHashMap<>();
    /** Null until the first node has answered, unless the user gave it. */
    private final AtomicReference<String> chainId;

    Sender(Transport transport, String chainId) {
        this.transport = transport;
        this.chainId = new AtomicReference<>(chainId);
    }

    static Ledger.TxCompound compound(List<? extends Payload> actions) {
        return new Ledger.TxCompound(Addresses.NONE, actions.stream().map(Sender::action).toList());
    }

    Outcome send(Signer signer, Payload action, SendOptions options) {
        Draft draft =
                draft(signer.address(), MultisigAccount.signaturesOf(signer), action, options);
        return options.wantsNonce()
                ? sendWithNonce(signer, draft) : sendWithRequestId(signer, draft);
    }

    Proposal propose(MultisigAccount account, Payload action, SendOptions given) {
        SendOptions options = given.wantsNonce() || given.requestId != null
                ? given : lasting(given);
        Draft draft = draft(account.address(), account.threshold(), action, options);
        if (options.requestId != null) {
            checkExpiry(options);
            return Proposal.of(account, draft.payload(), draft.withRequestId(askChain(draft)));
        }
        Account found = transport.run(options.timeout, node -> lookUp(node, draft));
        return Proposal.of(
                account, draft.payload(), draft.withNonce(found.chain(), found.nextNonce()));
    }

    /** Only a key may outlast ten minutes, so a proposal's random id is given as one. */
    private SendOptions lasting(SendOptions given) {
        SendOptions options = given.withRequestId(KeyFile.random(Hashes.SIZE).toString());
        return options.requestExpiry != null ? options : options.withRequestExpiry(Duration
                .ofMillis(Math.min(requestMemoryMs(options), PROPOSAL_MS_MAX) - CLOCK_MARGIN_MS));
    }

    Outcome await(SignedTransaction transaction, SendOptions options) {
        return settle(transaction, options, true);
    }

    private Outcome sendWithRequestId(Signer signer, Draft draft) {
        SendOptions options = draft.options();
        checkExpiry(options);
        long start = System.nanoTime();
        long pause = RESIGN_PAUSE_FIRST_MS;
        while (true) {
            var transaction = SignedTransaction.sign(
                    signer, draft.payload(), draft.withRequestId(askChain(draft)));
            options.reportSigned(transaction);
            try {
                return settle(transaction, options, draft.isRepeat());
            } catch (RejectedException error) {
                // Only a key makes a second signature safe.
                if (options.requestId == null || !error.code().equals("request_expired")
                        || transport.isOver(start, options.timeout)) {
                    throw error;
                }
            }
            // Each expired attempt makes an idle chain produce a block.
            transport.sleep(pause);
            pause = Math.min(2 * pause, RESIGN_PAUSE_MAX_MS);
        }
    }

    /** The chain would refuse such an expiry only after everyone has signed. */
    private void checkExpiry(SendOptions options) {
        long expiryMs = options.expiryMs();
        if (expiryMs <= EXPIRY_ALWAYS_MS) {
            return;
        }
        if (options.requestId == null) {
            throw new InputException(
                    "the expiry may be at most 10 minutes; for more, give a request id");
        }
        long limitMs = requestMemoryMs(options);
        if (expiryMs > limitMs) {
            throw new InputException("the expiry may be at most " + limitMs / 1000
                    + " seconds, which is chain.request_memory");
        }
    }

    /** A light node may not know the limit, which then counts as infinite. */
    private long requestMemoryMs(SendOptions options) {
        try {
            return transport.run(options.timeout, node -> node.rpc().chainParams().send())
                    .parameters().stream().filter(one -> one.name().equals("chain.request_memory"))
                    .map(one -> DURATION.matcher(one.value())).filter(Matcher::matches)
                    .map(limit -> Long.parseLong(limit.group(1)) * UNIT_MS.get(limit.group(2)))
                    .findAny().orElse(Long.MAX_VALUE);
        } catch (RpcException error) {
            return Long.MAX_VALUE;
        }
    }

    private Outcome sendWithNonce(Signer signer, Draft draft) {
        Nonces nonces = accounts.computeIfAbsent(signer.address(), address -> new Nonces());
        Submitted submitted = nonces.inTurn(transport.limit(draft.options().timeout),
                () -> signAndSubmit(signer, draft, nonces));
        boolean isFinal = false;
        try {
            Outcome outcome = await(submitted.transaction(), draft.options());
            isFinal = true;
            return outcome;
        } catch (ExecutionException error) {
            isFinal = true;
            throw error;
        } finally {
            nonces.release(submitted.nonce(), isFinal);
        }
    }

    private Outcome settle(SignedTransaction transaction, SendOptions options, boolean mayBeHeld) {
        var result =
                new Delivery(transaction, options.stage, mayBeHeld).run(transport, options.timeout);
        // A light node reports a receipt only when the next block has proven it.
        if (result.receipt() == null) {
            result = new Delivery(transaction, Api.Stage.EXECUTED, true)
                    .run(transport, options.timeout);
        }
        Api.Receipt receipt = result.receipt();
        if (receipt == null) {
            throw new OutcomeUnknownException(transaction, "the node gave no receipt", null);
        }
        ExecutionException.check(receipt.code(), receipt.text(), result.run(), receipt);
        return new Outcome(result.id(), result.height(), result.index(), receipt, result.run(),
                Boolean.TRUE.equals(result.repeated()));
    }

    private static Ledger.Action action(Payload payload) {
        if (!Ledger.mayBeAction(payload.transactionKind())) {
            throw new InputException(payload.getClass().getSimpleName() + " must be a transaction"
                    + " of its own, without a sponsor or other actions");
        }
        return new Ledger.Action(payload.transactionKind(), payload.encode());
    }

    private static Payload sponsored(Payload payload, String sponsor) {
        Ledger.TxCompound compound =
                payload instanceof Ledger.TxCompound given ? given : compound(List.of(payload));
        return new Ledger.TxCompound(sponsor, compound.actions());
    }

    private Draft draft(String sender, int signatures, Payload action, SendOptions options) {
        Payload payload = options.sponsor == null ? action : sponsored(action, options.sponsor);
        String data = payload.encode().toString();
        OptionalLong limit = options.gasLimit != null
                ? OptionalLong.of(options.gasLimit) : estimate(sender, payload, options);
        long gas = Salt.gas(payload, limit.orElse(0), options);
        BigInteger quote = options.fee != null ? null : transport.run(options.timeout, node -> {
            var request = node.rpc().txFee(payload.transactionKind(), data).gas(gas);
            return (signatures == 1 ? request : request.signatures(signatures)).send().units();
        });
        return new Draft(sender, payload, options, gas, quote, limit.isEmpty());
    }

    /**
     * A transaction that would fail is reported here, where that costs nothing. A repeat may fail
     * only because its first attempt has run; then the result is empty, and tx.submit will tell.
     */
    private OptionalLong estimate(String sender, Payload payload, SendOptions options) {
        if (!(payload instanceof Ledger.TxCompound || payload instanceof Ledger.TxInvoke)) {
            return OptionalLong.of(0);
        }
        return transport.run(options.timeout, node -> {
            try {
                return OptionalLong.of(simulate(node, sender, payload));
            } catch (ExecutionException | RejectedException | RpcException error) {
                if (options.requestId == null || !isUsed(node, sender, options)) {
                    throw error;
                }
                return OptionalLong.empty();
            }
        });
    }

    private static long simulate(Connection node, String sender, Payload payload) {
        if (payload instanceof Ledger.TxInvoke call) {
            var trial = node.rpc().contractSimulate()
                    .address(call.contract()).package_(call.code()).caller(sender)
                    .input(Bytes.fromText(call.input()).toString())
                    .asset(call.asset()).units(call.amount().toString()).send();
            ExecutionException.check(trial.code(), trial.text(), trial.run(), null);
            return trial.gasEstimate();
        }
        var trial = node.rpc().txSimulate(sender, payload.encode().toString()).send();
        ExecutionException.check(trial.code(), trial.text(), trial.run(), null);
        return trial.gasEstimate();
    }

    private boolean isUsed(Connection node, String sender, SendOptions options) {
        String id = SignedTransaction.hashKey(options.requestId);
        return node.rpc().ledgerRequest(sender, id).send().value() != null;
    }

    private Submitted signAndSubmit(Signer signer, Draft draft, Nonces nonces) {
        SendOptions options = draft.options();
        Account account = transport.run(options.timeout, node -> lookUp(node, draft));
        long nonce = nonces.reserve(account.nextNonce());
        try {
            var transaction = SignedTransaction.sign(
                    signer, draft.payload(), draft.withNonce(account.chain(), nonce));
            options.reportSigned(transaction);
            new Delivery(transaction, Api.Stage.RECEIVED, false).run(transport, options.timeout);
            return new Submitted(transaction, nonce);
        } catch (Throwable error) {
            nonces.release(nonce, false);
            throw error;
        }
    }

    private Account lookUp(Connection node, Draft draft) {
        Chain chain = askChain(node);
        Long nonce = node.rpc().accountGet(draft.sender()).count(1).send().nextNonce();
        if (nonce == null) {
            Api.ChainStatusResult status = chain.status();
            throw node.unavailable(
                    Health.faultOf(status.halted(), status.quorumReachable(), false), null);
        }
        return new Account(chain, nonce);
    }

    private Chain askChain(Draft draft) {
        return transport.run(draft.options().timeout, this::askChainForExpiry);
    }

    private Chain askChainForExpiry(Connection node) {
        Chain chain = askChain(node);
        long leadMs = chain.nowMs() - System.currentTimeMillis();
        if (leadMs > NODE_LEAD_MAX_MS) {
            throw node.refusal("the node's time is " + leadMs / 60_000 + " minutes ahead of this"
                    + " machine's, and an expiry allows for 120; correct this machine's clock,"
                    + " or use another node", null);
        }
        return chain;
    }

    /** The last block of an idle chain is old, so its time alone would not do for an expiry. */
    private Chain askChain(Connection node) {
        Api.ChainStatusResult chain = node.rpc().chainStatus().send();
        chainId.compareAndSet(null, chain.chainId());
        if (!Objects.equals(chain.chainId(), chainId.get())) {
            throw node.refusal("it serves the chain " + chain.chainId() + ", not " + chainId, null);
        }
        return new Chain(chain, Math.max(node.clockMs(), chain.finalTimeMs()));
    }
}
