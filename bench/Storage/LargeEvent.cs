namespace Actors.Bench.Storage;

/// <summary>Enlarges a data folder of any format, by copying an admitted ticket and a refused second scan.</summary>
internal static class LargeEvent
{
    public const int ScansPerTicket = 5;

    private static readonly string[] s_ticketTables =
    [
        "tally_certificate",
        "tally_person",
        "tally_attendee",
        "tally_stay",
        "tally_entry",
    ];

    public static void AddTo(string dataFolder, int tickets)
    {
        using var database = new SqliteFile(dataFolder);
        var columns = database.ListColumns("tally_event");
        var (admitted, refused) = columns.Contains("effect")
            ? ("effect = 1", "type = 1 AND effect = 0 AND answer = 12")
            : ("outcome = 1", "outcome = 2");
        database.Execute(
            $"""
            PRAGMA synchronous = OFF; PRAGMA cache_size = -500000;
            CREATE TEMP TABLE model_ticket AS SELECT certificate, campaign FROM tally_event
            WHERE certificate IN (SELECT certificate FROM tally_certificate WHERE NOT revoked)
              AND campaign IN (SELECT campaign FROM tally_event WHERE {refused})
            GROUP BY certificate HAVING max({admitted}) ORDER BY count(*) LIMIT 1;
            CREATE TEMP TABLE log_start AS SELECT min({(columns.Contains("position") ? "position" : "id")}) AS place
            FROM tally_event
            """
        );
        const string OfTicket = "certificate = (SELECT certificate FROM model_ticket)";
        foreach (var table in s_ticketTables)
        {
            var changes = DescribeTicket();
            changes["change"] = "(SELECT max(change) FROM tally_certificate) + i";
            database.AddCopies(table, tickets, changes, OfTicket);
        }

        if (columns.Contains("sequence"))
        {
            // The first format has a ticket's definition and its stay in grain state.
            foreach (var name in (string[])["certificate", "certificate-stay"])
            {
                const string ModelKey = "lower(hex((SELECT certificate FROM model_ticket)))";
                var key = $"replace(model.key, {ModelKey}, lower(hex({CreateUuid(0)})))";
                var model = $"name = '{name}' AND instr(key, {ModelKey})";
                database.AddCopies("grain_state", tickets, new() { ["id"] = "NULL", ["key"] = key }, model);
            }
        }

        for (var round = 0; round < ScansPerTicket; round++)
        {
            var model =
                round == 0
                    ? $"{OfTicket} AND {admitted}"
                    : $"{refused} AND campaign = (SELECT campaign FROM model_ticket)";
            database.AddCopies("tally_event", tickets, DescribeScan(round, tickets, columns), model);
        }
    }

    public static void ThrowIfIncomplete(string dataFolder, int tickets)
    {
        using var database = new SqliteFile(dataFolder);
        if (database.Count("tally_certificate") < tickets || database.Count("tally_event") < tickets * ScansPerTicket)
        {
            throw new InvalidOperationException("Tickets or scans are missing after the upgrade.");
        }
    }

    private static Dictionary<string, string> DescribeTicket() =>
        new() { ["certificate"] = CreateUuid(0), ["event_id"] = CreateUuid(1) };

    /// <summary>The copies come before the fixture's scans in the log, where its lists have already read them.</summary>
    private static Dictionary<string, string> DescribeScan(int round, int tickets, List<string> columns)
    {
        var offset = $"{(round - ScansPerTicket - 1) * tickets} + i";
        var changes = DescribeTicket();
        changes["event"] = CreateUuid(round + 1);
        changes["event_id"] = CreateUuid(round + 1);
        changes["number"] = $"model.number * 0 + {round + 1}";
        changes["sequence"] = $"{(round + 1) * tickets} + i";
        changes["position"] = $"(SELECT place FROM log_start) + {offset}";
        changes["id"] = columns.Contains("position") ? "NULL" : $"(SELECT place FROM log_start) + {offset}";
        return changes;
    }

    /// <summary>Returns the SQL for a UUID that depends on <c>i</c>, and is spread over an index like a random one.</summary>
    private static string CreateUuid(int kind) =>
        $"unhex(printf('%08x00000000%04x%012x', (i * 2654435761 + {kind} * 1234567891) % 4294967296, {kind}, i))";
}
