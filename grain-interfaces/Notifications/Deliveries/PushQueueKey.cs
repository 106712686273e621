namespace Actors;

/// <summary>
/// The key of a Web Push delivery queue. The deliveries for each push service (such as Google's) are split by user over
/// several queues, which send concurrently.
/// </summary>
/// <param name="Origin">The push service's scheme and host, such as <c>https://push.example.org</c>.</param>
/// <param name="Part">The zero-based partition number.</param>
public readonly record struct PushQueueKey(string Origin, int Part)
{
    /// <summary>Parses a grain id of the form <c>{part}:{origin}</c>.</summary>
    public static PushQueueKey Parse(string id) =>
        new(
            id[(id.IndexOf(':', StringComparison.Ordinal) + 1)..],
            int.Parse(id.AsSpan(0, id.IndexOf(':', StringComparison.Ordinal)), CultureInfo.InvariantCulture)
        );

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"push-queue:{Part}:{Origin}");
}
