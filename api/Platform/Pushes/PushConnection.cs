using System.Threading.Channels;

namespace Actors.Api.Pushes;

/// <summary>
/// A bounded queue of outgoing messages for one web page's hub connection. If the page reads too slowly, messages are
/// dropped and the page receives a message to reload its data (see <see cref="IPushWriter.ReloadMessage"/>).
/// </summary>
internal sealed class PushConnection(
    Func<SerializedHubMessage, CancellationToken, ValueTask> send,
    SerializedHubMessage? reloadMessage
)
{
    private const int MaxQueuedMessages = 100;

    private readonly Channel<SerializedHubMessage> _queue = Channel.CreateBounded<SerializedHubMessage>(
        new BoundedChannelOptions(MaxQueuedMessages)
        {
            SingleReader = true,
            FullMode = reloadMessage is null ? BoundedChannelFullMode.DropOldest : BoundedChannelFullMode.Wait,
        }
    );

    private int _hasDroppedMessages;

    /// <summary>Queues a message without blocking.</summary>
    public void Enqueue(SerializedHubMessage message)
    {
        if (!_queue.Writer.TryWrite(message))
        {
            Interlocked.Exchange(ref _hasDroppedMessages, 1);
        }
    }

    public void Close() => _queue.Writer.TryComplete();

    public async Task SendQueuedMessagesAsync(CancellationToken cancellationToken)
    {
        await foreach (var message in _queue.Reader.ReadAllAsync(cancellationToken))
        {
            await send(message, cancellationToken);
            if (_queue.Reader.Count == 0 && Interlocked.Exchange(ref _hasDroppedMessages, 0) == 1)
            {
                await send(reloadMessage!, cancellationToken);
            }
        }
    }
}
