using Actors.Mail;

namespace Actors.TestKit;

/// <summary>What one process sends email with. The test runs the steps of its loop.</summary>
public sealed class TestMailSender : IAsyncDisposable
{
    private readonly MailSender _sender;
    private readonly MailConnections _connections;

    internal TestMailSender(MailSender sender, MailConnections connections, DirectMailer direct)
    {
        _sender = sender;
        _connections = connections;
        Direct = direct;
    }

    public DirectMailer Direct { get; }

    /// <summary>Returns the number of attempts.</summary>
    public Task<int> SendDueAsync() => _sender.SendDueAsync(CancellationToken.None);

    /// <summary>Tends the connections, and returns how long the sender would then wait.</summary>
    public Task<TimeSpan> PrepareToWaitAsync() => _sender.PrepareToWaitAsync(CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        await _connections.CloseAllAsync();
        _sender.Dispose();
    }
}
