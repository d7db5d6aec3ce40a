// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Yields each event once and in order, across reconnections and failovers. One thread reads it,
 * and any may close it. {@link #hasNext} blocks, and is false only after the subscription or its
 * client was closed.
 */
public final class Subscription<T> implements Iterator<T>, Iterable<T>, AutoCloseable {
    /** A node sends a comment every 15 seconds. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(40);
    /** A busy node is behind for moments, which is no outage. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final Transport transport;
    private final Map<String, Event.Kind> kinds = new LinkedHashMap<>();
    private final String query;
    private final Function<Event, Optional<T>> select;
    private String lastId;
    private Connection node;
    private T pending;
    private boolean hasMoved;
    private volatile Response response;
    private volatile boolean isClosed;

    Subscription(Transport transport, List<Event.Kind> wanted, long start, EventOptions options,
            Function<Event, Optional<T>> select) {
        wanted.forEach(kind -> kinds.put(kind.wireName(), kind));
        this.transport = transport;
        this.query = "types=" + String.join(",", kinds.keySet()) + "&from=" + start
                + "&proof=" + options.hasProof();
        this.select = select;
        this.lastId = options.lastId();
    }

    @Override
    public boolean hasNext() {
        while (pending == null && isOpen()) {
            try {
                advance();
            } catch (UnavailableException error) {
                if (isOpen()) {
                    throw error;
                }
            }
        }
        return pending != null;
    }

    @Override
    public T next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the subscription is closed");
        }
        T item = pending;
        pending = null;
        return item;
    }

    /** A second loop continues where the first one ended. */
    @Override
    public Iterator<T> iterator() {
        return this;
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect();
    }

    private boolean isOpen() {
        return !isClosed && !transport.isClosed();
    }

    /** Connects, or reads one event, or leaves a node that has failed. */
    private void advance() {
        Response source = response;
        if (source == null) {
            connect();
            return;
        }
        Event event = read(source);
        if (event == null) {
            disconnect();
            if (isOpen() && !hasMoved) {
                transport.leave(node);
            }
            return;
        }
        if (event.kind() != Event.Kind.HALTED) {
            lastId = positionOf(event);
        }
        pending = select.apply(event).orElse(null);
    }

    private void connect() {
        hasMoved = false;
        try {
            response = transport.run(null, Transport.Use.ANY, candidate -> {
                node = candidate;
                return isClosed ? null : candidate.events(query, lastId);
            });
        } catch (UnavailableException error) {
            transport.reportOutage(error);
            transport.sleep(GRACE.toMillis());
        }
        if (isClosed) {
            disconnect();
        }
    }

    private boolean mustMove() {
        try {
            hasMoved = transport.run(GRACE, healthy -> healthy != node);
        } catch (UnavailableException error) {
            transport.reportOutage(error);
        }
        return hasMoved;
    }

    /** Returns the next wanted event, or null if the stream is over, malformed or to be left. */
    private Event read(Response source) {
        var fields = new HashMap<String, String>();
        try {
            for (String line; (line = source.readLine(SILENCE_MAX)) != null; ) {
                String[] field = line.split(":", 2);
                if (field.length == 2 && List.of("event", "id", "data").contains(field[0])) {
                    fields.put(field[0], field[1].strip());
                } else if (line.startsWith(":") && mustMove()) {
                    return null;
                } else if (line.isBlank()) {
                    if (kinds.containsKey(fields.get("event"))) {
                        return toEvent(fields);
                    }
                    fields.clear();
                }
            }
            return null;
        } catch (IOException | InputException lost) {
            return null;
        } catch (InterruptedException error) {
            disconnect();
            throw node.failure(error);
        }
    }

    private Event toEvent(Map<String, String> fields) {
        Event.Kind kind = kinds.get(fields.get("event"));
        String id = fields.getOrDefault("id", "");
        var event = new Event(kind, id, Json.parse(fields.getOrDefault("data", ""), JsonObject.class));
        if (kind != Event.Kind.HALTED) {
            Connection.checkHeader(id, "the event id");
            Connection.checkHeader(positionOf(event), "the block id");
        }
        return event;
    }

    /** With the block's id, a node that has another history refuses to continue. */
    private static String positionOf(Event event) {
        var block = event.data().get("block");
        boolean isKnown = block != null && block.isJsonPrimitive();
        return isKnown ? event.id() + "@" + block.getAsString() : event.id();
    }

    private void disconnect() {
        Response source = response;
        response = null;
        if (source != null) {
            source.close();
        }
    }
}
