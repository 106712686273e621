namespace Actors.Migrations.Tests;

public sealed class ScanSessionsTests
{
    private static readonly Guid s_saturday = Guid.NewGuid();
    private static readonly Guid s_sunday = Guid.NewGuid();
    private static readonly DateTimeOffset s_start = new(2026, 11, 21, 10, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Run_MovedAndReplacedTickets_GivesEachEntryTheSessionOfItsTime()
    {
        using var old = new OldDatabase("3.0/641-tallying");
        var data = old.Data;
        data.Insert(
            "tally_session",
            "id, campaign, starts_at, ends_at",
            [
                [s_sunday, "fair", At(24), At(25)],
            ]
        );
        var pastTerms = new JsonArray(
            new JsonObject
            {
                ["terms"] = new JsonObject
                {
                    ["session_id"] = s_saturday,
                    ["validity_start"] = At(0),
                    ["validity_end"] = At(1),
                },
                ["until"] = At(24),
            }
        );
        var walkIn = AddTicket(data, "fair", s_sunday, pastTerms);
        var saturday = AddEntry(data, "fair", walkIn, hour: 0);
        var copy = AddEntry(data, "fair", AddTicket(data, "fair", s_sunday), hour: 0, original: saturday);
        Guid[] entries =
        [
            saturday,
            AddEntry(data, "fair", walkIn, hour: 5),
            AddEntry(data, "fair", walkIn, hour: 24),
            AddEntry(data, "fair", AddTicket(data, "fair", s_sunday), hour: 0, original: copy),
            AddEntry(data, "fair", AddTicket(data, "fair", session: null), hour: 24),
            AddEntry(data, "gala", AddTicket(data, "gala", session: null), hour: 24),
        ];

        old.RunStep();

        var rows = data.Query(
                """
                SELECT e.event_id, e.session_id, i.session_id AS indexed_id, i.is_irregular
                FROM tally_event e JOIN tally_entry i ON i.event_id = e.event_id
                """
            )
            .ToDictionary(row => row.Get<Guid>("event_id"));
        Guid?[] expected = [s_saturday, null, s_sunday, s_saturday, Guid.Empty, null];
        Assert.Equal(expected, entries.Select(id => rows[id].Get<Guid?>("session_id")));
        Assert.Equal(expected, entries.Select(id => rows[id].Get<Guid?>("indexed_id")));
        Assert.Equal([true, true, false, true, false, false], entries.Select(id => rows[id].Get<bool>("is_irregular")));
    }

    private static DateTimeOffset At(int hour) => s_start.AddHours(hour);

    private static Guid AddTicket(StoredData data, string campaign, Guid? session, JsonArray? pastTerms = null)
    {
        var id = Guid.NewGuid();
        data.Execute(
            """
            INSERT INTO tally_certificate (certificate, campaign, change, code, version, revoked, data, metadata, qr_text,
              session_id, validity_start, validity_end, past_terms)
            VALUES (@id, @campaign, (SELECT count(*) FROM tally_certificate), '', 1, FALSE, '[]', '[]', '',
              @session, @start, @end, @pastTerms);
            INSERT INTO tally_attendee (certificate, campaign, name, name_key, search_key, valid_from, valid_until,
              revoked, blocked, inside_until, session_id)
            VALUES (@id, @campaign, '', '', '', @start, @end, FALSE, FALSE, 0, @session)
            """,
            new
            {
                id,
                campaign,
                session,
                start = At(24),
                end = At(25),
                pastTerms,
            }
        );
        return id;
    }

    private static Guid AddEntry(StoredData data, string campaign, Guid ticket, int hour, Guid? original = null)
    {
        var id = Guid.NewGuid();
        data.Execute(
            """
            INSERT INTO tally_event (campaign, id, certificate, event_id, type, related_event, reader, reader_name,
              offline, reader_time, clock_offset, received_at, time, effect, counts)
            VALUES (@campaign, (SELECT count(*) FROM tally_event), @ticket, @id, 1, @original, @id, '',
              FALSE, @time, 0, @time, @time, 1, '{}');
            INSERT INTO tally_entry (event_id, campaign, certificate, zone, time, valid_from, valid_until, revoked)
            VALUES (@id, @campaign, @ticket, 'main', @time, 0, 0, FALSE)
            """,
            new
            {
                id,
                campaign,
                ticket,
                original,
                time = At(hour),
            }
        );
        return id;
    }
}
