namespace Actors.Tallying.Outbox;

/// <summary>An email about a move, a call-off, a reminder or a cancelled ticket. Its wording is built in.</summary>
/// <param name="SessionId">The session, or null for the whole event without its past sessions.</param>
/// <param name="Revision">The session's revision. For an event, any number that tells its notices apart.</param>
/// <param name="Site">See <see cref="AttendeeMailTemplate.Site"/>.</param>
/// <param name="Text">What staff add, or null. It has no placeholders.</param>
public sealed record ScheduleNotice(
    ScheduleNoticeKind Kind,
    Guid? SessionId,
    int Revision,
    string Site,
    string? Text = null
)
{
    /// <summary>When a reminder or a cancellation may be sent, or null for other notices.</summary>
    public TimeWindow? Window { get; init; }

    /// <summary>The certificate that its holder has cancelled, or null for other notices.</summary>
    internal Guid? Certificate { get; init; }

    /// <summary>The tickets that still have their former times. Their addresses are left to a later request.</summary>
    public ImmutableHashSet<Guid> OutdatedTickets { get; init; } = [];

    /// <summary>The first of several sessions that were called off together and share a message, or null.</summary>
    internal Guid? CallOffId { get; init; }

    /// <summary>The audience besides the session's own tickets and waiting list.</summary>
    internal IReadOnlyList<Addressee> Others { get; init; } = [];

    public static string GetTitle(ScheduleNoticeKind kind, Guid? sessionId, Language language) =>
        kind switch
        {
            ScheduleNoticeKind.Moved when sessionId is null => language.P(
                "title of an email",
                "New date, time or place"
            ),
            ScheduleNoticeKind.Moved => language.P("title of an email", "New date or time"),
            ScheduleNoticeKind.CalledOff => language.P("title of an email", "Called off"),
            ScheduleNoticeKind.Cancelled => language.L("This ticket has been cancelled"),
            _ => language.P("title of an email", "Reminder"),
        };

    /// <summary>Returns the ID of its message. It is stored, so keep the format.</summary>
    internal Guid GetId(string campaign)
    {
        var revision = CallOffId is null ? Revision : 0;
        var name = string.Create(
            CultureInfo.InvariantCulture,
            $"notice:{campaign}:{(int)Kind}:{CallOffId ?? SessionId ?? Certificate}:{revision}"
        );
        return HashedUuid.Create(Encoding.UTF8.GetBytes(name));
    }
}
