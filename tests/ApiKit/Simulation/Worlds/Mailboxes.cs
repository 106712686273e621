using System.Collections.Concurrent;
using System.Net.Sockets;
using MimeKit;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// Receives a world's emails by SMTP. Unlike <see cref="MailServer"/>, which is another process, it records an email
/// before it acknowledges it. After settling, an email that is not here was therefore not sent.
/// </summary>
internal sealed class Mailboxes : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private readonly ConcurrentQueue<Email> _emails = new();
    private readonly TimeProvider _time;

    public Mailboxes(TimeProvider time)
    {
        _time = time;
        _listener.Start();
        AcceptAsync().Ignore();
    }

    /// <summary>The settings that make an API send its emails here.</summary>
    public string[] Settings =>
        [
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={((IPEndPoint)_listener.LocalEndpoint).Port}",
            "--Mail:Security=None",
            "--Mail:From=desk@example.org",
        ];

    /// <summary>Whether the server turns connections away, and ends those that are open.</summary>
    public bool IsDown { get; set; }

    /// <summary>The emails in the order of their arrival.</summary>
    public IReadOnlyCollection<Email> All => _emails;

    public IEnumerable<Email> To(string address) =>
        _emails.Where(email => email.To.Equals(address, StringComparison.OrdinalIgnoreCase));

    public void Dispose() => _listener.Dispose();

    private static async Task<MimeMessage> ReadMessageAsync(StreamReader reader)
    {
        var text = new StringBuilder();
        while (await reader.ReadLineAsync() is { } line and not ".")
        {
            text.Append(line.StartsWith('.') ? line[1..] : line).Append("\r\n");
        }

        using var bytes = new MemoryStream(Encoding.Latin1.GetBytes(text.ToString()));
        return await MimeMessage.LoadAsync(bytes);
    }

    /// <summary>Ends with an exception when the listener is disposed.</summary>
    private async Task AcceptAsync()
    {
        while (true)
        {
            ServeAsync(await _listener.AcceptSocketAsync()).Ignore();
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var reader = new StreamReader(stream, Encoding.Latin1);
        await ReplyAsync(IsDown ? "421 Service not available" : "220 Ready");
        var recipient = "";
        while (await reader.ReadLineAsync() is { } command)
        {
            if (IsDown)
            {
                await ReplyAsync("421 Service not available");
                return;
            }

            if (command.StartsWith("RCPT", StringComparison.Ordinal))
            {
                recipient = command.Split('<', '>')[1];
            }
            else if (command is "DATA")
            {
                await ReplyAsync("354 Continue");
                _emails.Enqueue(new(recipient, _time.GetUtcNow(), await ReadMessageAsync(reader)));
            }

            await ReplyAsync(command is "QUIT" ? "221 Bye" : "250 OK");
        }

        ValueTask ReplyAsync(string line) => stream.WriteAsync(Encoding.ASCII.GetBytes($"{line}\r\n"));
    }
}
