using System.Net.WebSockets;
using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests valid and corrupted WebSocket frames on a terminal's connection.</summary>
public sealed class TerminalSocketTests
{
    private const int FuzzConnectionCount = 1_000;
    private const int FramesPerConnection = 10;
    private const string HelloMessage = """{"hello":{"ack":true}}""";

    [Fact]
    public async Task Receive_FragmentsWithAPingBetween_ReassemblesTheMessage()
    {
        var (taken, _) = await ReceiveAsync([
            .. BuildFrame(0x01, HelloMessage[..9]),
            .. BuildFrame(0x89, ""),
            .. BuildFrame(0x80, HelloMessage[9..]),
            .. BuildFrame(0x81, HelloMessage),
        ]);

        Assert.Equal(2, taken);
    }

    [Fact]
    public async Task Receive_FuzzedFrames_DeliversMessagesOrClosesTheConnection()
    {
        byte[][] seeds =
        [
            BuildFrame(0x81, HelloMessage),
            BuildFrame(0x81, HelloMessage),
            BuildFrame(0x81, new string(' ', 200) + HelloMessage),
            BuildFrame(0x8A, "pong"),
            BuildFrame(0x89, ""),
            [.. BuildFrame(0x01, HelloMessage[..9]), .. BuildFrame(0x80, HelloMessage[9..])],
            BuildFrame(0x82, "binary"),
            BuildFrame(0x88, ""),
        ];
        var messages = 0L;
        await Parallel.ForAsync(
            0,
            Environment.ProcessorCount,
            TestContext.Current.CancellationToken,
            async (worker, _) =>
            {
                var random = new Random(worker);
                for (var i = worker; i < FuzzConnectionCount; i += Environment.ProcessorCount)
                {
                    // The last two sample frames close the connection, so choose them only rarely.
                    var bytes = Enumerable
                        .Range(0, FramesPerConnection)
                        .SelectMany(_ => seeds[random.Next(random.Next(10) == 0 ? seeds.Length : seeds.Length - 2)])
                        .ToArray();
                    for (var change = random.Next(4); change > 0; change--)
                    {
                        bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
                    }

                    var (taken, end) = await ReceiveAsync(
                        bytes[..(random.Next(4) == 0 ? random.Next(bytes.Length) : bytes.Length)]
                    );
                    Assert.True(end is null or WebSocketException or OperationCanceledException, end?.ToString());
                    Interlocked.Add(ref messages, taken);
                }
            }
        );

        Assert.InRange(messages, FuzzConnectionCount, FuzzConnectionCount * FramesPerConnection);
    }

    private static async Task<(int Taken, Exception? End)> ReceiveAsync(byte[] bytes)
    {
        using var socket = new TerminalSocket(
            "hall",
            grain: null!,
            new PingableStream(new ReplayStream(bytes), TimeProvider.System),
            prefix: "",
            TimeProvider.System
        );
        var taken = 0;
        try
        {
            await socket.RunReceiveLoopAsync(_ =>
            {
                taken++;
                return Task.CompletedTask;
            });
            return (taken, null);
        }
        catch (Exception end) when (end is not OutOfMemoryException)
        {
            return (taken, end);
        }
    }

    /// <summary>Builds a client frame (RFC 6455, 5.2), masked with zeros.</summary>
    private static byte[] BuildFrame(byte head, string text)
    {
        var content = Encoding.UTF8.GetBytes(text);
        byte[] length =
            content.Length < 126
                ? [(byte)(0x80 | content.Length)]
                : [0x80 | 126, (byte)(content.Length >> 8), (byte)content.Length];
        return [head, .. length, 0, 0, 0, 0, .. content];
    }

    /// <summary>A stream that replays the given bytes and discards writes.</summary>
    private sealed class ReplayStream(byte[] bytes) : MemoryStream(bytes, writable: false)
    {
        public override bool CanWrite => true;

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => ValueTask.CompletedTask;

        public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
