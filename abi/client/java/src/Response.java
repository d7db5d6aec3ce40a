// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The body of an HTTP response. The streams of java.net.http have no timeout, so a node that
 * stops in the middle of a body would block them for ever.
 */
final class Response implements HttpResponse.BodySubscriber<Response>, AutoCloseable {
    /** Twice the largest response of a node. */
    static final int SIZE_MAX = 16 << 20;

    /** Some bytes, or the end of the body, which may be a failure. */
    private record Part(List<ByteBuffer> buffers, boolean isLast, Throwable failure) {}

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final BlockingQueue<Part> parts = new LinkedBlockingQueue<>();
    private final Consumer<Response> onClose;
    private Iterator<ByteBuffer> buffers = List.<ByteBuffer>of().iterator();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private boolean hasEnded;

    Response(Consumer<Response> onClose) {
        this.onClose = onClose;
    }

    /** Returns the rest of the body. */
    String readAll(Duration timeout) throws IOException, InterruptedException {
        return read(false, timeout);
    }

    /** Returns a line without its end, or null if the body has no further whole line. */
    String readLine(Duration timeout) throws IOException, InterruptedException {
        String line = read(true, timeout);
        return hasEnded ? null : line;
    }

    private String read(boolean stopsAtLineEnd, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var text = new ByteArrayOutputStream();
        while (fill(deadline)) {
            int stop = buffer.position();
            while (stop < buffer.limit() && !(stopsAtLineEnd && buffer.get(stop) == '\n')) {
                stop++;
            }
            var piece = new byte[stop - buffer.position()];
            if (piece.length > SIZE_MAX - text.size()) {
                throw new IOException("the response has more than " + SIZE_MAX + " bytes");
            }
            buffer.get(piece);
            text.writeBytes(piece);
            if (buffer.hasRemaining()) {
                buffer.get();
                break;
            }
        }
        return text.toString(UTF_8);
    }

    /** Waits until the buffer has a byte. Returns false at the end of the body. */
    private boolean fill(long deadline) throws IOException, InterruptedException {
        while (!buffer.hasRemaining() && !hasEnded) {
            if (buffers.hasNext()) {
                buffer = buffers.next();
                continue;
            }
            Part part = parts.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (part == null) {
                throw new HttpTimeoutException("the response timed out");
            }
            if (part.failure() != null) {
                throw new IOException(part.failure());
            }
            hasEnded = part.isLast();
            buffers = part.buffers().iterator();
            subscription.thenAccept(source -> source.request(1));
        }
        return !hasEnded;
    }

    /** Any thread may call it. It wakes the reader. */
    @Override
    public void close() {
        onError(new IOException("the connection was closed"));
        subscription.thenAccept(Flow.Subscription::cancel);
        onClose.accept(this);
    }

    @Override
    public CompletionStage<Response> getBody() {
        return CompletableFuture.completedStage(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription source) {
        subscription.complete(source);
        source.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> item) {
        parts.add(new Part(item, false, null));
    }

    @Override
    public void onError(Throwable failure) {
        parts.add(new Part(List.of(), true, failure));
    }

    @Override
    public void onComplete() {
        parts.add(new Part(List.of(), true, null));
    }
}
