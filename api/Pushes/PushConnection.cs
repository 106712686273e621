using System.Threading.Channels;

namespace Actors.Api.Pushes;

/// <summary>
/// The bounded send queue of one page. If the page is too slow, excess messages are dropped and the page receives the
/// <see cref="IPushWriter.Missed"/> message, if the hub has one.
/// </summary>
internal sealed class PushConnection(
    string id,
    Func<SerializedHubMessage, CancellationToken, ValueTask> send,
    SerializedHubMessage? missed
)
{
    private const int MaxQueuedMessages = 100;

    private readonly Channel<SerializedHubMessage> _waiting = Channel.CreateBounded<SerializedHubMessage>(
        new BoundedChannelOptions(MaxQueuedMessages)
        {
            SingleReader = true,
            FullMode = missed is null ? BoundedChannelFullMode.DropOldest : BoundedChannelFullMode.Wait,
        }
    );

    private int _isBehind;

    public string Id => id;

    /// <summary>Queues a message without blocking.</summary>
    public void Notify(SerializedHubMessage message)
    {
        if (!_waiting.Writer.TryWrite(message))
        {
            Interlocked.Exchange(ref _isBehind, 1);
        }
    }

    public void Close() => _waiting.Writer.TryComplete();

    public async Task PumpAsync(CancellationToken cancellationToken)
    {
        await foreach (var message in _waiting.Reader.ReadAllAsync(cancellationToken))
        {
            await send(message, cancellationToken);
            if (_waiting.Reader.Count == 0 && Interlocked.Exchange(ref _isBehind, 0) == 1)
            {
                await send(missed!, cancellationToken);
            }
        }
    }
}
