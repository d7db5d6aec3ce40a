// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Requests to one node, without retries. */
final class Connection implements Request.Caller {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");
    private static final Pattern HEADER_VALUE = Pattern.compile("[!-~]+");
    private static final int REASON_MAX = 200;

    private record Failure(int code, String message, JsonElement data) {}

    private final String url;
    private final String token;
    private final String chain;
    private final Duration timeout;
    private final HttpClient http;
    private final Set<Response> responses = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;
    /** The node's clock in its last response, in Unix seconds; 0 if that had none. */
    private volatile long dateSeconds;

    Connection(String address, String token, String chain, Duration timeout, HttpClient http) {
        this.url = (address.contains("://") ? address : "http://" + address).replaceAll("/+$", "");
        this.token = token == null || token.isBlank() ? null : token.strip();
        this.chain = chain;
        this.timeout = timeout;
        this.http = http;
        URI uri = parseUrl(url);
        if (this.token != null) {
            checkHeader(this.token, "the token");
            if (!uri.getScheme().equals("https") && !LOOPBACK.matcher(uri.getHost()).matches()) {
                throw new InputException(
                        "a token would travel unencrypted to " + uri.getHost() + "; use https://");
            }
        }
    }

    static void checkHeader(String value, String what) {
        if (!HEADER_VALUE.matcher(value).matches()) {
            throw new InputException(what + " is malformed");
        }
    }

    Rpc rpc() {
        return new Rpc(this);
    }

    Duration timeout() {
        return timeout;
    }

    /**
     * Returns the node's time at its last response, or else ours. The header has whole seconds, so
     * the milliseconds are ours; they keep two attempts under one key apart.
     */
    long clockMs() {
        long own = System.currentTimeMillis();
        long seconds = dateSeconds;
        return seconds == 0 ? own : seconds * 1000 + own % 1000;
    }

    @Override
    public <T> T call(String method, JsonObject params, Type type) {
        JsonObject named = params.deepCopy();
        if (!Rpc.NODE_METHODS.contains(method)) {
            named.addProperty("chain", chain);
        }
        var body = new JsonObject();
        body.addProperty("jsonrpc", "2.0");
        body.addProperty("id", 1);
        body.addProperty("method", method);
        body.add("params", named);
        JsonElement reply = Archives.follow(method, url, exchange(body),
                archive -> new Connection(archive, null, chain, timeout, http).exchange(body));
        try {
            return result(reply, type);
        } catch (InputException error) {
            throw failure(error);
        }
    }

    /** Posts a binary batch of transactions. */
    Batch.Answer submit(byte[] body) {
        String path = "/submit/" + URLEncoder.encode(chain, UTF_8);
        try {
            return Json.convert(
                    Json.GSON, post(path, "application/octet-stream", body), Batch.Answer.class);
        } catch (InputException error) {
            throw failure(error);
        }
    }

    private JsonElement exchange(JsonObject body) {
        return post("/rpc", "application/json", body.toString().getBytes(UTF_8));
    }

    private JsonElement post(String path, String mediaType, byte[] body) {
        var request = request(path).header("Content-Type", mediaType)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        try (Response response = open(request)) {
            return Json.tree(response.readAll(timeout));
        } catch (IOException | InterruptedException | InputException error) {
            throw failure(error);
        }
    }

    /** Opens a stream of server-sent events, which the caller closes. */
    Response events(String query, String lastId) {
        var request = request("/events?chain=" + URLEncoder.encode(chain, UTF_8) + "&" + query);
        if (lastId != null) {
            request.header("Last-Event-ID", lastId);
        }
        try {
            return open(request);
        } catch (IOException | InterruptedException error) {
            throw failure(error);
        }
    }

    /** Ends the responses that are being read, and refuses later ones. */
    void close() {
        isClosed = true;
        responses.forEach(Response::close);
    }

    UnavailableException unavailable(String reason, Throwable cause) {
        return new UnavailableException(url + ": " + reason, cause);
    }

    AccessException refusal(String reason, Throwable cause) {
        return new AccessException(url + ": " + reason, cause);
    }

    /** Translates a failure of the network. It keeps the thread's interrupt status. */
    VTChainException failure(Exception error) {
        if (error instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return refusal("TLS failed: " + cause.getMessage(), error);
            }
        }
        return unavailable(
                error.getMessage() != null ? error.getMessage() : error.toString(), error);
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout);
        return token == null ? request : request.header("Authorization", "Bearer " + token);
    }

    private Response open(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<Response> reply =
                http.send(request.build(), head -> new Response(responses::remove));
        Response response = reply.body();
        responses.add(response);
        if (isClosed) {
            response.close();
        }
        int status = reply.statusCode();
        if (status == 200) {
            dateSeconds = reply.headers().firstValue("Date").map(Connection::parseDate).orElse(0L);
            return response;
        }
        try (response) {
            String text = response.readAll(timeout).strip();
            String reason = "HTTP " + status + ": "
                    + text.substring(0, Math.min(text.length(), REASON_MAX));
            boolean mayPass = status >= 500 || status == 408 || status == 429;
            throw mayPass ? unavailable(reason, null) : refusal(reason, null);
        }
    }

    private <T> T result(JsonElement reply, Type type) {
        JsonObject members = reply.isJsonObject() ? reply.getAsJsonObject() : new JsonObject();
        if (members.get("error") instanceof JsonObject error) {
            throw exceptionOf(Json.convert(Json.GSON, error, Failure.class));
        }
        JsonElement result = members.get("result");
        if (result == null || result.isJsonNull()) {
            throw unavailable("the response is not JSON-RPC", null);
        }
        // Some methods give a bare list unless the caller asks for a page. We return a page.
        if (result.isJsonArray() && type instanceof Class<?> target && target.isRecord()) {
            var page = new JsonObject();
            page.add("items", result);
            result = page;
        }
        return Json.convert(Json.GSON, result, type);
    }

    private VTChainException exceptionOf(Failure error) {
        return switch (error.code()) {
            case Api.ErrorCode.REFUSED -> new RejectedException(error.message(),
                    error.data() instanceof JsonObject data
                            && data.get("code") instanceof JsonPrimitive code
                            ? code.getAsString() : "", error.data());
            case Api.ErrorCode.DENIED -> refusal(error.message(),
                    new RpcException(error.message(), error.code(), error.data()));
            case Api.ErrorCode.BUSY, Api.ErrorCode.TIME_OVER, Api.ErrorCode.HALTED,
                    Api.ErrorCode.INTERNAL -> unavailable(error.message(), null);
            default -> new RpcException(error.message(), error.code(), error.data());
        };
    }

    private static long parseDate(String text) {
        try {
            return ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond();
        } catch (DateTimeParseException malformed) {
            return 0;
        }
    }

    /** Its error does not repeat the URL, which may hold a password. */
    private static URI parseUrl(String url) {
        String advice = "the address of a node is a URL such as https://node1.example:7201";
        try {
            var uri = new URI(url);
            if (!url.matches("https?://[^@?#]+") || uri.getHost() == null
                    || uri.getPort() > 65535) {
                throw new InputException(advice);
            }
            return uri;
        } catch (URISyntaxException error) {
            throw new InputException(advice);
        }
    }
}
