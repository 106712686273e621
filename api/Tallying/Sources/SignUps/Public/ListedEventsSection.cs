namespace Actors.Api.Tallying.Sources;

/// <summary>Lists the next events that chose to appear on the public start page.</summary>
internal sealed class ListedEventsSection(SignUpPageStore signUpPages, TimeProvider time) : IStartPageSection
{
    private const int MaxEvents = 50;

    private readonly Lock _lock = new();
    private Task<ImmutableArray<SignUpEvent>>? _query;

    public ProductModule Product => TallyingProduct.Module;

    public LocalizableText Heading => Translatable("Upcoming events");

    public async Task<IReadOnlyList<StartPageLink>> ListAsync(Language language, CancellationToken cancellationToken)
    {
        var events = await ReadAsync(cancellationToken);
        var now = time.GetUtcNow();
        return
        [
            .. events
                .Select(listed => (Event: listed, Window: GetWindow(listed.Details)))
                .Where(entry => now < entry.Window.Until)
                .OrderBy(entry => entry.Window.From)
                .Take(MaxEvents)
                .Select(entry => ToLink(entry.Event, language)),
        ];
    }

    /// <summary>An event without dates comes last, and never ends.</summary>
    private static TimeWindow GetWindow(EventDetails? details)
    {
        var hours = details is null ? null : new EventHours(details, dayEnds: TimeOnly.MinValue);
        return hours?.GetPeriod() is { } period
            ? hours.GetWindow(period)
            : new(DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);
    }

    private static StartPageLink ToLink(SignUpEvent listed, Language language)
    {
        var detail = listed.Details is { } details ? EventDateTexts.FormatRangeAndVenue(language, details) : null;
        return new(SignUpPageRules.GetPagePath(listed.Slug), listed.Name, detail ?? "");
    }

    /// <summary>Visitors share a running query, so that a crowd takes only one database connection.</summary>
    private Task<ImmutableArray<SignUpEvent>> ReadAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (_query is not { IsCompleted: false })
            {
                _query = Task.Run(
                    () => signUpPages.ListListedEventsAsync(CancellationToken.None).AsTask(),
                    CancellationToken.None
                );
            }

            return _query.WaitAsync(cancellationToken);
        }
    }
}
