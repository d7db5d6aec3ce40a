// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Enums
{
    enum Status { Draft, Sent = 5, Paid, Void = -1 }
    [Flags] enum Rights : byte { None = 0, Read = 1, Write = 2, Admin = 128, Edit = Read | Write }
    enum Huge : ulong { Top = ulong.MaxValue, One = 1 }

    static class Program
    {
        static void Main()
        {
            Console.WriteLine($"{Status.Paid} {(int)Status.Paid} {(Status)3} {Status.Void:D} {Status.Sent:X} {Huge.Top} {DayOfWeek.Friday}");
            Console.WriteLine($"{Rights.Read | Rights.Admin}; {Rights.Edit}; {(Rights)0}; {(Rights)8}; {Rights.Edit.HasFlag(Rights.Write)}");
            foreach (Status s in Enum.GetValues(typeof(Status))) Console.Write(s + "=" + Convert.ToInt32(s) + " ");
            Console.WriteLine(string.Join(",", Enum.GetNames(typeof(Rights))));
            Console.WriteLine(Enum.Parse(typeof(Rights), "Read, Admin") + " " + Enum.IsDefined(typeof(Status), 6) + Enum.IsDefined(typeof(Status), "x"));
            Console.WriteLine(Enum.TryParse("paid", true, out Status parsed) + " " + parsed + " " + Enum.TryParse("paid", out parsed));
            try { Enum.Parse(typeof(Status), "Lost"); } catch (ArgumentException e) { Console.WriteLine(e.Message); }
            var order = new List<Status> { Status.Paid, Status.Void, Status.Draft };
            order.Sort();
            Console.WriteLine(string.Join("<", order) + Status.Paid.CompareTo(Status.Sent) + Status.Paid.Equals(6) + (int)(object)Status.Sent);
            Console.WriteLine(Enum.GetValues(typeof(Status)).Cast<Status>().Max() + Enum.GetName(typeof(Status), 5));
        }
    }
}
