// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import vtchain.Call;
import vtchain.ChainException;
import vtchain.Event;
import vtchain.runtime.Export;
import vtchain.runtime.Faults;

/**
 * Runs the calls of one contract. The translator builds the instance and copies it into the
 * contract's memory.
 */
public final class Dispatcher {
    private final Signature[] methods;
    private final Storage.Binding[] storage;
    /** The methods that can run during a call to another contract. */
    private final Reentry reentry;
    private final EventType[] events;
    private final RemoteType[] remotes;
    private final int constructor;
    private Object contract;
    /** What the constructor threw. Every call then fails with it, starting with the deployment. */
    private Throwable broken;

    public record Reentry(boolean reads, boolean writes) {}

    public record EventType(Class<?> type, String name, Codecs.OfRecord codec) {}

    public record RemoteType(Class<?> type, int constructor, Signature[] methods) {}

    public Dispatcher(int constructor, Signature[] methods, Storage.Binding[] storage,
            Reentry reentry, EventType[] events, RemoteType[] remotes) {
        this.constructor = constructor;
        this.methods = methods;
        this.storage = storage;
        this.reentry = reentry;
        this.events = events;
        this.remotes = remotes;
    }

    public Signature method(String name) {
        for (Signature method : methods) {
            if (method.name().equals(name)) {
                return method;
            }
        }
        throw new ChainException("UnknownMethod", "the contract has no method " + name);
    }

    public void emit(Event event) {
        for (EventType known : events) {
            if (known.type == event.getClass()) {
                JsonWriter request = Host.request().string(known.name);
                known.codec.writeFields(request, event);
                Host.send(Operation.EMIT, request);
                return;
            }
        }
        throw new IllegalArgumentException("an event must be a record");
    }

    public Object stub(Class<?> type, Call call) {
        for (RemoteType known : remotes) {
            if (known.type == type) {
                RemoteStub stub = (RemoteStub) Generated.invoke(known.constructor, null, null);
                stub.call = call;
                stub.methods = known.methods;
                return stub;
            }
        }
        throw new IllegalArgumentException(type.getName() + " is not marked @Remote");
    }

    /** Calls another contract, which may call back. */
    JsonReader callOut(JsonWriter request) {
        for (HeldRows rows = HeldRows.first; reentry.reads && rows != null; rows = rows.next) {
            rows.writeBack();
        }
        boolean mayChange = reentry.writes && !WatchedField.idle;
        if (mayChange && HeldRows.first != null) {
            HeldRows.first.refreshAll(false);
        }
        JsonReader answer = Host.send(Operation.CALL, request);
        if (mayChange) {
            Storage.remoteCalls++;
            if (HeldRows.first != null) {
                HeldRows.first.refreshAll(true);
            }
        }
        return answer;
    }

    @Export("keep_held_rows")
    private static void keepHeldRows() {
        for (HeldRows rows = HeldRows.first; rows != null; rows = rows.next) {
            rows.survive();
        }
    }

    @Export("contract_create")
    private static void create() {
        Dispatcher self = Generated.dispatcher();
        try {
            self.contract = Generated.invoke(self.constructor, null, null);
            for (Storage.Binding field : self.storage) {
                ((Storage<?, ?>) Generated.invoke(field.member(), self.contract, null)).bind(field);
            }
            if (WatchedField.first != null) {
                WatchedField.first.acceptAll();
            }
        } catch (Throwable e) {
            self.broken = e;
        }
    }

    @Export("contract_call")
    private static void call() {
        Host.connected = true;
        try {
            Generated.dispatcher().dispatch();
        } catch (Throwable e) {
            boolean wrapped = e instanceof ExceptionInInitializerError && e.getCause() != null;
            fail(wrapped ? e.getCause() : e);
        }
    }

    private void dispatch() throws Throwable {
        if (broken != null) {
            throw broken;
        }
        JsonReader input = Host.send(Operation.INPUT, Host.request());
        if (input.isEmpty() || !input.open().hasNext()) {
            return;
        }
        Signature method = method(input.text());
        WatchedField.idle = method.view();
        Object result = Generated.invoke(method.member(), contract, method.readArguments(input));
        finish();
        if (method.result() != null) {
            JsonWriter request = Host.request();
            method.result().write(request, result);
            Host.send(Operation.RETURN, request);
        }
    }

    private void finish() throws Throwable {
        if (Faults.fatal != null) {
            throw Faults.fatal;
        }
        if (WatchedField.first != null && !WatchedField.idle) {
            WatchedField.first.checkAll();
        }
        for (HeldRows rows = HeldRows.first; rows != null; rows = rows.next) {
            rows.writeBack();
        }
    }

    /** Ends the call, so it does not return. */
    static void fail(Throwable thrown) {
        Throwable error = Faults.fatal != null ? Faults.fatal : thrown;
        Class<?> type = error.getClass();
        String name = error instanceof ChainException named ? named.name()
                : (type.getSimpleName().isEmpty() ? type.getSuperclass() : type).getSimpleName();
        String message = error.getMessage();
        Host.send(Operation.FAIL, Host.request().string(name)
                .string(message == null ? "" : message).string(Faults.location(error)));
    }
}
