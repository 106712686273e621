using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace Actors.Bench.SignUps;

/// <summary>
/// An SMTP server that accepts everything. The tests' server delays each connection and parses each email, so it would
/// set the pace of a rush.
/// </summary>
internal sealed class MailSink : IDisposable
{
    /// <summary>Requests to confirm go first, so another email can wait for the whole rush.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<string, Channel<string>> _mailboxes = new(StringComparer.Ordinal);

    private int _connections;

    public MailSink()
    {
        _listener.Start();
        ListenAsync().Ignore();
    }

    /// <summary>How long each reply takes, as on the way to a provider.</summary>
    public TimeSpan ReplyDelay { get; set; }

    /// <summary>The number of connections that were opened so far.</summary>
    public int Connections => _connections;

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>The arguments that make an API process send its emails here.</summary>
    public string[] Settings =>
        ["--Mail:Host=127.0.0.1", $"--Mail:Port={Port}", "--Mail:Security=none", "--Mail:From=library@example.org"];

    /// <summary>Waits for the next email to an address, and returns it without its soft line breaks.</summary>
    public Task<string> ReceiveAsync(string address) =>
        GetMailbox(address).Reader.ReadAsync().AsTask().WaitAsync(s_timeout, TimeProvider.System);

    public void Dispose() => _listener.Dispose();

    private static async Task<string> ReadContentAsync(StreamReader reader)
    {
        var content = new StringBuilder();
        while (await reader.ReadLineAsync() is { } line and not ".")
        {
            content.Append(line.EndsWith('=') ? line[..^1] : $"{line}\n");
        }

        return content.ToString();
    }

    private Channel<string> GetMailbox(string address) =>
        _mailboxes.GetOrAdd(address, _ => Channel.CreateUnbounded<string>());

    private async Task ListenAsync()
    {
        while (true)
        {
            var client = await _listener.AcceptTcpClientAsync();
            Interlocked.Increment(ref _connections);
            ServeAsync(client).Ignore();
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using var connection = client;
        connection.NoDelay = true;
        using var reader = new StreamReader(connection.GetStream());
        await using var writer = new StreamWriter(connection.GetStream()) { AutoFlush = true, NewLine = "\r\n" };
        await ReplyAsync(writer, "220 Ready");
        var recipient = "";
        while (await reader.ReadLineAsync() is { } command)
        {
            if (command.StartsWith("RCPT", StringComparison.Ordinal))
            {
                recipient = command.Split('<', '>')[1];
            }
            else if (command == "DATA")
            {
                await ReplyAsync(writer, "354 Continue");
                await GetMailbox(recipient).Writer.WriteAsync(await ReadContentAsync(reader));
            }

            await ReplyAsync(writer, command == "QUIT" ? "221 Bye" : "250 OK");
        }
    }

    private async Task ReplyAsync(StreamWriter writer, string reply)
    {
        await Task.Delay(ReplyDelay, TimeProvider.System);
        await writer.WriteLineAsync(reply);
    }
}
