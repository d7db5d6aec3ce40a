// SPDX-License-Identifier: Apache-2.0
using System.Text;
using VTChain.Client;

/// <summary>A parser refuses damaged input with its own exception, or reads it faithfully.</summary>
static class Fuzz
{
    public static async Task RunAsync(int rounds, Random random)
    {
        var key = new Key(Enumerable.Repeat<byte>(7, 32).ToArray());
        var offer = new TxSponsor { Budget = 9, FeeMax = 1, AccountMax = 2, Role = "a", Contracts = [key.Address] };
        var signed = await Transaction.SignAsync(key, offer, new(ChainClient.TokenAsset, 1, 2, 3, 4));
        Key[] members = [.. new byte[] { 7, 8 }.Select(b => new Key([.. Enumerable.Repeat(b, 32)], SignatureScheme.Ed25519))];
        var account = new MultisigAccount(members.Select(m => Convert.ToHexString(m.PublicKey.Span)), 1, SignatureScheme.Ed25519);
        var envelope = Envelope.Of(ChainClient.TokenAsset, TransactionRequestId.OfKey("order", 5), 3, 4);
        var proposal = Proposal.Create(account, offer, envelope);
        var signature = await proposal.SignAsync(members[1]);
        var joint = await Transaction.SignAsync(account.CreateSigner(members[1..]), offer, envelope);
        Checks.Same((proposal.Combine([signature]), proposal.Transaction.Envelope), (joint, envelope));
        Checks.Same(MultisigAccount.Parse(account.Export()).Address, account.Address);
        for (var round = 0; round < rounds; round++)
        {
            Try(Encoding.UTF8.GetBytes(key.Export(null)), data =>
                Checks.Same(Key.Parse(Encoding.UTF8.GetString(data)).Address, key.Address));
            Try(Encoding.UTF8.GetBytes(key.Address), data =>
                Checks.Same(Addresses.Format(Addresses.Parse(Encoding.UTF8.GetString(data))), key.Address));
            Try("-1234.5600"u8.ToArray(), data =>
            {
                var text = Encoding.UTF8.GetString(data);
                Checks.Same((decimal)BigDecimal.Parse(text), decimal.Parse(text, Checks.Invariant));
            });
            Try(Convert.FromHexString(signed.Raw), data =>
            {
                var read = Transaction.Decode(Convert.ToHexString(data));
                Checks.Same(read.Id == signed.Id, signed.Raw.StartsWith(Convert.ToHexStringLower(data[..^68])));
                if (read.Payload is not null)
                    Checks.Same(Convert.ToHexString(read.Payload.Encode()), Convert.ToHexString(read.PayloadBytes.Span));
            });
            Try(Encoding.UTF8.GetBytes(proposal.Export()), data =>
                Checks.Same(Proposal.Parse(Encoding.UTF8.GetString(data)).Combine([signature]), joint));
            Try(Encoding.UTF8.GetBytes(signature.Export()), data =>
                Checks.Same(proposal.Combine([MemberSignature.Parse(Encoding.UTF8.GetString(data))]), joint));
            var type = ChainRecord.Types[random.Next(ChainRecord.Types.Count)];
            Try(random.GetItems<byte>([0, 0, 0, 0, 1], random.Next(120)), data =>
                Checks.Same(Convert.ToHexString(ChainRecord.Decode(type, data).Encode()), Convert.ToHexString(data)));
        }
        Console.WriteLine($"ok: {rounds} damaged inputs for each parser");

        void Try(byte[] valid, Action<byte[]> parse)
        {
            var at = random.Next(valid.Length + 1);
            byte[] damaged = [.. valid[..at], .. random.GetItems("\0\u0001\n-.019aQqé"u8, random.Next(2)),
                .. valid.Skip(at + random.Next(2))];
            try
            {
                parse(damaged);
            }
            catch (Exception error) when (error is not InputException)
            {
                throw new InvalidOperationException($"the input was {Convert.ToHexString(damaged)}", error);
            }
            catch (InputException)
            {
                // Refusing is correct.
            }
        }
    }
}
