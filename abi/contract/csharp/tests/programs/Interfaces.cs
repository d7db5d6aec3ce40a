// SPDX-License-Identifier: Apache-2.0
using System;

namespace Interfaces
{
    interface INamed { string Name(); }
    interface IGreeter : INamed { string Greet(); }
    interface ILoud { string Greet(); }
    class Plain { public string Name() => "plain"; }
    class Greeter : Plain, IGreeter, ILoud
    {
        public virtual string Greet() => "hello " + Name();
        string ILoud.Greet() => "HELLO";
    }

    class Polite : Greeter { public override string Greet() => "good day"; }
    class Again : Greeter, IGreeter { public new string Greet() => "again"; }
    class Hider : Greeter { public new virtual string Greet() => "hider"; }
    class Deeper : Hider { public override string Greet() => "deeper"; }

    static class Program
    {
        static void Main()
        {
            foreach (Greeter g in new[] { new Greeter(), new Polite(), new Again(), new Hider(), new Deeper() })
                Console.WriteLine($"{g.Greet()}|{((IGreeter)g).Greet()}|{((ILoud)g).Greet()}|{((INamed)g).Name()}|{(g as Hider)?.Greet()}");
        }
    }
}
