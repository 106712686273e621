namespace Actors.SystemKit;

/// <summary>An interval in which a client received no successful response.</summary>
internal sealed record ResponseGap(object Client, DateTimeOffset From, DateTimeOffset To)
{
    internal static readonly ResponseGap None = new("none", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch);

    public TimeSpan Length => To - From;

    public override string ToString() => $"{Client} from {From:HH:mm:ss.fff} to {To:HH:mm:ss.fff}";
}
