// SPDX-License-Identifier: Apache-2.0
using System;

namespace CustomExceptions
{
    class BankException : Exception
    {
        public BankException(string message, Exception inner = null) : base(message, inner) { }
    }

    class OverdraftException : BankException
    {
        public OverdraftException(decimal missing) : base("overdraft") { Missing = missing; }
        public decimal Missing { get; }
        public override string Message => base.Message + " by " + Missing;
    }

    class Silent : Exception { }

    static class Program
    {
        static void Main()
        {
            try
            {
                try
                {
                    try { throw new OverdraftException(12.50m); }
                    catch (BankException e) { e.Data["account"] = 7; throw; }
                }
                catch (OverdraftException e) { throw new BankException("payment failed", e); }
            }
            catch (Exception e)
            {
                Console.WriteLine($"{e.Message}: {e.InnerException.Message} {e.GetBaseException().Data["account"]}");
            }
            Console.WriteLine(new Silent().Message + new BankException("never thrown"));
            Console.WriteLine(new AggregateException(new Silent(), new FormatException()).InnerExceptions.Count);
        }
    }
}
