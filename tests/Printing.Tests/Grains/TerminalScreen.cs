using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Printing.Tests.Grains;

/// <summary>A passive terminal connection that records what is pushed to it.</summary>
internal sealed class TerminalScreen : ITerminalObserver
{
    private readonly Channel<QrToken> _tokens = Channel.CreateUnbounded<QrToken>();

    public ConcurrentDictionary<Guid, TerminalQueueItem> Items { get; } = new();

    public ConcurrentQueue<Guid> Cancellations { get; } = new();

    /// <summary>Waits for the next QR code.</summary>
    public Task<QrToken> WaitForQrTokenAsync() =>
        _tokens
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(Poll.Timeout, TimeProvider.System);

    public Task OnPushAsync(Push push)
    {
        var token = (push as QrTokenPush)?.Token ?? (push as PendingItemsPush)?.Token;
        if (token is not null)
        {
            _tokens.Writer.TryWrite(token);
        }

        foreach (var item in (push as PendingItemsPush)?.Items ?? [])
        {
            Items[item.Id] = item;
        }

        if (push is JobCancelledPush cancelled)
        {
            Cancellations.Enqueue(cancelled.Item);
        }

        return Task.CompletedTask;
    }
}
