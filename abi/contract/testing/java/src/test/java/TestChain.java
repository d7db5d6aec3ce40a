// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.*;

/**
 * An empty chain in `vtchain contract test --serve`. The manual's page contract-tests.md lists the
 * steps and their options. Results are JSON text, so that this class needs no library.
 */
final class TestChain implements AutoCloseable {
    /** A failed step. Its name is that of the contract's error. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;
        final String name;

        Failure(String name, String message) {
            super(message);
            this.name = name;
        }
    }

    private final Process process;
    private final Map<String, Object> options = new HashMap<>();

    TestChain() throws IOException {
        process = new ProcessBuilder("vtchain", "contract", "test", "--serve")
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Sets an option for the next step, such as "as" or "value". */
    TestChain with(String option, Object value) {
        options.put(option, value);
        return this;
    }

    String step(String name, Object... args) throws IOException {
        return send(List.of(name, options), args);
    }

    /** Returns the contract's address. */
    String deploy(Object... args) throws IOException {
        return step("deploy", args).replace("\"", "");
    }

    String call(String contract, String method, Object... args) throws IOException {
        return send(List.of("call", options, contract, method), args);
    }

    String query(String contract, String method, Object... args) throws IOException {
        return send(List.of("ask", options, contract, method), args);
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }

    private String send(List<Object> head, Object[] args) throws IOException {
        List<Object> request = new ArrayList<>(head);
        request.addAll(Arrays.asList(args));
        process.outputWriter(UTF_8).append(json(request)).append('\n').flush();
        options.clear();
        String reply = process.inputReader(UTF_8).readLine();
        if (reply == null) throw new IOException("vtchain has ended: see its messages");
        String body = reply.substring(reply.indexOf(':') + 1, reply.length() - 1);
        if (reply.startsWith("{\"result\":")) return body;
        String[] error = body.substring(1, body.length() - 1).split("\",\"message\":\"", 2);
        throw new Failure(error[0], error[1]);
    }

    private static String json(Object value) {
        if (value instanceof BigDecimal number) return json(number.toPlainString());
        if (value instanceof byte[] bytes) return json(HexFormat.of().formatHex(bytes));
        if (value == null || value instanceof Number || value instanceof Boolean) return "" + value;
        if (value instanceof List<?> list) {
            return list.stream().map(TestChain::json).collect(joining(",", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.keySet().stream().map(key -> json(key) + ":" + json(map.get(key)))
                    .collect(joining(",", "{", "}"));
        }
        return value.toString().chars()
                .mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : "" + (char) c)
                .collect(joining("", "\"", "\""));
    }
}
