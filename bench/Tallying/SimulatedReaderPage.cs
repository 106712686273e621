using System.Buffers;
using System.Buffers.Text;
using System.Net.WebSockets;

namespace Actors.Bench.Tallying;

/// <summary>
/// A lightweight simulation of a reader page. It sends scans as raw bytes, and parses only the scan numbers from the
/// messages that it receives. This keeps a hundred pages from taking much CPU time away from the API process.
/// </summary>
internal sealed class SimulatedReaderPage(
    ClientWebSocket socket,
    ScanSchedule run,
    Action<int, long>? answered = null,
    Action<int, long>? pushed = null
) : IAsyncDisposable
{
    private const byte RecordSeparator = 0x1E;
    private const int ScanNumberDigits = 12;
    private const int EventIdLength = 36;

    private readonly List<double> _responseTimes = [];
    private readonly List<double> _pushLatencies = [];
    private readonly CancellationTokenSource _stop = new();
    private Task _receiveLoop = Task.CompletedTask;

    /// <summary>
    /// For each scan that this page sent, the milliseconds from its scheduled send time to the response.
    /// </summary>
    public IReadOnlyCollection<double> ResponseTimesMs => _responseTimes;

    /// <summary>
    /// For each scan pushed to this page, the milliseconds from its scheduled send time to its arrival.
    /// </summary>
    public IReadOnlyCollection<double> PushLatenciesMs => _pushLatencies;

    /// <summary>The number of SignalR messages received that contained scan events.</summary>
    public int MessageCount { get; private set; }

    public long BytesReceived { get; private set; }

    public static async Task<SimulatedReaderPage> ConnectAsync(
        Uri server,
        string reader,
        ScanSchedule run,
        Action<int, long>? answered = null,
        Action<int, long>? pushed = null
    )
    {
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(
            new UriBuilder(server)
            {
                Scheme = "ws",
                Path = "/hubs/readers",
                Query = $"reader={reader}&order=arrival",
            }.Uri,
            CancellationToken.None
        );
        var page = new SimulatedReaderPage(socket, run, answered, pushed);
        await page.SendAsync("{\"protocol\":\"json\",\"version\":1}");
        page._receiveLoop = page.ReadAsync();
        return page;
    }

    /// <summary>Sends the scan with this number.</summary>
    public Task ScanAsync(int number, object certificate)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        return SendAsync(
            $$"""{"type":1,"invocationId":"{{number}}","target":"Scan","arguments":[{"certificate":"{{certificate}}","event":"{{run.EventIdPrefix}}{{number:d12}}","timestamp":{{now}},"now":{{now}}}]}"""
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        socket.Abort();
        await _receiveLoop;
        socket.Dispose();
        _stop.Dispose();
    }

    private async Task SendAsync(string record) =>
        await socket.SendAsync(
            Encoding.UTF8.GetBytes(record + (char)RecordSeparator),
            WebSocketMessageType.Text,
            endOfMessage: true,
            _stop.Token
        );

    private async Task ReadAsync()
    {
        var received = new ArrayBufferWriter<byte>(1 << 16);
        try
        {
            while (true)
            {
                var part = await socket.ReceiveAsync(received.GetMemory(1 << 16), _stop.Token);
                received.Advance(part.Count);
                if (part.MessageType == WebSocketMessageType.Close)
                {
                    throw new InvalidOperationException(
                        $"The server closed a page: {Encoding.UTF8.GetString(received.WrittenSpan)}"
                    );
                }

                if (part.EndOfMessage)
                {
                    // Each WebSocket message holds whole SignalR records, so no partial record has to be kept for the
                    // next message.
                    BytesReceived += received.WrittenCount;
                    ParseRecords(received.WrittenSpan, Stopwatch.GetTimestamp());
                    received.ResetWrittenCount();
                }
            }
        }
        catch (Exception exception)
            when (_stop.IsCancellationRequested && exception is OperationCanceledException or WebSocketException)
        {
            // The page was disposed.
        }
    }

    private void ParseRecords(ReadOnlySpan<byte> records, long now)
    {
        while (records.IndexOf(RecordSeparator) is var end and >= 0)
        {
            ParseRecord(records[..end], now);
            records = records[(end + 1)..];
        }
    }

    private void ParseRecord(ReadOnlySpan<byte> record, long now)
    {
        var answer = "{\"type\":3,\"invocationId\":\""u8;
        if (record.StartsWith(answer))
        {
            if (
                !Utf8Parser.TryParse(record[answer.Length..], out int number, out _)
                || record.IndexOf("\"error\":"u8) >= 0
            )
            {
                throw new InvalidOperationException($"A scan failed: {Encoding.UTF8.GetString(record)}");
            }

            _responseTimes.Add(run.GetMillisecondsSinceScheduled(number, now));
            answered?.Invoke(number, now);
        }
        else if (record.StartsWith("{\"type\":1,\"target\":\"Events\""u8))
        {
            MessageCount++;
            ParseEvents(record, now);
        }
    }

    private void ParseEvents(ReadOnlySpan<byte> record, long now)
    {
        var member = "\"event\":\""u8;
        while (record.IndexOf(member) is var at and >= 0)
        {
            record = record[(at + member.Length)..];
            if (
                record.StartsWith(run.EventIdPrefixBytes.Span)
                && Utf8Parser.TryParse(
                    record.Slice(EventIdLength - ScanNumberDigits, ScanNumberDigits),
                    out int number,
                    out _
                )
            )
            {
                _pushLatencies.Add(run.GetMillisecondsSinceScheduled(number, now));
                pushed?.Invoke(number, now);
            }
        }
    }
}
