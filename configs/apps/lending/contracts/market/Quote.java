// SPDX-License-Identifier: Apache-2.0
import vtchain.Address;

/** A lender's binding offer for one request. The market holds its funds. */
record Quote(Address lender, int rate, int feeRate, Plan.Cost cost, Vault.Funds funds) {}
