namespace Actors.Tallying.Events;

/// <summary>The statements with which erasure and retention change the tables of this area.</summary>
internal static class EventsErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } =
    [new("tally_sign_up", "id", isKeyUnique: true)];

    /// <summary>The tables that only deleting a campaign empties.</summary>
    public static ImmutableArray<CampaignTable> OtherTables { get; } =
    [
        new("tally_contact", "reader"),
        new("tally_session", "id", isKeyUnique: true),
        new("tally_series", "id"),
        new("tally_sign_up_page", "campaign"),
        new("tally_data_generation", "campaign"),
    ];

    /// <summary>Records the positions up to which a campaign's certificates and log have been anonymised.</summary>
    public static SqlStatement SaveProgress(string campaign, long change, long position) =>
        new(
            """
            UPDATE tally_campaign_lifecycle SET change_cursor = @change, log_cursor = @position
            WHERE campaign = @campaign
            """,
            new
            {
                campaign,
                change,
                position,
            }
        );

    /// <summary>Stores log rows whose names have been replaced.</summary>
    public static SqlStatement ReplaceNames(Tables tables, IEnumerable<NamedLogRow> rows)
    {
        const string Columns =
            "wanted uuid, new_name text, new_gate text, new_actor text, new_first text, new_displaced text, "
            + "new_state text, new_conflicts text";
        var values = rows.Select(row => new
        {
            Wanted = row.EventId,
            NewName = row.ReaderName,
            NewGate = row.Gate,
            NewActor = row.Actor,
            NewFirst = row.First,
            NewDisplaced = row.Displaced,
            NewState = row.State,
            NewConflicts = row.Conflicts,
        });
        return new(
            $"""
            UPDATE tally_event
            SET reader_name = item.new_name, gate = item.new_gate, actor = item.new_actor, first = item.new_first,
              displaced = item.new_displaced, state = item.new_state, conflicts = item.new_conflicts
            FROM {tables.JsonRowsSql("@rows", Columns)} WHERE event_id = item.wanted
            """,
            new { rows = ColumnTypes.ToJson(values) }
        );
    }

    public static SqlStatement DeleteLogRange(string campaign, long after, long upTo) =>
        new(
            "DELETE FROM tally_event WHERE campaign = @campaign AND id > @after AND id <= @upTo",
            new
            {
                campaign,
                after,
                upTo,
            }
        );

    public static SqlStatement DeleteScans(Tables tables, IEnumerable<Guid> eventIds) =>
        new("DELETE FROM tally_event WHERE event_id IN @ids", new { ids = tables.SelectIds(eventIds) });

    public static SqlStatement DeleteReader(string campaign, Guid reader) =>
        new(
            """
            DELETE FROM tally_reader WHERE reader = @reader;
            DELETE FROM tally_reader_list WHERE reader = @reader AND campaign = @campaign
            """,
            new { campaign, reader }
        );

    public static SqlStatement DeleteCallOffReasons(string campaign) =>
        new(
            "UPDATE tally_session SET follow_up_text = NULL WHERE campaign = @campaign AND follow_up_text IS NOT NULL",
            new { campaign }
        );
}
