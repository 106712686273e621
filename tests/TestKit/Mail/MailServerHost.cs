using System.Diagnostics;
using System.Threading.Channels;

namespace Actors.TestKit;

/// <summary>The Node.js process that runs every <see cref="MailServer"/>. It exits with the test process.</summary>
internal sealed class MailServerHost
{
    private static readonly Lazy<MailServerHost> s_shared = new(() => new MailServerHost());

    private readonly Process _process = Node.Start("tests/node/mail-server.mjs");
    private readonly ConcurrentDictionary<Guid, Channel<JsonNode>> _servers = new();
    private readonly Lock _gate = new();

    private MailServerHost() => _ = DispatchAsync();

    public static MailServerHost Shared => s_shared.Value;

    /// <summary>
    /// Starts an SMTP server. The returned channel yields the server's port and then each mail that it receives, and
    /// completes when the server stops.
    /// </summary>
    public ChannelReader<JsonNode> Start(Guid id, JsonObject settings)
    {
        var messages = Channel.CreateUnbounded<JsonNode>();
        _servers[id] = messages;
        Send(new { id, settings });
        return messages.Reader;
    }

    /// <summary>Stops a server. If the process has crashed, the server's channel reports why.</summary>
    public void Stop(Guid id)
    {
        if (!_process.HasExited)
        {
            Send(new { id });
        }
    }

    private void Send(object command)
    {
        lock (_gate)
        {
            _process.StandardInput.WriteLine(JsonSerializer.Serialize(command));
        }
    }

    private async Task DispatchAsync()
    {
        var errors = _process.StandardError.ReadToEndAsync();
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            var output = JsonNode.Parse(line)!.AsObject();
            var messages = _servers[(Guid)output["id"]!].Writer;
            if (output["message"] is { } message)
            {
                messages.TryWrite(message.DeepClone());
            }
            else
            {
                messages.TryComplete();
            }
        }

        var failure = new InvalidOperationException($"The mail server process exited: {await errors}");
        foreach (var server in _servers.Values)
        {
            server.Writer.TryComplete(failure);
        }
    }
}
