// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import vtchain.client.Addresses;
import vtchain.client.Amounts;
import vtchain.client.Api;
import vtchain.client.Bytes;
import vtchain.client.Client;
import vtchain.client.Contract;
import vtchain.client.Envelope;
import vtchain.client.Event;
import vtchain.client.EventOptions;
import vtchain.client.JcaSigner;
import vtchain.client.Json;
import vtchain.client.Key;
import vtchain.client.Ledger;
import vtchain.client.MemberSignature;
import vtchain.client.MultisigAccount;
import vtchain.client.Payload;
import vtchain.client.Proofs;
import vtchain.client.Proposal;
import vtchain.client.Request;
import vtchain.client.Rpc;
import vtchain.client.Scheme;
import vtchain.client.SendOptions;
import vtchain.client.SignedTransaction;
import vtchain.client.Signer;
import vtchain.client.StatementOptions;
import vtchain.client.Tls;
import vtchain.client.Uploads;
import vtchain.client.VTChainException;

/** Connects the shared scenario to this SDK; abi/client/README.md has the protocol. */
public final class Adapter {
    /** The method of probe.js that the scenario's view "get" reaches through a proxy. */
    interface Probe {
        long get();
    }

    private static Signer tokenKey(String label) {
        try {
            Provider token = Security.getProvider("SunPKCS11").configure(
                    "--name=sdk\nslotListIndex=0\nlibrary=" + System.getenv("VT_PKCS11_MODULE"));
            KeyStore store = KeyStore.getInstance("PKCS11", token);
            store.load(null, System.getenv("VT_PKCS11_PIN").toCharArray());
            return new JcaSigner(new KeyPair(store.getCertificate(label).getPublicKey(),
                    (PrivateKey) store.getKey(label, null)), token);
        } catch (GeneralSecurityException | IOException error) {
            throw new IllegalStateException(error);
        }
    }

    /** The arguments of an operation. An absent one is null. */
    private record Args(JsonObject json) {
        boolean has(String name) {
            return json.has(name) && !json.get(name).isJsonNull();
        }

        String text(String name) {
            return has(name) ? json.get(name).getAsString() : null;
        }

        long number(String name) {
            return json.get(name).getAsLong();
        }

        Path path(String name) {
            return Path.of(text(name));
        }

        Stream<JsonElement> list(String name) {
            return json.getAsJsonArray(name).asList().stream();
        }

        Signer key() {
            String[] parts = text("key").split("@");
            Signer key = parts[0].startsWith("pkcs11:")
                    ? tokenKey(parts[0].substring("pkcs11:".length())) : Key.load(parts[0]);
            return parts.length == 1 ? key : key.forAccount(parts[1]);
        }

        MultisigAccount account() {
            String[] parts = text("account").split("@");
            var account = MultisigAccount.load(Path.of(parts[0]));
            return parts.length == 1 ? account : account.forAccount(parts[1]);
        }

        boolean flag(String name) {
            return has(name) && json.get(name).getAsBoolean();
        }

        SignedTransaction.Decoded transaction() {
            return SignedTransaction.decode(text("raw"));
        }

        char[] password() {
            return has("password") ? text("password").toCharArray() : null;
        }

        Object[] values() {
            return list("args").map(Neutral::read).toArray();
        }
    }

    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final List<String> recordNames;
    private final Map<String, Codec> codecs = new HashMap<>();
    private Client client;
    private CompletableFuture<List<Map<String, String>>> collected;
    private volatile SignedTransaction signed;

    private Adapter(List<String> recordNames) {
        this.recordNames = recordNames;
    }

    /** The argument is a file with the names of the records, in the order of their numbers. */
    public static void main(String[] arguments) throws IOException {
        var adapter = new Adapter(Files.readAllLines(Path.of(arguments[0])));
        var out = new PrintStream(System.out, true, UTF_8);
        new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(line -> {
            var args = new Args(JsonParser.parseString(line).getAsJsonObject());
            out.println(Neutral.write(attempt(() -> adapter.run(args))));
        });
        adapter.pool.shutdown();
    }

    static Object invoke(Method method, Object target, Object... args) {
        try {
            return method.invoke(target, args);
        } catch (ReflectiveOperationException error) {
            throw error.getCause() instanceof VTChainException known
                    ? known : new IllegalStateException(error);
        }
    }

    private static Map<String, Object> attempt(Supplier<Object> work) {
        var reply = new HashMap<String, Object>();
        try {
            reply.put("result", work.get());
        } catch (VTChainException error) {
            reply.put("error", error.getClass().getSimpleName().replace("Exception", "Error"));
            reply.put("message", error.getMessage());
            for (Method method : error.getClass().getMethods()) {
                if (Set.of("code", "reason", "transaction").contains(method.getName())) {
                    reply.put(method.getName(), invoke(method, error));
                }
            }
        }
        return reply;
    }

    private Object run(Args args) {
        return switch (args.text("op")) {
            case "record" -> record(args);
            case "address" -> Addresses.parse(args.text("text"));
            case "same_address" -> Addresses.same(args.text("text"), args.text("address"));
            case "amount" -> amount(args.text("text"), (int) args.number("decimals"));
            case "load_key" -> Key.load(args.path("file"), args.password()).address();
            case "new_key" -> newKey(args);
            case "decode" -> decode(args.text("raw"));
            case "sign" -> sign(args.key(), args.text("raw"));
            case "sign_plainly" -> signPlainly(args.key(), args.text("raw"));
            case "connect" -> connect(args);
            case "rpc" -> rpc(args.text("method"), args.json().getAsJsonObject("params"));
            case "balance" -> client.balance(args.text("address"), args.text("asset"));
            case "pay" -> pay(args);
            case "send" -> client.send(args.key(), args.transaction().payload(), options(args));
            case "compound" -> client.send(
                    args.key(), args.list("actions").map(this::action).toList(), options(args));
            case "statement" -> statement(args);
            case "multisig_address" -> args.account().address();
            case "multisig_propose" -> multisigPropose(args);
            case "multisig_sign" -> multisigSign(args);
            case "multisig_send" -> multisigSend(
                    args.list("files").map(file -> Path.of(file.getAsString())).toList());
            case "multisig_pay" -> client.send(args.account().signer(args.list("keys")
                    .map(file -> Key.load(file.getAsString())).toList()),
                    payment(args), options(args));
            case "last_signed" -> signed;
            case "wait" -> client.await(new SignedTransaction(args.text("id"), args.text("raw")));
            case "submit" -> client.submit(
                    new SignedTransaction(args.text("id"), args.text("raw")), Api.Stage.FINAL).id();
            case "submit_many" -> submitMany(args);
            case "deploy" -> deploy(args);
            case "view" -> args.text("method").equals("get")
                    ? contract(args).bind(Probe.class, null).get()
                    : contract(args).view(args.text("method"), args.values());
            case "wait_for_migration" -> client.awaitMigration(args.text("contract"));
            case "call" -> call(args);
            case "contract_event" -> contractEvent(args);
            case "subscribe" -> subscribe(args);
            case "collect" -> joined(collected);
            case "verify_transaction" -> verifyTransaction(args);
            case "verify_inclusion" ->
                    Proofs.verifyInclusion(proof(args), args.text("block")).transaction().id();
            case "verify_account" -> verifyAccount(args);
            case "verify_holder" -> verifyHolder(args);
            case "verify_request" -> verifyRequest(args);
            default -> throw new IllegalArgumentException(args.text("op"));
        };
    }

    private static Method method(Class<?> type, String name) {
        return Arrays.stream(type.getMethods()).filter(method -> method.getName().equals(name))
                .findAny().orElseThrow();
    }

    private record Codec(Method decode, Method encode) {
        private static final List<Class<?>> TYPES = List.of(Ledger.class.getClasses());

        static Codec of(String name) {
            Class<?> type = TYPES.stream()
                    .filter(nested -> nested.getSimpleName().equals(name)).findAny().orElseThrow();
            return new Codec(method(type, "decode"), method(type, "encode"));
        }
    }

    private Object record(Args args) {
        String name = recordNames.get((int) args.number("record"));
        Codec codec = codecs.computeIfAbsent(name, Codec::of);
        Object value = invoke(codec.decode(), null, Neutral.read(args.json().get("bytes")));
        return Map.of("value", value, "bytes", invoke(codec.encode(), value));
    }

    private static Object amount(String text, int decimals) {
        BigInteger units = Amounts.toUnits(Amounts.parse(text), decimals);
        return List.of(units, Amounts.fromUnits(units, decimals));
    }

    private static Object newKey(Args args) {
        Key key = Key.generate(Scheme.valueOf(args.text("scheme").toUpperCase(Locale.ROOT)));
        key.save(args.path("file"), args.password());
        return key.address();
    }

    private static Object decode(String raw) {
        var tx = SignedTransaction.decode(raw);
        Stream<Object> fields = Stream.of(tx.id(), tx.sender(),
                Long.toUnsignedString(tx.envelope().nonce()),
                Long.toUnsignedString(tx.envelope().validUntil()), tx.envelope().fee());
        Stream<Object> request = Stream.ofNullable(tx.envelope().requestId())
                .flatMap(found -> Stream.of(found.id(), found.isKeyed(), found.expiresMs()));
        Stream<String> signer = Stream.of(tx.signer()).filter(key -> !key.equals(tx.sender()));
        return Stream.concat(Stream.concat(fields, request), signer).toList();
    }

    private static Object sign(Signer key, String raw) {
        var tx = SignedTransaction.decode(raw);
        return SignedTransaction.sign(key, tx.payload(), tx.envelope());
    }

    private static Object signPlainly(Signer key, String raw) {
        var tx = SignedTransaction.decode(raw);
        return SignedTransaction.sign(
                key, tx.payload(), new Envelope(tx.envelope().chainId(), 0, tx.envelope().fee()));
    }

    private Object connect(Args args) {
        var builder = Client.builder().chain(args.text("chain")).token(args.text("token"))
                .nodes(args.list("nodes").map(JsonElement::getAsString).toArray(String[]::new));
        if (args.has("chain_id")) {
            builder.chainId(args.text("chain_id"));
        }
        if (args.has("timeout_ms")) {
            builder.timeout(Duration.ofMillis(args.number("timeout_ms")));
        }
        if (args.has("request_timeout_ms")) {
            builder.requestTimeout(Duration.ofMillis(args.number("request_timeout_ms")));
        }
        if (args.has("certificate")) {
            builder.tls(Tls.mutual(
                    args.path("ca"), args.path("certificate"), args.path("certificate_key")));
        } else if (args.has("ca")) {
            builder.tls(Tls.trusting(args.path("ca")));
        }
        client = builder.allowStale(args.has("allow_stale")).onOutage(outage -> {
            try {
                Files.writeString(Path.of("outage"), outage.getMessage());
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        }).build();
        return null;
    }

    private Object rpc(String name, JsonObject params) {
        Method factory = method(Rpc.class, Neutral.camel(name));
        Object[] required = Arrays.stream(factory.getParameters())
                .map(parameter -> Neutral.read(params.remove(parameter.getName()))).toArray();
        var request = (Request<?>) invoke(factory, client.rpc(), required);
        params.asMap().forEach((key, value) -> invoke(
                method(request.getClass(), Neutral.camel(key)), request, Neutral.read(value)));
        return request.send();
    }

    private SendOptions options(Args args) {
        SendOptions options = SendOptions.DEFAULT.withOnSigned(transaction -> signed = transaction);
        if (args.has("fee")) {
            options = options.withFee(Amounts.parse(args.text("fee")));
        }
        if (args.has("valid_for")) {
            options = options.withValidFor(args.number("valid_for"));
        }
        if (args.has("request_id")) {
            options = options.withRequestId(args.text("request_id"));
        }
        if (args.has("request_expiry_ms")) {
            options =
                    options.withRequestExpiry(Duration.ofMillis(args.number("request_expiry_ms")));
        }
        if (args.flag("ordered")) {
            options = options.withOrdered();
        }
        if (args.has("gas_limit")) {
            options = options.withGasLimit(args.number("gas_limit"));
        }
        if (args.has("sponsor")) {
            options = options.withSponsor(args.text("sponsor"));
        }
        return "executed".equals(args.text("wait")) ? options.withProvenReceipt() : options;
    }

    private Payload payment(Args args) {
        return client.payment(
                args.text("to"), Amounts.parse(args.text("amount")), Amounts.TOKEN, "");
    }

    private Object pay(Args args) {
        Signer key = args.key();
        var payments = args.list("amounts").map(amount -> CompletableFuture.supplyAsync(
                () -> attempt(() -> pay(key, Amounts.parse(amount.getAsString()), args)),
                pool)).toList();
        return payments.stream().map(CompletableFuture::join).toList();
    }

    private Object pay(Signer key, BigDecimal amount, Args args) {
        String to = args.text("to");
        String memo = args.has("memo") ? args.text("memo") : "";
        if (!args.flag("asynchronous")) {
            return client.send(key, client.payment(to, amount, Amounts.TOKEN, memo), options(args));
        }
        return joined(client.async().transfer(key, to, amount, Amounts.TOKEN, memo, options(args)));
    }

    private static <T> T joined(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException error) {
            throw error.getCause() instanceof VTChainException known ? known : error;
        }
    }

    private Object statement(Args args) {
        var options = StatementOptions.DEFAULT.withAsset(args.text("asset")).withPeriod(
                args.has("from_ms") ? Instant.ofEpochMilli(args.number("from_ms")) : null,
                args.has("to_ms") ? Instant.ofEpochMilli(args.number("to_ms")) : null);
        var statement = client.statement(args.text("address"), args.has("page_size")
                ? options.withPageSize((int) args.number("page_size")) : options);
        var amounts = new ArrayList<String>();
        statement.forEach(entry -> amounts.add(entry.amount()));
        return Map.of(
                "opening", statement.opening(), "closing", statement.closing(), "amounts", amounts);
    }

    private Object multisigPropose(Args args) {
        client.propose(args.account(), payment(args), options(args)).save(args.path("out"));
        return null;
    }

    private static Object multisigSign(Args args) {
        Proposal.load(args.path("file")).sign(args.key()).save(args.path("out"));
        return null;
    }

    private Object multisigSend(List<Path> files) {
        var signatures = files.stream().skip(1).map(MemberSignature::load).toList();
        return client.await(Proposal.load(files.get(0)).combine(signatures));
    }

    private Object submitMany(Args args) {
        var transactions = args.list("transactions").map(tx -> new Args(tx.getAsJsonObject()))
                .map(tx -> new SignedTransaction(tx.text("id"), tx.text("raw"))).toList();
        return client.submitMany(transactions).stream().map(error -> attempt(() -> {
            if (error.isPresent()) {
                throw error.get();
            }
            return null;
        })).toList();
    }

    private Payload action(JsonElement action) {
        var args = new Args(action.getAsJsonObject());
        return args.has("to") ? payment(args)
                : contract(args).action(args.text("method"), args.values());
    }

    private Contract contract(Args args) {
        return Contract.at(client, args.text("contract"));
    }

    private Object deploy(Args args) {
        try {
            Uploads.upload(client, args.key(), Bytes.of(Files.readAllBytes(args.path("runtime"))));
            Bytes code = Bytes.of(Files.readAllBytes(args.path("package")));
            return Contract.deploy(client, args.key(), code, options(args), args.values())
                    .address();
        } catch (IOException error) {
            throw new IllegalStateException(error);
        }
    }

    private Object call(Args args) {
        BigDecimal amount = Amounts.parse(args.has("amount") ? args.text("amount") : "0");
        var done = contract(args).withOptions(options(args)).withPayment(amount, Amounts.TOKEN)
                .call(args.key(), args.text("method"), args.values());
        return Map.of("result", done.result(), "events", done.events());
    }

    private Object contractEvent(Args args) {
        try (var events = contract(args).events(EventOptions.fromHeight(args.number("start")))) {
            return events.next().events();
        }
    }

    private Object subscribe(Args args) {
        var events = client.events(args.has("after") ? EventOptions.after(args.text("after"))
                : EventOptions.fromHeight(args.number("start")), Event.Kind.TRANSACTION);
        collected = CompletableFuture.supplyAsync(() -> {
            try (events) {
                return Stream.generate(events::next).limit(args.number("count"))
                        .map(event -> Map.of(
                                "id", event.id(), "tx", event.transaction().orElseThrow().id()))
                        .toList();
            }
        }, pool);
        return null;
    }

    private static Object verifyAccount(Args args) {
        var key = Ledger.Account.entryKey(args.text("address"));
        return Proofs.verifyEntry(key, args.text("proof"), args.text("root"))
                .map(Ledger.Account::token).orElse(null);
    }

    private static Object verifyHolder(Args args) {
        var key = Ledger.AssetHolder.entryKey(args.text("id"), args.text("address"));
        return Proofs.verifyEntry(key, args.text("proof"), args.text("root"))
                .map(Ledger.AssetHolder::freezeReason).orElse(null);
    }

    private static Object verifyRequest(Args args) {
        var key = Ledger.RequestEntry.entryKey(args.text("address"), args.text("id"));
        return Proofs.verifyEntry(key, args.text("proof"), args.text("root"))
                .map(Ledger.RequestEntry::tx).orElse(null);
    }

    private static Api.TxProof proof(Args args) {
        return Json.parse(args.json().get("proof").toString(), Api.TxProof.class);
    }

    private static Object verifyTransaction(Args args) {
        var proven = Proofs.verifyTransaction(proof(args), args.text("block"));
        return Map.of(
                "id", proven.transaction().id(), "code", proven.receipt().orElseThrow().code());
    }
}
