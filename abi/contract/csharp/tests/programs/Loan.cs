// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Loan
{
    static class Program
    {
        static void Main()
        {
            decimal balance = 10000m, rate = 0.065m / 12, growth = 1;
            for (int i = 0; i < 6; i++) growth *= 1 + rate;
            decimal payment = Math.Round(balance * rate * growth / (growth - 1), 2);
            for (var due = new DateTime(2024, 1, 31); balance > 0; due = due.AddMonths(1))
            {
                decimal interest = Math.Round(balance * rate, 2), paid = Math.Min(payment, balance + interest);
                balance += interest - paid;
                Console.WriteLine($"{due:yyyy-MM-dd} {paid,10:N2} {interest,7} {balance,10:N2}");
            }
        }
    }
}
