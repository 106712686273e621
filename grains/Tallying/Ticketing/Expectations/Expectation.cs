namespace Actors.Tallying.Ticketing;

/// <summary>The one rule for the sessions at which a ticket's holder is expected.</summary>
/// <remarks>
/// <see cref="ExpectationSql"/> has the same rule for queries, and <c>web/src/tallying/admission/roll.ts</c> for
/// scanners. The rolls of both run <c>tests/admission/roll-cases.json</c>, and <c>AttendanceConformance</c> compares
/// all views.
/// </remarks>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Period">When the ticket counts. It is empty for one that does not count at any time.</param>
/// <param name="IsWithdrawn">Whether a revocation or block ends the period, which also excuses a running session.</param>
public readonly record struct Expectation(
    Guid? SessionId,
    SessionScope Scope,
    string? Type,
    TimeWindow Period,
    bool IsWithdrawn = false
)
{
    private static readonly TimeWindow s_never = new(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch);

    public static Expectation Of(CertificateInfo ticket) =>
        Create(
            ticket.SessionId,
            ticket.Scope,
            ticket.Type,
            new(ticket.ValidityStart, ticket.ValidityEnd),
            ticket.GetIssueTime(),
            isValid: !ticket.Revoked && !ticket.Blocked,
            ticket.Deleted ? null : ticket.GetWithdrawalTime()
        );

    /// <param name="withdrawnAt">When the ticket was revoked or blocked, or null if that is unknown.</param>
    public static Expectation Create(
        Guid? sessionId,
        SessionScope scope,
        string? type,
        OwnValidity validity,
        DateTimeOffset issuedAt,
        bool isValid,
        DateTimeOffset? withdrawnAt
    )
    {
        if (sessionId is not null)
        {
            return new(sessionId, scope, type, isValid ? Entitlements.Always : s_never);
        }

        // A member who leaves was still expected at the sessions before that.
        var end = isValid ? Entitlements.Always.Until : withdrawnAt ?? s_never.Until;
        var period = new TimeWindow(validity.Start ?? issuedAt, validity.End < end ? validity.End.Value : end);
        var counts = scope is not SessionScope.Any && period.From < period.Until;
        return new(SessionId: null, scope, type, counts ? period : s_never, IsWithdrawn: period.Until == withdrawnAt);
    }

    /// <summary>Returns whether the entry rules admit a ticket type to any zone at some time of a session.</summary>
    public static bool AdmitsType(EntryRules rules, string? type, EventSession session) =>
        rules.Zones.Any(zone => Entitlements.GetWindows(rules, zone, type, new(session.Start, session.End)).Any());

    /// <summary>Returns whether the holder is expected, and so is missing or absent without an entry.</summary>
    public bool IsExpectedAt(EventSession session, EntryRules rules) =>
        Covers(session) && (SessionId is not null || AdmitsType(rules, Type, session));

    /// <summary>Returns whether a place is kept for the holder. Any ticket also fills one once it has entered.</summary>
    public bool HoldsPlaceAt(EventSession session, EntryRules rules) =>
        (SessionId is not null || Scope is SessionScope.Every) && IsExpectedAt(session, rules);

    /// <summary><see cref="IsExpectedAt"/> without the entry rules, for a caller that caches <see cref="AdmitsType"/>.</summary>
    public bool Covers(EventSession session) =>
        !session.IsCalledOff
        && (SessionId is null || SessionId == session.Id)
        && Period.From < session.End
        && (IsWithdrawn ? session.End <= Period.Until : session.Start < Period.Until);
}
