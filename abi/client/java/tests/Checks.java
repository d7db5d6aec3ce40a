// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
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
import vtchain.client.InputException;
import vtchain.client.Json;
import vtchain.client.Key;
import vtchain.client.Ledger;
import vtchain.client.MemberSignature;
import vtchain.client.MultisigAccount;
import vtchain.client.OutcomeUnknownException;
import vtchain.client.Payload;
import vtchain.client.Proposal;
import vtchain.client.Scheme;
import vtchain.client.SendOptions;
import vtchain.client.SignedTransaction;
import vtchain.client.Signer;
import vtchain.client.UnavailableException;
import vtchain.client.VTChainException;

/** Tests what is particular to Java, against a node that this program imitates on loopback. */
public final class Checks {
    record Sample(long count, BigDecimal price, Bytes data, List<BigInteger> list, String note) {}

    interface Echo {
        Sample echo(Sample sample);

        long narrow(BigInteger value);

        void change();
    }

    /** Writes the body of a response. The connection stays open unless it closes the exchange. */
    private interface Reply {
        void write(HttpExchange exchange, JsonObject request) throws IOException;
    }

    private record Wrapper(Signer key, String address) implements Signer {
        @Override
        public Scheme scheme() {
            return key.scheme();
        }

        @Override
        public Bytes publicKey() {
            return key.publicKey();
        }

        @Override
        public Bytes sign(Bytes digest) {
            return key.sign(digest);
        }
    }

    private static final Key KEY = Key.generate(Scheme.SCHNORR);
    private static final SignedTransaction PAYMENT = SignedTransaction.sign(KEY,
            new Ledger.TxTransfer(KEY.address(), Amounts.TOKEN, BigInteger.TEN, "memo"),
            new Envelope(Amounts.TOKEN, 1, 0, 0, BigInteger.ONE));
    private static volatile Reply reply;
    private static String url;

    private Checks() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            exchange.sendResponseHeaders(200, 0);
            reply.write(exchange, body.isEmpty() ? null : Json.parse(body, JsonObject.class));
        });
        server.start();
        url = "http://localhost:" + server.getAddress().getPort();
        try {
            damagedBytesAreRefusedOrCanonical();
            badInputNamesItsPlace();
            resultsKeepTheirValues();
            badResponsesAreFailures();
            interfacesAreBound();
            subscriptionsResumeAndClose();
            aStoppedSubmissionIsUnknown();
            aCancelledFutureHasSentNothing();
            futuresDeliverEvents();
            envelopesSurviveDecoding();
            aWrappedSignerKeepsItsAccount();
            damagedMultisigFilesSignNothingElse();
        } finally {
            server.stop(0);
        }
        System.out.println("ok: the checks of the Java client");
    }

    private static void damagedBytesAreRefusedOrCanonical() {
        var random = new Random(1);
        byte[] compound = new Ledger.TxCompound(KEY.address(), List.of(
                new Ledger.Action(1, Bytes.fromText("abc")), new Ledger.Action(2, Bytes.EMPTY)))
                .encode().toArray();
        int accepted = 0;
        for (int i = 0; i < 2000; i++) {
            byte[] data = Arrays.copyOf(compound, compound.length + random.nextInt(3) - 1);
            data[random.nextInt(data.length)] = (byte) random.nextInt();
            Bytes damaged = Bytes.of(data);
            same(Bytes.fromText(damaged.toText()), damaged);
            try {
                same(Ledger.TxCompound.decode(damaged).encode(), damaged);
                accepted++;
            } catch (InputException refused) {
                same(refused.getMessage().startsWith("tx_compound"), true);
            }
        }
        same(accepted > 0 && accepted < 2000, true);
    }

    private static void badInputNamesItsPlace() {
        Map<String, Runnable> cases = Map.of(
                "tx_transfer.to: it is missing",
                () -> new Ledger.TxTransfer(null, Amounts.TOKEN, BigInteger.ONE, "").encode(),
                "tx_stake.amount: -1", () -> new Ledger.TxStake(BigInteger.valueOf(-1)).encode(),
                "action.kind: 65536", () -> new Ledger.Action(65536, Bytes.EMPTY).encode(),
                "note: the text contains half",
                () -> new Ledger.TxNotarize(Amounts.TOKEN, "\ud83d").encode(),
                "too large", () -> Amounts.toUnits(new BigDecimal("1e999999999"), 8),
                "decimal places", () -> Amounts.toUnits(new BigDecimal("1e-999999999"), 8),
                "is a URL", () -> Client.connect("localhost:99999"),
                "event id", () -> EventOptions.after("1.1\r\n"),
                "absent.key: there is no such file", () -> Key.load("absent.key"));
        cases.forEach((message, work) -> fails(InputException.class, message, work));
    }

    private static void resultsKeepTheirValues() {
        try (Client client = client()) {
            answer("{'nonce': '18446744073709551615', 'next_nonce': null, 'newer': 1}");
            var account = client.rpc().accountGet(KEY.address()).send();
            same(Long.toUnsignedString(account.nonce()), "18446744073709551615");
            same(account.nextNonce(), null);
            answer("[{'epoch': 7}]");
            same(client.rpc().chainEpochs().send().items().get(0).epoch(), 7L);
            answer("{'tx': {'kind': 'transfer', 'amount': '0.10'}}");
            var transfer = (Api.TransferTransaction) client.rpc().txGet(PAYMENT.id()).send().tx();
            same(transfer.amount(), new BigDecimal("0.10"));
            answer("{'tx': {'kind': 'of_a_newer_node', 'nonce': 3}}");
            same(client.rpc().txGet(PAYMENT.id()).send().tx().nonce(), 3L);
        }
    }

    private static void badResponsesAreFailures() {
        try (Client client = client()) {
            Runnable ask = () -> client.rpc().chainStatus().send();
            for (String result : List.of("null", "7", "{'epoch': 1.5}", "[".repeat(100_000))) {
                answer(result);
                fails(UnavailableException.class, url, ask);
            }
            reply = (exchange, request) -> write(exchange, " ".repeat((16 << 20) + 1));
            fails(UnavailableException.class, "more than", ask);
        }
        try (Client client = Client.builder().nodes(url).timeout(Duration.ZERO)
                .requestTimeout(Duration.ofMillis(200)).build()) {
            reply = (exchange, request) -> write(exchange, "{");
            fails(UnavailableException.class, "timed out", () -> client.rpc().chainStatus().send());
        }
    }

    private static void interfacesAreBound() {
        try (Client client = client()) {
            answer("{'contract': '" + KEY.address()
                    + "', 'interface': {'name': 'Echo', 'methods': ["
                    + "{'name': 'echo', 'view': true}, {'name': 'narrow', 'view': true},"
                    + "{'name': 'change'}]}}");
            Echo echo = Contract.at(client, KEY.address()).bind(Echo.class, null);
            reply = (exchange, request) -> {
                String input = request.getAsJsonObject("params").get("input").getAsString();
                JsonElement argument =
                        Json.parse(Bytes.fromHex(input).toText(), JsonArray.class).get(1);
                finish(exchange, "{'output': '" + Bytes.fromText(argument.toString()) + "'}");
            };
            var sample = new Sample(Long.MIN_VALUE, new BigDecimal("-1.50"), Bytes.fromHex("00ff"),
                    List.of(BigInteger.TEN.pow(60)), null);
            same(echo.echo(sample), sample);
            same(echo.narrow(BigInteger.valueOf(Long.MAX_VALUE)), Long.MAX_VALUE);
            fails(InputException.class, "long", () -> echo.narrow(BigInteger.TWO.pow(63)));
            fails(InputException.class, "signer", echo::change);
        }
    }

    private static void subscriptionsResumeAndClose() throws InterruptedException {
        var resumed = new LinkedBlockingQueue<String>();
        reply = (exchange, request) -> {
            String last = exchange.getRequestHeaders().getFirst("Last-Event-ID");
            if (last == null) {
                // The second event is cut short, so it must not count.
                write(exchange,
                        ":\n\nevent: final\nid: 1\ndata: {}\n\nevent: final\nid: 2\ndata: {}\n");
                exchange.close();
            } else {
                write(exchange, ":\n\n");
                resumed.add(last);
            }
        };
        for (boolean closesClient : List.of(false, true)) {
            try (Client client = client()) {
                var events = client.events(EventOptions.fromHeight(1), Event.Kind.FINAL);
                same(events.next().id(), "1");
                var hasNext = CompletableFuture.supplyAsync(events::hasNext);
                same(resumed.take(), "1");
                Runnable close = closesClient ? client::close : events::close;
                close.run();
                same(hasNext.join(), false);
            }
        }
    }

    private static void aStoppedSubmissionIsUnknown() {
        Thread sender = Thread.currentThread();
        for (boolean interrupts : List.of(false, true)) {
            Client client = Client.builder().nodes(url).timeout(Duration.ofDays(1))
                    .requestTimeout(Duration.ofDays(1)).build();
            Runnable submit = () -> client.submit(PAYMENT, Api.Stage.FINAL);
            Runnable stop = interrupts ? sender::interrupt : client::close;
            reply = (exchange, request) -> {
                write(exchange, "{");
                stop.run();
            };
            same(fails(OutcomeUnknownException.class, PAYMENT.id(), submit).transaction(), PAYMENT);
            // Nothing is sent from now on, so the outcome is known.
            fails(UnavailableException.class, interrupts ? "interrupted" : "closed", submit);
            same(Thread.interrupted(), interrupts);
        }
    }

    private static void aCancelledFutureHasSentNothing() throws InterruptedException {
        var submitted = new LinkedBlockingQueue<JsonObject>();
        reply = (exchange, request) -> {
            switch (request.get("method").getAsString()) {
                case "tx.submit" -> submitted.add(request);
                case "tx.fee" -> finish(exchange, "{'units': '1'}");
                default -> finish(exchange, "{'chain_id': '" + Amounts.TOKEN + "'}");
            }
        };
        try (Client client = client()) {
            Payload payment = SignedTransaction.decode(PAYMENT.raw()).payload();
            var queue = new ArrayList<Runnable>();
            var waiting = client.async(queue::add).send(KEY, payment, SendOptions.DEFAULT);
            same(waiting.cancel(true), true);
            queue.get(0).run();
            same(submitted.size(), 0);

            var running = client.async().send(KEY, payment, SendOptions.DEFAULT);
            String raw = submitted.take().getAsJsonObject("params").get("raw").getAsString();
            same(running.cancel(true), false);
            var unknown = (OutcomeUnknownException) running.handle((done, error) -> error).join();
            same(unknown.transaction().raw(), raw);
        }
    }

    private static void futuresDeliverEvents() throws InterruptedException {
        reply = (exchange, request) -> write(exchange, "event: final\nid: 7\ndata: {}\n\n");
        try (Client client = client()) {
            var ids = new LinkedBlockingQueue<String>();
            var reading = client.async().events(
                    blocking -> blocking.events(EventOptions.fromHeight(1), Event.Kind.FINAL),
                    event -> ids.add(event.id()));
            same(ids.take(), "7");
            reading.cancel(true);
            same(reading.join(), null);
        }
    }

    private static void envelopesSurviveDecoding() {
        Payload payment = SignedTransaction.decode(PAYMENT.raw()).payload();
        var key = SignedTransaction.RequestId.ofKey("order-1001", Long.MAX_VALUE);
        same(key.id(), "9bc187bb457f847b8ff86967689b846ee7e2c08b69282b585ba64323fafa16f3");
        for (Envelope envelope : List.of(
                new Envelope(Amounts.TOKEN, key, 5, BigInteger.ONE),
                new Envelope(Amounts.TOKEN, 7, 90, 5, BigInteger.ONE, 3, null))) {
            String raw = SignedTransaction.sign(KEY, payment, envelope).raw();
            same(SignedTransaction.decode(raw).envelope(), envelope);
        }
        fails(InputException.class, "only 3 has a request id", () -> SignedTransaction.sign(
                KEY, payment, new Envelope(Amounts.TOKEN, 0, 0, 0, BigInteger.ONE, 1, key)));
        for (Envelope both : List.of(
                new Envelope(Amounts.TOKEN, 7, 0, 0, BigInteger.ONE, 3, key),
                new Envelope(Amounts.TOKEN, 0, 90, 0, BigInteger.ONE, 3, key))) {
            fails(InputException.class, "replaces the nonce",
                    () -> SignedTransaction.sign(KEY, payment, both));
        }
    }

    private static void aWrappedSignerKeepsItsAccount() {
        var payment = SignedTransaction.decode(PAYMENT.raw());
        String account = Key.generate(Scheme.ED25519).address();
        String raw = SignedTransaction.sign(new Wrapper(KEY.forAccount(account), account),
                payment.payload(), payment.envelope()).raw();
        same(SignedTransaction.decode(raw).sender(), account);
        same(SignedTransaction.decode(raw).signer(), KEY.address());
        var own = new Wrapper(KEY, Addresses.format(Addresses.parse(KEY.address()), "vs"));
        same(SignedTransaction.sign(own, payment.payload(), payment.envelope()), PAYMENT);
        same(Key.parse(KEY.forAccount(account).export(null), null).address(), KEY.address());
    }

    private static void damagedMultisigFilesSignNothingElse() {
        var random = new Random(1);
        var keys = Stream.of("07", "08")
                .map(digits -> new Key(Scheme.ED25519, Bytes.fromHex(digits.repeat(32)))).toList();
        var account =
                new MultisigAccount(Scheme.ED25519, 1, keys.stream().map(Key::publicKey).toList());
        same(MultisigAccount.parse(account.export()), account);
        var payment = SignedTransaction.decode(PAYMENT.raw());
        var proposal = Proposal.of(account, payment.payload(), payment.envelope());
        MemberSignature signature = proposal.sign(keys.get(1));
        var signed = SignedTransaction.sign(
                account.signer(keys.subList(1, 2)), payment.payload(), payment.envelope());
        same(proposal.combine(List.of(signature)), signed);
        int refused = 0;
        for (int i = 0; i < 1000; i++) {
            char[][] files = {proposal.export().toCharArray(), signature.export().toCharArray()};
            files[i % 2][random.nextInt(files[i % 2].length)] =
                    "01f\"{[,-".charAt(random.nextInt(8));
            try {
                same(Proposal.parse(new String(files[0]))
                        .combine(List.of(MemberSignature.parse(new String(files[1])))), signed);
            } catch (InputException error) {
                refused++;
            }
        }
        same(refused > 0 && refused < 1000, true);
    }

    private static Client client() {
        return Client.builder().nodes(url).timeout(Duration.ZERO)
                .requestTimeout(Duration.ofMinutes(5)).allowStale(true).build();
    }

    private static void answer(String result) {
        reply = (exchange, request) -> finish(exchange, result);
    }

    private static void finish(HttpExchange exchange, String result) throws IOException {
        write(exchange, ("{'result': " + result + "}").replace('\'', '"'));
        exchange.close();
    }

    private static void write(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(UTF_8));
        exchange.getResponseBody().flush();
    }

    private static void same(Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new AssertionError("got " + actual + ", expected " + expected);
        }
    }

    private static <E extends VTChainException> E fails(Class<E> type, String says, Runnable work) {
        try {
            work.run();
        } catch (VTChainException error) {
            if (type.isInstance(error) && error.getMessage().contains(says)) {
                return type.cast(error);
            }
            throw new AssertionError("expected " + type.getSimpleName() + " '" + says + "'", error);
        }
        throw new AssertionError("nothing failed with '" + says + "'");
    }
}
