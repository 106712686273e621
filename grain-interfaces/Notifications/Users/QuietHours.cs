namespace Actors.Notifications;

/// <summary>A daily period in which only urgent messages are delivered. Others are deferred until it ends.</summary>
/// <param name="From">The inclusive start, in minutes after midnight (0 to 1,439).</param>
/// <param name="To">
/// The exclusive end, in minutes after midnight (0 to 1,439). If it is less than <paramref name="From"/>, the period
/// spans midnight.
/// </param>
/// <param name="TimeZone">An IANA time zone name.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.quiet")]
public sealed record QuietHours(int From, int To, string TimeZone);
