using System.Text.Json.Serialization;
using Actors.Operations;

namespace Actors.Notifications;

/// <inheritdoc cref="IMessageGrain"/>
/// <remarks>
/// It has no state of its own: the message is a row, and how far it is done another column of it. Whoever is activated
/// next goes on there, and says to some what was said to them before, which changes nothing.
/// </remarks>
internal sealed partial class MessageGrain(
    MessageStore messages,
    GroupStore groups,
    DeliveryStore deliveries,
    SkippedItems skipped,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<MessageGrain> log
) : Grain, IMessageGrain, IMayBeEmpty
{
    private const int BatchSize = 512;

    private readonly PushOptions _options = options.Value;
    private IGrainTimer? _timer;
    private bool _isTelling;

    private string Id => this.GetId();

    bool IMayBeEmpty.IsEmpty => !_isTelling;

    public async Task<SendStatus> SendAsync(SendMessage command)
    {
        var now = time.GetUtcNow();
        var total = command.User is null ? command.Users.Length : 1;
        var due = command.Content.ValidFrom is { } from && from > now ? from : now;
        var message = new StoredMessage(
            Id,
            command.Fingerprint,
            ContentCodec.Encode(command.Content),
            now,
            due,
            command.Group,
            command.User,
            total,
            new(Notified: 0, Last: null, IsDone: false),
            PushHistory.SearchKeyOf(command.Content)
        );
        var stored = await messages.AddAsync(message, command.Users, CancellationToken.None);
        if (!stored.Fingerprint.AsSpan().SequenceEqual(command.Fingerprint.AsSpan()))
        {
            return SendStatus.NotUnique;
        }

        Begin(stored);
        return SendStatus.Accepted;
    }

    public async Task<MessageInfo?> GetAsync() =>
        await messages.ReadAsync(Id, CancellationToken.None) is { } message
            ? new(
                message.Id,
                ContentCodec.Decode(message.Content),
                message.Created,
                message.User,
                message.Group,
                message.Total,
                message.Progress.Notified,
                message.Progress.IsDone,
                await deliveries.CountAsync(Id, CancellationToken.None)
            )
            : null;

    public async Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification) =>
        await deliveries.ListAsync(notification, 200, CancellationToken.None);

    public async Task WakeAsync()
    {
        if (!_isTelling && await messages.ReadAsync(Id, CancellationToken.None) is { } message)
        {
            Begin(message);
        }
    }

    /// <summary>Who is to be told is told in turns of their own, so that the caller has his answer.</summary>
    private void Begin(StoredMessage message)
    {
        if (_isTelling || message.Progress.IsDone || message.Due > time.GetUtcNow())
        {
            return;
        }

        _isTelling = true;
        _timer?.Dispose();
        _timer = this.RegisterGrainTimer(
            token => NotifyAsync(message, token),
            new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            {
                Interleave = true,
                KeepAlive = true,
            }
        );
    }

    private async Task NotifyAsync(StoredMessage message, CancellationToken cancellationToken)
    {
        try
        {
            if (DecodeOrSkip(message) is not { } content)
            {
                await messages.AdvanceAsync(Id, message.Progress with { IsDone = true }, CancellationToken.None);
                return;
            }

            var progress = message.Progress;
            while (!progress.IsDone && !cancellationToken.IsCancellationRequested)
            {
                progress = await NotifyBatchAsync(message, content, progress);
            }
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // the sweep wakes it, and it goes on with this batch
            LogInterrupted(failure, Id);
        }
        finally
        {
            _isTelling = false;
        }
    }

    private NotificationContent? DecodeOrSkip(StoredMessage message)
    {
        try
        {
            return ContentCodec.Decode(message.Content);
        }
        catch (Exception failure) when (Failures.IsBadItem(failure))
        {
            skipped.Add(nameof(MessageGrain), $"message {Id}", failure);
            return null;
        }
    }

    private async Task<MessageProgress> NotifyBatchAsync(
        StoredMessage message,
        NotificationContent content,
        MessageProgress progress
    )
    {
        ImmutableArray<string> users =
            message.User is { } only ? [only]
            : message.Group is { } group
                ? await groups.ListAsync(group, progress.Last, message.Created, BatchSize, CancellationToken.None)
            : await messages.UsersAsync(Id, progress.Notified, BatchSize, CancellationToken.None);
        var isOver = content.ValidTo <= time.GetUtcNow();
        if (!isOver)
        {
            var isBulk = message.User is null;
            var created = message.Due > message.Created ? message.Due : message.Created;
            var queues = new HashSet<string>(StringComparer.Ordinal);
            await FanOut.CountAsync(
                users,
                _options.FanOut,
                async user =>
                {
                    var id = isBulk ? NotificationIds.OfMany(Id, user) : Id;
                    await skipped.RunOrSkipAsync(nameof(MessageGrain), $"notification {id}", async () =>
                    {
                        var command = new NotifyUser(id, Id, content, created, isBulk);
                        var woken = await GrainFactory.GetUserGrain(user).NotifyAsync(command);

                        // turns of a grain never run on two threads
                        queues.UnionWith(woken);
                    });
                    return true;
                },
                CancellationToken.None
            );
            GrainFactory.WakeQueues(queues);
        }

        var isLast = isOver || message.User is not null || users.Length < BatchSize;
        var next = new MessageProgress(
            progress.Notified + (isOver ? 0 : users.Length),
            users.IsEmpty ? progress.Last : users[^1],
            isLast
        );
        await messages.AdvanceAsync(Id, next, CancellationToken.None);
        return next;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Message {Message} could not be told to all; it goes on in a moment."
    )]
    private partial void LogInterrupted(Exception failure, string message);
}

/// <inheritdoc cref="IGroupGrain"/>
internal sealed class GroupGrain(GroupStore groups, TimeProvider time) : Grain, IGroupGrain
{
    private string Id => this.GetPortalId();

    public Task ReplaceAsync(ImmutableArray<string> users) =>
        groups.ReplaceAsync(Id, users, time.GetUtcNow(), CancellationToken.None).AsTask();

    public Task AddAsync(ImmutableArray<string> users) =>
        groups.AddAsync(Id, users, time.GetUtcNow(), CancellationToken.None).AsTask();

    public Task<int> RemoveAsync(ImmutableArray<string> users) =>
        groups.RemoveAsync(Id, users, CancellationToken.None).AsTask();

    public async Task<GroupPage> ListAsync(string? after, int limit) =>
        new(
            await groups.ListAsync(Id, after, until: null, limit, CancellationToken.None),
            await groups.CountAsync(Id, CancellationToken.None)
        );
}

/// <summary>What a message says, as it is stored: JSON, so that fields can be added.</summary>
internal static class ContentCodec
{
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static ReadOnlyMemory<byte> Encode(NotificationContent content) =>
        JsonSerializer.SerializeToUtf8Bytes(content, s_options);

    public static NotificationContent Decode(ReadOnlyMemory<byte> bytes)
    {
        var content = JsonSerializer.Deserialize<NotificationContent>(bytes.Span, s_options)
            ?? throw new InvalidDataException("A message without content.");
        return content.Actions.IsDefault ? content with { Actions = [] } : content;
    }
}

/// <summary>Ids of notifications follow from their message's, so that whoever says it again says the same.</summary>
internal static class NotificationIds
{
    /// <summary>The id of a message's notification to one of many users.</summary>
    public static string OfMany(string message, string user) =>
        $"{message}.{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(user)).AsSpan(0, 8))}";

    public static string MessageOf(string notification) => notification.Split('.')[0];
}
