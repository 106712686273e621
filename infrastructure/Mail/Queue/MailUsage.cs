namespace Actors.Mail;

/// <summary>The emails that one mail account has accepted, for a limit that applies to any 24 hours.</summary>
/// <remarks>
/// The queue cannot supply this count, because it deletes expired and erased emails. The emails of an hour count until
/// the last of them is a day old, so the count is never too low.
/// </remarks>
/// <param name="Account">A short hash of the host and the user, so that another account starts at zero.</param>
/// <param name="Hours">The hours in which emails were sent, oldest first.</param>
internal sealed record MailUsage(string Account, ImmutableArray<MailUsage.Hour> Hours)
{
    private static readonly TimeSpan s_window = TimeSpan.FromDays(1);

    /// <summary>Returns what still counts of the stored usage.</summary>
    public static MailUsage Of(MailUsage? stored, MailOptions server, DateTimeOffset now)
    {
        var account = TextHash.ToHex($"{server.Host} {server.User}".ToLowerInvariant(), bytes: 2);
        return stored?.Account == account
            ? new(account, stored.Hours.RemoveAll(hour => hour.HasEndedAt(now) || hour.LastSentAt.IsMisdated(now)))
            : new(account, []);
    }

    public int CountAt(DateTimeOffset time) => Hours.Where(hour => !hour.HasEndedAt(time)).Sum(hour => hour.Count);

    public MailUsage Add(DateTimeOffset sentAt, int count = 1)
    {
        var current = Hours.RemoveAll(hour => hour.HasEndedAt(sentAt));
        var hours =
            current is [.., var last] && GetHourNumber(last.LastSentAt) == GetHourNumber(sentAt)
                ? current.SetItem(current.Length - 1, new(sentAt, last.Count + count))
                : current.Add(new(sentAt, count));
        return this with { Hours = hours };
    }

    /// <summary>
    /// Returns the first time, not before <paramref name="from"/>, at which the daily limit allows another email.
    /// </summary>
    /// <param name="limit">At least 1, or null for no limit.</param>
    public DateTimeOffset FindRoom(int? limit, DateTimeOffset from) =>
        Hours
            .Select(hour => hour.LastSentAt + s_window)
            .Where(end => end > from)
            .Order()
            .Prepend(from)
            .First(time => limit is null || CountAt(time) < limit);

    private static long GetHourNumber(DateTimeOffset time) => time.UtcTicks / TimeSpan.TicksPerHour;

    /// <summary>The emails of one hour.</summary>
    internal sealed record Hour(DateTimeOffset LastSentAt, int Count)
    {
        public bool HasEndedAt(DateTimeOffset time) => LastSentAt + s_window <= time;
    }
}
