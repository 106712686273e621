namespace Actors.Api.Tallying.Reports;

/// <summary>Reports overbooked sessions, tickets that do not say which sessions they are for, and a series that is running out.</summary>
internal sealed class SessionReadiness(EventSessionStore store, IGrainFactory grains, ReadinessStore readiness)
    : IReadinessSource
{
    private const string SessionsPage = "sessions";
    private const int MaxChecked = 500;

    /// <summary>A shorter series, such as a course of eight weeks, is probably meant to end.</summary>
    private static readonly TimeSpan s_standingSeries = TimeSpan.FromDays(60);

    /// <summary>How long before its end a series is reported.</summary>
    public static TimeSpan Notice { get; } = TimeSpan.FromDays(14);

    /// <summary>Returns the finding for sessions that cover a span, or null if they are not running out.</summary>
    public static ReadinessFinding? CheckEnd(
        TimeWindow span,
        EventDetails details,
        DateTimeOffset now,
        Language language
    )
    {
        if (span.Until - span.From < s_standingSeries || span.Until - now > Notice)
        {
            return null;
        }

        var lastDay = EventDays.GetDate(span.Until.AddTicks(-1), details);
        return new(
            "sessions_running_out",
            language.L("There are no sessions after {day}.", language.FormatLongDate(lastDay)),
            language.L("Extend the series, unless it is meant to end then."),
            new(language.L("Show the sessions"), SessionsPage)
        );
    }

    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Forecast.Rules.Event is not { HasSessions: true, IsCalledOff: false })
        {
            return [];
        }

        ReadinessFinding?[] findings =
        [
            await CheckPlacesAsync(context, cancellationToken),
            await CheckScopesAsync(context, cancellationToken),
            await CheckEndAsync(context, cancellationToken),
        ];
        return [.. findings.OfType<ReadinessFinding>()];
    }

    private async Task<ReadinessFinding?> CheckPlacesAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var next = await store.ListNextAsync(
            context.Campaign.Slug,
            context.Forecast.Now,
            MaxChecked,
            cancellationToken
        );
        ImmutableArray<Guid> limited =
        [
            .. next.Where(session => session.Places is not null).Select(session => session.Id),
        ];
        if (limited.IsEmpty)
        {
            return null;
        }

        var places = await grains.GetSignUpGrain(context.Campaign.Slug).GetSessionPlacesAsync(limited);
        var tickets = places.ToDictionary(pair => pair.Key, pair => pair.Value.Total.Tickets);
        var overbooked = next.Where(session => tickets.GetValueOrDefault(session.Id) > session.Places).ToList();
        if (overbooked is not [var first, ..])
        {
            return null;
        }

        var language = context.Language;
        var name = SessionTexts.FormatName(language, first, context.Forecast.Rules.Event);
        return new(
            "session_overbooked",
            language.N(
                "{count} session has more tickets than places.",
                "{count} sessions have more tickets than places.",
                overbooked.Count
            ),
            language.L("Overbooked: {name}, {taken} taken out of {limit}.", name, tickets[first.Id], first.Places),
            new(language.L("Show the sessions"), SessionsPage)
        );
    }

    private async Task<ReadinessFinding?> CheckScopesAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Forecast.Tickets.All(tickets => tickets.IsForSession))
        {
            return null;
        }

        var unchosen = await readiness.SelectUnchosenAsync(
            context.Campaign.Slug,
            context.Forecast.Now,
            cancellationToken
        );
        if (unchosen.Count == 0)
        {
            return null;
        }

        var language = context.Language;
        return new(
            "sessions_not_chosen",
            language.N(
                "{count} ticket does not say which sessions it is for.",
                "{count} tickets do not say which sessions they are for.",
                unchosen.Count
            ),
            language.L("Until you choose, these attendees are expected at every session, but have no reserved place."),
            new(language.L("Choose for all of them"), "people?finding=sessions_not_chosen", RemedyForm.SessionScope)
        )
        {
            Tickets = unchosen,
        };
    }

    private async Task<ReadinessFinding?> CheckEndAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    ) =>
        await store.FindHeldSpanAsync(context.Campaign.Slug, cancellationToken) is { } span
            ? CheckEnd(span, context.Forecast.Rules.Event, context.Forecast.Now, context.Language)
            : null;
}
