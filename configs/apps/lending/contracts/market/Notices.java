// SPDX-License-Identifier: Apache-2.0
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Event;

/**
 * The events that tell people what has happened to them. A node gives a customer an event only if
 * one of its own fields is that customer's address, so each names all who may know its content.
 */
final class Notices {
    record QuoteReceived(long id, Address borrower, Address lender, int annualRate)
            implements Event {}

    record QuoteWithdrawn(long id, Address borrower, Address lender) implements Event {}

    /** The request has ended, and this quote was not taken. */
    record QuoteReturned(long id, Address lender) implements Event {}

    /** The request has ended without a loan. */
    record Lapsed(long id, Address borrower) implements Event {}

    /** Less than the amount arrives if the currency burns. */
    record PaidOut(long id, Address borrower, Address lender, Amount amount, Asset currency,
            Amount arrived) implements Event {}

    record PaymentMade(long id, Address borrower, Address lender, Amount amount, Asset currency)
            implements Event {}

    record InstalmentDue(long id, Address borrower, Amount amount, Asset currency, long due)
            implements Event {}

    record InstalmentLate(long id, Address borrower, Address lender, Amount fee, Asset currency)
            implements Event {}

    record Defaulted(long id, Address borrower, Address lender, Amount principal, Asset currency)
            implements Event {}

    record PayerAllowed(Address borrower, Address payer, boolean isAllowed) implements Event {}

    record Suspension(Address account, boolean isSuspended) implements Event {}

    // All customers get the following, so they say nothing about a borrower.

    /** Tells lenders to read the open requests again. */
    record Listed(long id, boolean isOpen) implements Event {}

    record TermsChanged(Address lender) implements Event {}

    record AssetAccepted(Asset asset) implements Event {}

    private Notices() {}
}
