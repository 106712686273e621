namespace Actors.Tallying.Sources;

/// <summary>The tickets that a search covers: those of one session, those without one, or all of an event.</summary>
/// <param name="IsWholeEvent">Whether the event has no sessions.</param>
internal sealed record TicketScope(string Campaign, Guid? SessionId, bool IsWholeEvent)
{
    /// <summary>The condition for the alias <c>c</c> of <c>tally_certificate</c>.</summary>
    public string CertificatesSql =>
        this switch
        {
            { IsWholeEvent: true } => "c.campaign = @campaign",
            { SessionId: null } => $"c.campaign = @campaign AND {TicketSql.HasNoSession("c")}",
            _ => "c.session_id = @session",
        };

    /// <summary>The FROM and WHERE clauses for the alias <c>a</c> of <c>tally_attendee</c>.</summary>
    public string FromAttendeesSql =>
        IsWholeEvent
            ? "FROM tally_attendee a WHERE a.campaign = @campaign"
            : "FROM tally_certificate c CROSS JOIN tally_attendee a "
                + $"WHERE {CertificatesSql} AND a.certificate = c.certificate";

    public Dictionary<string, object?> CreateParameters() =>
        new(StringComparer.Ordinal) { ["campaign"] = Campaign, ["session"] = SessionId.GetValueOrDefault() };
}
