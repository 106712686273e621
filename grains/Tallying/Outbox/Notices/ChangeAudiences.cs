namespace Actors.Tallying.Outbox;

/// <summary>Finds everyone whom one command's changes to sessions concern.</summary>
public sealed class ChangeAudiences(
    Tables tables,
    EventSessionStore sessions,
    ScheduleNotices notices,
    TimeProvider time
)
{
    /// <summary>Returns the sessions' tickets and waiting lists, and the other tickets that are expected.</summary>
    public async Task<IReadOnlyList<Addressee>> ListAsync(
        string campaign,
        IEnumerable<EventSession> changed,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var open = changed.Where(session => !session.IsCalledOff && time.GetUtcNow() < session.End).ToList();
        return
        [
            .. await ListOwnAsync(campaign, open, cancellationToken),
            .. await ListExpectedAsync(campaign, open, rules, includesNotChosen: true, cancellationToken),
        ];
    }

    /// <summary>Returns <see cref="ScheduleNotice.Others"/> for a session that has been moved or called off.</summary>
    internal async Task<IReadOnlyList<Addressee>> ListOthersAsync(
        string campaign,
        EventSession session,
        EntryRules rules,
        bool includesNotChosen,
        CancellationToken cancellationToken
    )
    {
        var changed = await sessions.ListChangedWithAsync(session.Id, cancellationToken);
        var times = changed.Select(other => other with { IsCalledOff = false }).ToList();

        // A move also concerns a holder whose ticket is not valid at the new times.
        if (!session.IsCalledOff && await sessions.FindFormerTimesAsync(session.Id, cancellationToken) is { } former)
        {
            times.Add(session with { Start = former.From, End = former.Until });
        }

        return
        [
            .. await ListOwnAsync(campaign, changed.Where(other => other.Id != session.Id), cancellationToken),
            .. await ListExpectedAsync(campaign, times, rules, includesNotChosen, cancellationToken),
        ];
    }

    private async Task<List<Addressee>> ListOwnAsync(
        string campaign,
        IEnumerable<EventSession> changed,
        CancellationToken cancellationToken
    )
    {
        List<Addressee> all = [];
        foreach (var id in changed.Select(session => session.Id))
        {
            var own = await notices.ListAudienceAsync(campaign, ScheduleNoticeKind.CalledOff, id, cancellationToken);
            all.AddRange(own.Select(addressee => addressee with { SessionId = id }));
        }

        return all;
    }

    /// <summary>Reads the tickets without a session once, however many sessions there are.</summary>
    private async Task<List<Addressee>> ListExpectedAsync(
        string campaign,
        List<EventSession> changed,
        EntryRules rules,
        bool includesNotChosen,
        CancellationToken cancellationToken
    )
    {
        if (changed.Count == 0)
        {
            return [];
        }

        var isCandidate = includesNotChosen ? TicketSql.HasNoSession("c") : ExpectationSql.IsForEverySession("c");
        var rows = await tables.ListAsync<ExpectedRow>(
            $"""
            SELECT c.certificate, coalesce({CertificateRow.RecipientSql}, '') AS address,
              m.confirmed_language AS language, c.scope, c.ticket_type, c.validity_start, c.validity_end,
              coalesce(c.first_version, c.version) AS issued_at
            FROM tally_certificate c LEFT JOIN tally_outbox m ON {OutboxSql.IsOwnTicketMail}
            WHERE c.campaign = @campaign AND {isCandidate} AND NOT c.revoked AND NOT c.blocked AND NOT c.erased
              AND coalesce(c.validity_end > @now, TRUE) AND {ExpectationSql.Covers("c", "@start", "@end")}
            """,
            new
            {
                campaign,
                now = time.GetUtcNow(),
                start = changed.Min(session => session.Start),
                end = changed.Max(session => session.End),
            },
            cancellationToken
        );

        List<Addressee> expected = [];
        foreach (var ofType in rows.GroupBy(row => row.TicketType, StringComparer.Ordinal))
        {
            var admitting = changed.FindAll(session => Expectation.AdmitsType(rules, ofType.Key, session));
            expected.AddRange(
                ofType.Where(row => admitting.Exists(row.ToExpectation().Covers)).Select(row => row.ToAddressee())
            );
        }

        return expected;
    }

    private sealed record ExpectedRow(
        Guid Certificate,
        string Address,
        string? Language,
        SessionScope Scope,
        string? TicketType,
        DateTimeOffset? ValidityStart,
        DateTimeOffset? ValidityEnd,
        long IssuedAt
    )
    {
        public Expectation ToExpectation() =>
            Expectation.Create(
                sessionId: null,
                Scope,
                TicketType,
                new(ValidityStart, ValidityEnd),
                DateTimeOffset.FromUnixTimeSeconds(IssuedAt),
                isValid: true,
                withdrawnAt: null
            );

        public Addressee ToAddressee() => new(Certificate, Address, IsWaiting: false, Language) { Scope = Scope };
    }
}
