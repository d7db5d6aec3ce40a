// SPDX-License-Identifier: Apache-2.0
using System;

namespace Events
{
    class PriceEventArgs : EventArgs { public int Price { get; set; } }
    class Ticker
    {
        public event EventHandler<PriceEventArgs> Changed;
        public void Set(int price) => Changed?.Invoke(this, new PriceEventArgs { Price = price });
    }

    static class Program
    {
        static void Audit(object sender, PriceEventArgs e) => Console.WriteLine("audit " + e.Price);

        static void Main()
        {
            var ticker = new Ticker();
            ticker.Set(1);
            ticker.Changed += Audit;
            ticker.Changed += (sender, e) => Console.WriteLine("lambda " + e.Price++);
            ticker.Changed += Audit;
            ticker.Set(2);
            ticker.Changed -= Audit;
            ticker.Changed -= Audit;
            ticker.Set(5);
        }
    }
}
