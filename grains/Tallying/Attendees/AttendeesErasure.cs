namespace Actors.Tallying.Attendees;

/// <summary>The statements with which erasure and retention change the tables of this area.</summary>
internal static class AttendeesErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } =
    [new("tally_dismissed_finding", "finding_id")];

    /// <summary>The tables that only deleting a campaign empties.</summary>
    public static ImmutableArray<CampaignTable> OtherTables { get; } =
    [
        new("tally_attendee", "certificate", isKeyUnique: true),
        new("tally_entry", "event_id", isKeyUnique: true),
        new("tally_open_conflict", "certificate"),
        new("tally_session_run", "session_id"),
        new("tally_tick", "holder_id", isKeyUnique: true),
        new("tally_arrival", "ticket_id", isKeyUnique: true),
        new("tally_arrival_total", "day"),
        new("tally_visitor_count", "first_day"),
        new("tally_date_figure", "day"),
    ];

    /// <summary>Replaces the personal fields of one attendee with the name that an erased ticket shows.</summary>
    public static SqlStatement EraseAttendee(string campaign, Guid certificate)
    {
        var name = TicketHolder.None.GetDisplayName(certificate, buyerName: null);
        return new(
            """
            UPDATE tally_attendee
            SET name = @name, email = NULL, reference = NULL, name_key = @nameKey, surname_key = @nameKey,
              search_key = @nameKey
            WHERE certificate = @certificate AND campaign = @campaign
            """,
            new
            {
                campaign,
                certificate,
                name,
                nameKey = NameKey.From(name),
            }
        );
    }

    /// <summary>Empties the personal fields of attendees, until the index reads their certificates again.</summary>
    public static SqlStatement ClearAttendees(Tables tables, IEnumerable<Guid> certificates) =>
        new(
            """
            UPDATE tally_attendee
            SET name = '', email = NULL, reference = NULL, name_key = '', surname_key = '', search_key = ''
            WHERE certificate IN @ids
            """,
            new { ids = tables.SelectIds(certificates) }
        );

    /// <summary>Removes the names of gates and readers that were copied from the scans of certificates.</summary>
    public static SqlStatement AnonymiseScans(Tables tables, string campaign, IEnumerable<Guid> certificates) =>
        new(
            """
            UPDATE tally_attendee SET gate = NULL WHERE certificate IN @ids AND gate IS NOT NULL;
            UPDATE tally_entry SET gate = NULL WHERE certificate IN @ids AND gate IS NOT NULL;
            UPDATE tally_open_conflict SET first_reader_name = @name WHERE campaign = @campaign AND certificate IN @ids
            """,
            new
            {
                campaign,
                ids = tables.SelectIds(certificates),
                name = AnonymousReaders.Name,
            }
        );

    /// <summary>Deletes the entries and conflicts that were derived from rows of the log.</summary>
    public static SqlStatement DeleteScans(Tables tables, IEnumerable<Guid> eventIds) =>
        new(
            """
            DELETE FROM tally_entry WHERE event_id IN @ids;
            DELETE FROM tally_open_conflict WHERE event_id IN @ids
            """,
            new { ids = tables.SelectIds(eventIds) }
        );

    /// <summary>Deletes a campaign's ticks that were made before a time.</summary>
    public static SqlStatement DeleteTicks(string campaign, DateTimeOffset before) =>
        new(
            "DELETE FROM tally_tick WHERE campaign = @campaign AND ticked_at < @before",
            new { campaign, before = ColumnTypes.ToTicks(before) }
        );

    public static SqlStatement DeleteStays(Tables tables, IEnumerable<Guid> certificates) =>
        new("DELETE FROM tally_stay WHERE certificate IN @ids", new { ids = tables.SelectIds(certificates) });

    public static SqlStatement DeleteCursor(string campaign) =>
        new("DELETE FROM tally_attendee_cursor WHERE campaign = @campaign", new { campaign });
}
