namespace Actors.Api.Tallying.Doors;

/// <summary>Reports the tickets that the door would refuse because of an <see cref="EarlyEntry"/>.</summary>
internal sealed class EarlyEntryReadiness(ReadinessStore store, AttendanceIndex index, PollCache cache)
    : IReadinessSource
{
    private const string Code = "tickets_used_early";

    public Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var (caller, campaign, forecast, version, language) = context;
        return cache.ReadAsync(
            caller,
            (campaign.Slug, version, forecast.History.Revision, language.Code, Finding: Code),
            PollLifetimes.GetLifetime(forecast.Tickets.Sum(tickets => tickets.Count), ReadinessContext.CacheLifetime),
            cancel => FindAsync(campaign.Slug, forecast.Rules, forecast.Now, language, cancel),
            cancellationToken
        );
    }

    /// <summary>Returns the finding, if there is one, under the current or planned rules.</summary>
    public async Task<IReadOnlyList<ReadinessFinding>> FindAsync(
        string slug,
        EntryRules rules,
        DateTimeOffset now,
        Language language,
        CancellationToken cancellationToken
    )
    {
        // Once a season is under way, earlier entries are the balances that its cards have carried over.
        var calendar = new EventCalendar(rules);
        if (calendar.IsOngoing && now - calendar.Span.From > TimeSpan.FromDays(1))
        {
            return [];
        }

        await index.TryCatchUpAsync(slug, cancellationToken);
        var tickets = await store.SelectUsedEarlyAsync(slug, rules, now, cancellationToken);
        return tickets.Count == 0 ? [] : [Describe(tickets, language)];
    }

    private static ReadinessFinding Describe(TicketSelection tickets, Language language) =>
        new(
            Code,
            language.N(
                "{count} ticket was checked in before the event and may be refused.",
                "{count} tickets were checked in before the event and may be refused.",
                tickets.Count
            ),
            language.L("Check-ins from a test, a rehearsal or a former date still count at the door."),
            new(language.L("Void the earlier scans"), Remedy.RulesPage, RemedyForm.VoidEarlyScans)
        )
        {
            Tickets = tickets,
        };
}
