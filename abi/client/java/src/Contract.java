// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * A contract, called through its interface. It is immutable, and threads may share it. README.md
 * lists the Java type of each type of the contract ABI.
 */
public final class Contract {
    /** An event that the contract emitted. */
    public record Emitted(String name, Map<String, Object> fields) {}

    /** The events of one transaction or timer, with an id for {@link EventOptions#after}. */
    public record Emissions(String id, List<Emitted> events) {}

    /** A call that is final. {@code result} is null if the method returns nothing. */
    public record CallResult(Object result, List<Emitted> events, Outcome outcome) {}

    // The outcomes of a run.
    private static final int DONE = 0;
    private static final int REVERTED = 1;
    private static final int NO_GAS = 2;

    /** What goes with each transaction. The amount is in smallest units. */
    private record Terms(SendOptions options, String asset, BigInteger amount) {
        static final Terms DEFAULT = new Terms(SendOptions.DEFAULT, Amounts.TOKEN, BigInteger.ZERO);
    }

    private final Client client;
    private final String address;
    private final ContractInterface declared;
    private final Terms terms;

    private Contract(Client client, String address, ContractInterface declared, Terms terms) {
        this.client = client;
        this.address = address;
        this.declared = declared;
        this.terms = terms;
    }

    /** Fetches the interface from the chain. */
    public static Contract at(Client client, String address) {
        Api.ContractGetResult found = client.rpc().contractGet(address).count(1).send();
        if ("retired".equalsIgnoreCase(String.valueOf(found.status()))) {
            throw new InputException("the contract " + address + " is retired, so it has no"
                    + " interface; to learn the outcome of an earlier call, look its request id up"
                    + " with the method ledger.request");
        }
        if (!(found.interface_() instanceof JsonObject declared)) {
            throw new InputException("the contract " + address + " has no interface");
        }
        return new Contract(client, found.contract(),
                ContractInterface.convert(declared, ContractInterface.class), Terms.DEFAULT);
    }

    /**
     * Uploads a package from {@code vtchain contract build}, and runs its {@code init}. If the
     * package needs a runtime, pass that to {@link Uploads#upload} first.
     */
    public static Contract deploy(
            Client client, Signer signer, Bytes code, SendOptions options, Object... args) {
        String text = Ledger.Package.decode(code).interface_();
        if (text.isEmpty()) {
            throw new InputException("the package has no interface");
        }
        ContractInterface declared = Json.parse(text, ContractInterface.class);
        boolean hasInit =
                args.length > 0 || ContractInterface.find(declared.methods(), "init").isPresent();
        String input = hasInit ? CanonicalInput.of(client, declared, "init", args) : "";
        var payload = Ledger.TxInvoke.ofDeploy(
                Uploads.upload(client, signer, code), Amounts.TOKEN, BigInteger.ZERO, input);
        Outcome outcome = client.send(signer, payload, options);
        // A node may have pruned the run of a repeated deployment, whose id gives the address.
        String address = outcome.repeated() && outcome.run() == null
                ? Addresses.ofContract(outcome.id()) : runOf(outcome).contract();
        return new Contract(client, address, declared, Terms.DEFAULT);
    }

    public String address() {
        return address;
    }

    /** Returns a copy whose calls use these options. */
    public Contract withOptions(SendOptions options) {
        return new Contract(
                client, address, declared, new Terms(options, terms.asset(), terms.amount()));
    }

    /** Returns a copy that pays whole units of an asset with each call. */
    public Contract withPayment(BigDecimal amount, String asset) {
        return new Contract(client, address, declared,
                new Terms(terms.options(), client.asset(asset).id(), client.units(amount, asset)));
    }

    /** Runs a view on a node, without a transaction and without a caller. */
    public Object view(String method, Object... args) {
        return result(method, ask(null, method, args));
    }

    /** Runs a method in a transaction, and waits for finality. */
    public CallResult call(Signer signer, String method, Object... args) {
        Outcome outcome = client.send(signer, action(method, args), terms.options());
        return new CallResult(result(method, runOf(outcome)), eventsOf(outcome.run()), outcome);
    }

    /** Describes a call, to be sent as one of several actions. */
    public Ledger.TxInvoke action(String method, Object... args) {
        return Ledger.TxInvoke.ofCall(address, terms.asset(), terms.amount(),
                CanonicalInput.of(client, declared, declared.method(method).name(), args));
    }

    /**
     * Implements a Java interface whose methods have the names of the contract's. A view runs on a
     * node with the signer as its caller, and any other method in a transaction.
     *
     * @param signer It may be null if only views are called.
     */
    public <T> T bind(Class<T> type, Signer signer) {
        InvocationHandler handler = (proxy, method, args) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, args);
            }
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == args[0] : method.invoke(this);
            }
            return invoke(signer, method, args == null ? new Object[0] : args);
        };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Subscribes to this contract's events, also those of timers. The caller closes it. */
    public Subscription<Emissions> events(EventOptions options) {
        var kinds = List.of(Event.Kind.TRANSACTION, Event.Kind.TIMER);
        return client.subscribe(options, kinds, event -> event.run()
                .map(run -> new Emissions(event.id(), eventsOf(run)))
                .filter(emissions -> !emissions.events().isEmpty()));
    }

    /** Decodes the events that this contract emitted in a run. */
    public List<Emitted> eventsOf(Api.Run run) {
        Bytes own = Addresses.parse(address);
        return run.events().stream()
                .filter(event -> Addresses.parse(event.contract()).equals(own))
                .map(event -> toEmitted(jsonOf(event.data()).getAsJsonArray()))
                .toList();
    }

    @Override
    public String toString() {
        return declared.name() + "[" + address + "]";
    }

    private Object invoke(Signer signer, Method method, Object[] args) {
        String name = method.getName();
        boolean isView = declared.method(name).view();
        if (!isView && signer == null) {
            throw new InputException(name + " is no view, so it needs a signer");
        }
        Api.Run run = isView ? ask(signer == null ? null : signer.address(), name, args)
                : runOf(client.send(signer, action(name, args), terms.options()));
        return method.getReturnType() == void.class ? null
                : ContractInterface.convert(jsonOf(run.output()), method.getGenericReturnType());
    }

    private String input(String method, Object[] args) {
        return ContractInterface.input(declared.method(method).name(), args);
    }

    private Api.Run ask(String caller, String method, Object[] args) {
        Api.Run run = client.rpc().contractAsk(address).caller(caller)
                .input(Bytes.fromText(input(method, args)).toString()).send();
        String code = switch ((int) run.outcome()) {
            case DONE -> "done";
            case REVERTED -> "run_reverted";
            case NO_GAS -> "run_no_gas";
            default -> "run_failed";
        };
        ExecutionException.check(code, run.text(), run, null);
        return run;
    }

    private Object result(String method, Api.Run run) {
        return declared.decode(declared.method(method).returns(), jsonOf(run.output()));
    }

    private Emitted toEmitted(JsonArray data) {
        String name = data.get(0).getAsString();
        return new Emitted(name, declared.decodeFields(
                ContractInterface.find(declared.events(), name), data.get(1).getAsJsonObject()));
    }

    private static Api.Run runOf(Outcome outcome) {
        if (outcome.run() == null) {
            throw new RpcException("transaction " + outcome.id() + " has succeeded, but the node no"
                    + " longer has its result; ask an archive", Api.ErrorCode.PRUNED, null);
        }
        return outcome.run();
    }

    private static JsonElement jsonOf(String hex) {
        return Json.tree(Bytes.fromHex(hex).toText());
    }
}
