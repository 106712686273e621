namespace Actors.Migrations;

/// <summary>
/// Makes the outcomes of past meetings final, so that newer rules do not judge them again, and has them counted.
/// </summary>
[Step("3.0", "611-meetings-outcomes")]
internal sealed class MeetingOutcomesStep : IStep
{
    /// <summary>The names in a state, in the order of their numbers in a table.</summary>
    private static readonly string[] s_outcomes =
    [
        "Held",
        "CouldNotConnect",
        "Cancelled",
        "MissedEachOther",
        "HostDidNotCome",
        "GuestDidNotCome",
        "NoOneCame",
        "Unknown",
    ];

    public void Run(StoredData data)
    {
        data.States.Update("meeting", state =>
        {
            if (state.Json["Meeting"] is not { } meeting || state.Json["Evidence"]?["Announced"] is null)
            {
                return false;
            }

            var evidence = state.Json["Evidence"]!;
            evidence["IsFinal"] = true;
            evidence["Server"] = (string?)meeting["Server"];
            return true;
        });

        // The list has the instant of a start that was given in local time. A start such as 0001-01-01 means "always".
        var starts = data.Stream("SELECT id, CASE WHEN starts > 0 THEN starts ELSE created END AS at FROM meeting")
            .ToDictionary(row => row.Get<string>("id"), row => row.Get<long>("at"), StringComparer.Ordinal);
        var rows =
            from state in data.States.List("meeting")
            let id = state.Key.Split(':')[^1]
            let evidence = state.Json["Evidence"] ?? new JsonObject()
            where (bool?)evidence["IsFinal"] is true && starts.ContainsKey(id)
            let outcome = Array.IndexOf(s_outcomes, (string?)evidence["Announced"])
            select new object?[] { id, 1, starts[id], (string?)evidence["Server"] ?? "", outcome };
        data.Insert("meeting_occurrence", "meeting, number, starts, server, counted_outcome", rows);

        if (starts.Count > 0 || HasEverListedAMeeting(data))
        {
            data.RequestRebuild("meeting-totals");
        }
    }

    /// <summary>An installation that never had a meeting cannot have deleted one.</summary>
    private static bool HasEverListedAMeeting(StoredData data) =>
        data.Scalar<long?>(
            data.IsPostgres
                ? "SELECT pg_sequence_last_value(CAST(pg_get_serial_sequence('meeting', 'number') AS regclass))"
                : "SELECT max(seq) FROM main.sqlite_sequence WHERE name = 'meeting'"
        ) > 0;
}
