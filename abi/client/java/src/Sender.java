// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Prices and signs a transaction, exactly once, and follows it to its outcome. */
final class Sender {
    private record Account(Api.ChainStatusResult chain, long nextNonce) {}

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
        Payload payload = options.sponsor == null ? action : sponsored(action, options.sponsor);
        String data = payload.encode().toString();
        String sender = signer.address();
        long gas = options.gasLimit != null ? options.gasLimit : estimate(sender, payload, options);
        Nonces nonces = accounts.computeIfAbsent(sender, address -> new Nonces());
        BigInteger quote = options.fee != null ? null : transport.run(options.timeout, node ->
                node.rpc().txFee(payload.transactionKind(), data).gas(gas).send().units());
        Submitted submitted =
                nonces.inTurn(() -> signAndSubmit(signer, payload, gas, quote, nonces, options));
        boolean isFinal = false;
        try {
            Outcome outcome = await(submitted.transaction(), options);
            isFinal = true;
            return outcome;
        } catch (ExecutionException error) {
            isFinal = true;
            throw error;
        } finally {
            nonces.release(submitted.nonce(), isFinal);
        }
    }

    Outcome await(SignedTransaction transaction, SendOptions options) {
        var result = new Delivery(transaction, options.stage, true).run(transport, options.timeout);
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
        return new Outcome(result.id(), result.height(), result.index(), receipt, result.run());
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

    /** A transaction that would fail is reported here, where that costs nothing. */
    private long estimate(String sender, Payload payload, SendOptions options) {
        if (payload instanceof Ledger.TxCompound) {
            var trial = transport.run(options.timeout,
                    node -> node.rpc().txSimulate(sender, payload.encode().toString()).send());
            ExecutionException.check(trial.code(), trial.text(), trial.run(), null);
            return Salt.estimate(trial.gasEstimate(), trial.gasUsed(), options.validFor);
        }
        if (payload instanceof Ledger.TxInvoke call) {
            var trial = transport.run(options.timeout, node -> node.rpc().contractSimulate()
                    .address(call.contract()).package_(call.code()).caller(sender)
                    .input(Bytes.fromText(call.input()).toString())
                    .asset(call.asset()).units(call.amount().toString()).send());
            ExecutionException.check(trial.code(), trial.text(), trial.run(), null);
            return Salt.estimate(trial.gasEstimate(), trial.gasUsed(), options.validFor);
        }
        return 0;
    }

    private Submitted signAndSubmit(Signer signer, Payload payload, long gas, BigInteger quote,
            Nonces nonces, SendOptions options) {
        Account account = transport.run(options.timeout, node -> lookUp(node, signer.address()));
        Api.ChainStatusResult chain = account.chain();
        BigInteger fee = options.fee == null
                ? quote
                : Amounts.toUnits(options.fee, (int) chain.gas().decimals());
        long validUntil = options.validFor == 0 ? 0 : chain.finalHeight() + options.validFor;
        long nonce = nonces.reserve(account.nextNonce());
        try {
            var envelope = new Envelope(chain.chainId(), nonce, validUntil, gas, fee);
            var transaction = SignedTransaction.sign(
                    signer, payload, Salt.apply(envelope, payload));
            options.onSigned.accept(transaction);
            new Delivery(transaction, Api.Stage.RECEIVED, false).run(transport, options.timeout);
            return new Submitted(transaction, nonce);
        } catch (Throwable error) {
            nonces.release(nonce, false);
            throw error;
        }
    }

    private Account lookUp(Connection node, String sender) {
        Api.ChainStatusResult chain = node.rpc().chainStatus().send();
        chainId.compareAndSet(null, chain.chainId());
        if (!Objects.equals(chain.chainId(), chainId.get())) {
            throw node.refusal("it serves the chain " + chain.chainId() + ", not " + chainId, null);
        }
        Long nonce = node.rpc().accountGet(sender).count(1).send().nextNonce();
        if (nonce == null) {
            throw node.unavailable("it has not caught up yet", null);
        }
        return new Account(chain, nonce);
    }
}
