// SPDX-License-Identifier: Apache-2.0
using System;
using VTChain;

public struct Moved
{
    public long Left;
}

public class Closed
{
    public Closed(int key) { Key = key; }

    public int Key { get; set; }
}

/// <summary>Effects that the build can tell are lost. A comment has a part of the message for each.</summary>
[Contract]
public class Lost
{
    public void Announce(int key)
    {
        var moved = new Moved { Left = Chain.Height }; // this Moved is never used
        new Closed(key); // this Closed is never used
        var closed = new Closed(key); // this Closed is never used
        closed.Key = 2;
        if (key < 0)
            new ArgumentException("The key is negative."); // this ArgumentException is never thrown
    }

    public void Right(long left) => Chain.Emit(new Moved { Left = left });
}
