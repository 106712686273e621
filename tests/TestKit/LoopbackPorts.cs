using System.Net.Sockets;

namespace Actors.TestKit;

/// <summary>
/// Allocates ports for test servers that must keep their port across restarts, or whose address is needed before they
/// start. Other servers can simply listen on port 0.
/// </summary>
/// <remarks>
/// No two tests get the same port, even in different processes. Each process reserves a block of ports by listening on
/// the block's first port. It then hands out each of the block's remaining ports once.
/// </remarks>
public static class LoopbackPorts
{
    // The range lies below the ephemeral ports of every operating system, and below the ports that Orleans.TestingHost
    // uses (from 22,300).
    private const int LowestPort = 12_000;
    private const int BlockCount = 100;
    private const int BlockSize = 100;

    private static readonly Lock s_gate = new();
    private static readonly List<Socket> s_reservations = [];
    private static readonly Queue<int> s_unusedPorts = new();

    public static int Allocate()
    {
        lock (s_gate)
        {
            while (true)
            {
                if (s_unusedPorts.Count == 0)
                {
                    ReserveBlock();
                }

                var port = s_unusedPorts.Dequeue();
                // Bind to check that the port is free, but do not listen. A child process that starts at this moment
                // can inherit the socket, and would keep the port busy if it were listening.
                using var probe = TryBind(port, listen: false);
                if (probe is not null)
                {
                    return port;
                }
            }
        }
    }

    /// <summary>Hands a port back. Only tests that start thousands of servers need to.</summary>
    public static void Release(int port)
    {
        lock (s_gate)
        {
            s_unusedPorts.Enqueue(port);
        }
    }

    private static void ReserveBlock()
    {
        foreach (
            var first in Enumerable.Range(0, BlockCount).Select(block => LowestPort + (block * BlockSize)).Shuffle()
        )
        {
            if (TryBind(first, listen: true) is { } reservation)
            {
                s_reservations.Add(reservation);
                foreach (var port in Enumerable.Range(first + 1, BlockSize - 1))
                {
                    s_unusedPorts.Enqueue(port);
                }

                return;
            }
        }

        throw new InvalidOperationException("All blocks of test ports are in use.");
    }

    private static Socket? TryBind(int port, bool listen)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            if (listen)
            {
                socket.Listen();
            }

            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
