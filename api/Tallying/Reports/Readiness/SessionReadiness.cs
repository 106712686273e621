namespace Actors.Api.Tallying.Reports;

/// <summary>Reports coming sessions that have more tickets than places, and a series that is running out.</summary>
internal sealed class SessionReadiness(EventSessionStore store, IGrainFactory grains) : IReadinessSource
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

    private async Task<ReadinessFinding?> CheckEndAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    ) =>
        await store.FindHeldSpanAsync(context.Campaign.Slug, cancellationToken) is { } span
            ? CheckEnd(span, context.Forecast.Rules.Event, context.Forecast.Now, context.Language)
            : null;
}
