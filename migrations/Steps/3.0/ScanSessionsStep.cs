namespace Actors.Migrations;

/// <summary>Gives each stored entry and exit the session that its ticket had at the time.</summary>
/// <remarks>A certificate has only its last 32 terms. An older scan gets no session, and so counts by its time.</remarks>
[Step("3.0", "641-tallying-sessions-of-old-scans")]
internal sealed class ScanSessionsStep : IStep
{
    /// <summary>The types are "seen" and "exit". Only a row with counts let a person through.</summary>
    private const string SelectPassagesSql = """
        SELECT e.event_id, e.time, c.session_id, c.validity_start, c.validity_end, c.past_terms
        FROM tally_event e JOIN tally_certificate c ON c.certificate = e.certificate
        WHERE e.campaign IN (SELECT campaign FROM tally_session) AND e.type IN (1, 3) AND e.counts IS NOT NULL
        """;

    /// <summary>A replacement has copies of the earlier scans, but not the terms that the ticket had then.</summary>
    private const string FollowOriginalsSql = """
        UPDATE tally_event AS moved SET session_id = original.session_id FROM tally_event original
        WHERE moved.related_event IS NOT NULL AND moved.type IN (1, 3) AND original.event_id = moved.related_event
          AND original.certificate <> moved.certificate AND moved.session_id IS DISTINCT FROM original.session_id
        """;

    private const string UpdateIndexSql = """
        UPDATE tally_entry AS entry
        SET session_id = e.session_id, is_irregular = (coalesce(e.session_id, @none) <> coalesce(a.session_id, @none))
        FROM tally_event e, tally_attendee a
        WHERE entry.campaign IN (SELECT campaign FROM tally_session)
          AND e.event_id = entry.event_id AND a.certificate = entry.certificate
        """;

    public void Run(StoredData data)
    {
        data.Update("tally_event", "event_id", "session_id", ListSessions(data));

        // A ticket that was replaced several times has copies of copies.
        int changed;
        do
        {
            changed = data.Execute(FollowOriginalsSql);
        } while (changed > 0);

        data.Execute(UpdateIndexSql, new { none = Guid.Empty });
    }

    private static IEnumerable<object?[]> ListSessions(StoredData data)
    {
        foreach (var row in data.Stream(SelectPassagesSql))
        {
            var time = row.Get<DateTimeOffset>("time");
            var terms = GetTermsAt(row, time);
            if (terms.SessionId is null || (terms.Start <= time && time < terms.End))
            {
                yield return [row["event_id"], terms.SessionId ?? Guid.Empty];
            }
        }
    }

    private static Terms GetTermsAt(Row row, DateTimeOffset time)
    {
        var past = row.Get<JsonArray?>("past_terms")?.FirstOrDefault(item => time < (DateTimeOffset)item!["until"]!);
        return past?["terms"] is { } terms
            ? new(
                (Guid?)terms["session_id"],
                (DateTimeOffset?)terms["validity_start"],
                (DateTimeOffset?)terms["validity_end"]
            )
            : new(
                row.Get<Guid?>("session_id"),
                row.Get<DateTimeOffset?>("validity_start"),
                row.Get<DateTimeOffset?>("validity_end")
            );
    }

    private sealed record Terms(Guid? SessionId, DateTimeOffset? Start, DateTimeOffset? End);
}
