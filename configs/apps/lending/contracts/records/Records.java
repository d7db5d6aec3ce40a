// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.Contract;
import vtchain.Event;
import vtchain.StorageMap;
import vtchain.View;

/** Says which private file holds a borrower's record, and what its provider attests about it. */
@Contract
public class Records {
    private static final int BAND_MAX = 3;
    private static final int PROVIDERS_MAX = 32;
    private static final int NAME_MAX = 60;
    private static final int FILE_ID_BYTES = 32;
    private static final long VALID_MS = 180 * 86_400_000L;
    private static final int PAGE = 40;
    /** After its prefix, the address of nobody has only zeros. */
    private static final String ZEROS = "qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq";
    private static final int PREFIX_LENGTH = 3;

    /** Bands from 0 to 3. Whoever runs a node sees them, so they hold no exact value. */
    record Figures(int income, int employment, int debt, int missed) {}

    record Attestation(byte[] file, Figures figures, long time, long expires) {}

    record Consent(Address provider, long since, Optional<Attestation> attestation) {
        Consent with(Optional<Attestation> next) {
            return new Consent(provider, since, next);
        }
    }

    record Provider(Address address, String name) {}

    record Status(Optional<Consent> consent, Optional<byte[]> file) {}

    record Custody(Address provider, Address subject) {}

    record ProviderListed(Address provider, boolean isListed) implements Event {}

    record ConsentChanged(Address subject, Optional<Address> provider) implements Event {}

    record Attested(Address subject, Address provider, byte[] file) implements Event {}

    /** Names the provider, who must now erase the file. */
    record ConsentEnded(Address subject, Address provider) implements Event {}

    record Forgotten(Address subject, Address provider) implements Event {}

    record MarketNamed(Address market) implements Event {}

    static class NotAllowed extends RuntimeException {
        NotAllowed(String why) {
            super(why);
        }
    }

    static class NotCertified extends RuntimeException {
        NotCertified(Address account, String role) {
            super(account + " has no valid certificate as a " + role + "; ask the registrar");
        }
    }

    static class BadInput extends RuntimeException {
        BadInput(String why) {
            super(why);
        }
    }

    private final Cell<Address> operator = new Cell<>();
    private final StorageMap<Address, String> providers = new StorageMap<>();
    private final StorageMap<Address, Consent> consents = new StorageMap<>();
    /** It outlasts a consent, so that the provider still finds the file that it must erase. */
    private final StorageMap<Custody, byte[]> files = new StorageMap<>();
    /** Those whose consent or file a provider has. */
    private final StorageMap<Custody, Boolean> subjects = new StorageMap<>();
    /** The one contract that may read bands. */
    private final Cell<Address> market = new Cell<>();

    /** Makes the caller the operator. */
    public void init() {
        operator.set(Chain.caller());
    }

    /** Lets only this contract read bands. Only the operator may. */
    public void setMarket(Address contract) {
        requireOperator();
        market.set(contract);
        Chain.emit(new MarketNamed(contract));
    }

    /** A new market calls this. It counts only once, and only before a provider is listed. */
    public void introduce() {
        if (market.find().isEmpty() && providers().isEmpty()) {
            market.set(Chain.caller());
            Chain.emit(new MarketNamed(Chain.caller()));
        }
    }

    /** Lets a certified provider attest records. Only the operator may. */
    public void listProvider(Address provider, String name) {
        requireOperator();
        requireRole(provider, "provider");
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw new BadInput("a name has 1 to " + NAME_MAX + " characters");
        }
        providers.put(provider, name);
        if (providers().size() > PROVIDERS_MAX) {
            throw new BadInput("there can be " + PROVIDERS_MAX + " providers; remove one first");
        }
        Chain.emit(new ProviderListed(provider, true));
    }

    /** Removes a provider, whose attestations then no longer count. Only the operator may. */
    public void removeProvider(Address provider) {
        requireOperator();
        providers.remove(provider);
        Chain.emit(new ProviderListed(provider, false));
    }

    /** Allows one provider to store the caller's record and to publish its bands. */
    public void consent(Address provider) {
        requireRole(Chain.caller(), "borrower");
        requireProvider(provider);
        if (consentTo(provider, Chain.caller()).isEmpty()) {
            endConsent(Chain.caller());
            consents.put(Chain.caller(), new Consent(provider, Chain.time(), Optional.empty()));
            Chain.emit(new ConsentChanged(Chain.caller(), Optional.of(provider)));
        }
        subjects.put(new Custody(provider, Chain.caller()), true);
    }

    /** Ends the caller's consent, and deletes the bands from the state. Old blocks keep them. */
    public void withdrawConsent() {
        endConsent(Chain.caller());
        Chain.emit(new ConsentChanged(Chain.caller(), Optional.empty()));
    }

    /** Records a subject's file and bands. Only the provider that has the consent may. */
    public void attest(Address subject, byte[] file, Figures figures) {
        Address provider = Chain.caller();
        requireProvider(provider);
        Consent consent = consentTo(provider, subject).orElseThrow(
                () -> new NotAllowed(subject + " has not given this provider consent"));
        if (file.length != FILE_ID_BYTES) {
            throw new BadInput("a file's id has " + FILE_ID_BYTES + " bytes");
        }
        int[] bands = {figures.income, figures.employment, figures.debt, figures.missed};
        for (int band : bands) {
            if (band < 0 || band > BAND_MAX) {
                throw new BadInput("a figure is a band from 0 to " + BAND_MAX + ", not a value");
            }
        }
        var attestation = new Attestation(file, figures, Chain.time(), Chain.time() + VALID_MS);
        consents.put(subject, consent.with(Optional.of(attestation)));
        files.put(new Custody(provider, subject), file);
        subjects.put(new Custody(provider, subject), true);
        Chain.emit(new Attested(subject, provider, file));
    }

    /** Notes that the calling provider has erased the subject's file. */
    public void forget(Address subject) {
        Custody custody = new Custody(Chain.caller(), subject);
        if (files.containsKey(custody)) {
            files.remove(custody);
            Chain.emit(new Forgotten(subject, custody.provider));
        }
        consentTo(custody.provider, subject).ifPresentOrElse(
                consent -> consents.put(subject, consent.with(Optional.empty())),
                () -> subjects.remove(custody));
    }

    @View
    public List<Provider> providers() {
        List<Provider> all = new ArrayList<>();
        for (var entry : providers.entries()) {
            all.add(new Provider(entry.getKey(), entry.getValue()));
        }
        return all;
    }

    /** The contract that may read bands. Records of version 1.0 have none until it is set. */
    @View
    public Optional<Address> reader() {
        return market.find();
    }

    /** A page of those whose consent or file a provider has, after this one. */
    @View
    public List<Address> subjectsOf(Address provider, Optional<Address> after) {
        requireAccess(sees(provider));
        Custody last = after.map(subject -> new Custody(provider, subject)).orElse(null);
        List<Address> page = new ArrayList<>();
        for (var entry : subjects.page(last, PAGE, provider)) {
            page.add(entry.getKey().subject);
        }
        return page;
    }

    @View
    public Optional<Consent> consentOf(Address subject) {
        requireAccess(seesRecordOf(subject));
        return consents.find(subject);
    }

    /** The consent that a provider has, and the last file that it has not erased. */
    @View
    public Status status(Address provider, Address subject) {
        requireAccess(sees(provider) || sees(subject));
        return new Status(consentTo(provider, subject), files.find(new Custody(provider, subject)));
    }

    /** The bands, while they have not expired and their provider is listed and certified. */
    @View
    public Optional<Figures> figuresOf(Address subject) {
        requireAccess(isMarket() || seesRecordOf(subject));
        return consents.find(subject)
                .filter(consent -> providers.containsKey(consent.provider)
                        && Chain.roles(consent.provider).contains("provider"))
                .flatMap(Consent::attestation)
                .filter(attestation -> Chain.time() < attestation.expires)
                .map(Attestation::figures);
    }

    /** The id of the subject's private file. */
    @View
    public Optional<byte[]> fileOf(Address subject) {
        requireAccess(isMarket() || seesRecordOf(subject));
        return consents.find(subject).flatMap(Consent::attestation).map(Attestation::file);
    }

    private void endConsent(Address subject) {
        consents.find(subject).ifPresent(old -> {
            Custody custody = new Custody(old.provider, subject);
            consents.remove(subject);
            if (files.containsKey(custody)) {
                subjects.put(custody, true);
            } else {
                subjects.remove(custody);
            }
            Chain.emit(new ConsentEnded(subject, old.provider));
        });
    }

    private boolean isMarket() {
        return market.find().filter(Chain.caller()::equals).isPresent();
    }

    private boolean seesRecordOf(Address subject) {
        return sees(subject) || consentTo(Chain.caller(), subject).isPresent();
    }

    /**
     * Whether the caller is this account, the operator or an auditor. A node runs a query as nobody
     * only for those with the right "read", who can read the storage anyway.
     */
    private boolean sees(Address account) {
        Address caller = Chain.caller();
        return caller.equals(account) || caller.equals(operator.get())
                || Chain.roles(caller).contains("auditor")
                || caller.text().startsWith(ZEROS, PREFIX_LENGTH);
    }

    /** The refusal is the same whatever it hides. */
    private static void requireAccess(boolean isAllowed) {
        if (!isAllowed) {
            throw new NotAllowed("only those whom this concerns and auditors have access");
        }
    }

    private Optional<Consent> consentTo(Address provider, Address subject) {
        return consents.find(subject).filter(consent -> consent.provider.equals(provider));
    }

    private void requireOperator() {
        if (!Chain.caller().equals(operator.get())) {
            throw new NotAllowed("only the operator may do this");
        }
    }

    private void requireProvider(Address provider) {
        if (!providers.containsKey(provider)) {
            throw new NotAllowed(provider + " is not a listed provider");
        }
        requireRole(provider, "provider");
    }

    private static void requireRole(Address account, String role) {
        if (!Chain.roles(account).contains(role)) {
            throw new NotCertified(account, role);
        }
    }
}
