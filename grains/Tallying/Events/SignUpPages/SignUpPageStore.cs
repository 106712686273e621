namespace Actors.Tallying.Events;

/// <summary>Reads the settings of events' public pages without activating a grain.</summary>
public sealed class SignUpPageStore(Tables tables)
{
    /// <summary>The SQL condition that the event of the page <c>p</c> is neither archived nor erased.</summary>
    internal static readonly string IsActiveSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle f
          WHERE f.campaign = p.campaign AND (f.is_archived OR f.stage > {(int)CampaignStage.Open}))
        """;

    private const int MaxListedEvents = 500;

    private static readonly string s_selectEventSql = $"""
        SELECT l.slug, l.name, p.settings, p.site, p.event_start, {IsActiveSql} AS is_active, d.details
        FROM tally_sign_up_page p JOIN tally_campaign_list l ON l.slug = p.campaign
          LEFT JOIN tally_campaign_details d ON d.campaign = p.campaign
        """;

    /// <summary>Returns an event with its settings, or null if it has none. It reads only by primary keys.</summary>
    public ValueTask<SignUpEvent?> FindEventAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{s_selectEventSql} WHERE p.campaign = @campaign",
            new { campaign },
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );

    /// <summary>Returns the newest public events that chose to be listed, including past ones.</summary>
    public ValueTask<ImmutableArray<SignUpEvent>> ListListedEventsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            {s_selectEventSql}
            WHERE p.is_listed AND {IsActiveSql} ORDER BY l.created_at DESC LIMIT {MaxListedEvents}
            """,
            parameters: null,
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );

    /// <summary>Returns the events whose page is published, including past ones.</summary>
    public async Task<IReadOnlyList<SignUpEvent>> ListPublicAsync(CancellationToken cancellationToken)
    {
        var pages = await tables.ListAsync(
            s_selectEventSql,
            parameters: null,
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );
        return pages.RemoveAll(page => !page.IsPublic);
    }

    private sealed record EventRow(
        string Slug,
        string Name,
        string Settings,
        string Site,
        DateTimeOffset? EventStart,
        bool IsActive,
        string? Details
    )
    {
        public SignUpEvent ToEvent() =>
            new(
                Slug,
                Name,
                ColumnTypes.FromJson<SignUpSettings>(Settings),
                Site,
                IsActive,
                EventDetailsColumn.Parse(Details)
            )
            {
                EventStart = EventStart,
            };
    }
}
