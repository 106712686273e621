namespace Actors.Migrations;

/// <summary>
/// Gives the jobs that terminals remember a record for each print, which replaces the reservations of the quotas, the
/// unfinished submissions and each file's latest job. No charge changes.
/// </summary>
[Step("3.0", "511-printing-records-of-jobs")]
internal sealed class PrintRecordsStep : IStep
{
    private const int OpenPhase = 0;
    private const int ConfirmedPhase = 3;

    private static readonly string[] s_states =
    [
        "Queued",
        "Taken",
        "Printing",
        "Stopped",
        "Done",
        "Failed",
        "Unknown",
        "Cancelled",
    ];

    public void Run(StoredData data)
    {
        var files = data
            .States.List("print-file")
            .Select(state => state.Json["File"])
            .Where(file => file?["Job"] is not null)
            .Select(file => new SentFile((Guid)file!["Id"]!, FindAccount(file), (Guid)file["Job"]!["Job"]!))
            .ToDictionary(file => file.Id);
        var byJob = files.Values.ToLookup(file => file.Job);
        foreach (var state in data.States.List("terminal").ToList())
        {
            var terminal = state.Key["terminal:".Length..];
            var prints = ListObjects(state.Json["Ended"])
                .Reverse()
                .SelectMany(job => ListEndedPrints(data, terminal, job, files, byJob))
                .Concat(ListObjects(state.Json["Items"]).SelectMany(ListQueuedPrints));
            foreach (var print in prints)
            {
                Save(data, terminal, print);
            }
        }

        data.Execute(
            $"""
            INSERT INTO print_fact (id, file, member, terminal, at, queued_at, changed_at, ordered, sheets, state)
            SELECT id, file, member, terminal, printed_at, printed_at, printed_at, sheets, 0, {ToNumber("Unknown")}
            FROM print_refund_request request WHERE NOT EXISTS (SELECT 1 FROM print_fact WHERE id = request.id)
            """
        );
        data.Execute("DELETE FROM grain_state WHERE grain_type IN ('print-quota', 'print-submission')");
        data.Execute("DELETE FROM reminder WHERE GrainId LIKE 'printsubmission/%'");
        data.States.Update("print-file", state =>
            Remove(state.Json["File"], "Terminal", "TakenAt", "Job", "EarlierTerminals", "TakenOptions")
        );
        data.States.Update("terminal", state =>
        {
            foreach (var job in ListObjects(state.Json["Ended"]))
            {
                Remove(job, "FileIds", "FileSheets", "FileStates", "FilePrints");
            }

            Remove(state.Json, "Releases", "ExpectedDownload");
            return true;
        });
    }

    private static IEnumerable<Print> ListQueuedPrints(JsonObject item)
    {
        var fetched = (item["Fetched"]?.AsArray() ?? []).Select(id => (Guid)id!).ToHashSet();
        var takenAt = (DateTimeOffset?)item["TakenAt"];
        var progress = item["Progress"]!;
        var documents = ListObjects(item["Item"]!["Files"])
            .Where(file => !((string)file["StoredName"]!).StartsWith("badge-", StringComparison.Ordinal));
        var before = 0;
        foreach (var (ordinal, file) in documents.Index())
        {
            var id = (Guid)file["Print"]!;
            var sheets = (int)file["Sheets"]!;
            var print = new Print(
                id,
                (Guid)file["File"]!,
                (long?)file["Owner"],
                (Guid)item["Item"]!["Id"]!,
                ordinal,
                sheets,
                (DateTimeOffset)item["QueuedAt"]!
            )
            {
                Options = ToColumn(file["Options"]!),
            };
            if (fetched.Contains(id))
            {
                yield return print with
                {
                    State = "Taken",
                };
                continue;
            }

            yield return print with
            {
                IsOpen = true,
                BegunAt = takenAt,
                State = takenAt is null ? "Queued" : (string)progress["State"]!,
                Reason = (string?)progress["Reason"],
                Sheet = CountOwn(progress["Sheet"], before, sheets),
            };
            before += sheets;
        }
    }

    /// <remarks>The first formats kept no list of a job's files, but each file knew its latest job.</remarks>
    private static IEnumerable<Print> ListEndedPrints(
        StoredData data,
        string terminal,
        JsonObject job,
        Dictionary<Guid, SentFile> files,
        ILookup<Guid, SentFile> byJob
    )
    {
        var jobId = (Guid)job["Id"]!;
        var queuedAt = (DateTimeOffset)job["QueuedAt"]!;
        var progress = job["Progress"]!;
        var ids = job["FileIds"]?.AsArray().Select(id => (Guid)id!) ?? byJob[jobId].Select(file => file.Id);
        var before = 0;
        foreach (var (ordinal, file) in ids.Index())
        {
            var state = (string)(job["FileStates"]?[ordinal] ?? progress["State"]!)!;
            var id = (Guid?)job["FilePrints"]?[ordinal];
            var charge = FindCharge(data, id, file, terminal, state is "Cancelled" or "Unknown" ? null : queuedAt);
            var charged = charge?.Get<int>("sheets");
            var isAlone = (int)job["Files"]! == 1;
            var sheets = (int?)job["FileSheets"]?[ordinal] ?? (isAlone ? null : charged) ?? (int)job["Sheets"]!;
            var isComplete = state is "Failed" && !isAlone && charged == sheets;

            // A print without a charge matters only as long as its file exists.
            if (charge is not null || files.ContainsKey(file))
            {
                var printId = charge?.Get<Guid>("id") ?? id ?? Guid.NewGuid();
                yield return new(
                    printId,
                    file,
                    files.GetValueOrDefault(file)?.Account,
                    jobId,
                    ordinal,
                    sheets,
                    queuedAt
                )
                {
                    State = isComplete ? "Done" : state,
                    Reason = isComplete || state != (string?)progress["State"] ? null : (string?)progress["Reason"],
                    Sheet = CountOwn(progress["Sheet"], before, sheets),
                };
            }

            before += sheets;
        }
    }

    /// <param name="queuedAt">When the job was queued, to find a charge without its ID, or null if it has none.</param>
    private static Row? FindCharge(StoredData data, Guid? id, Guid file, string terminal, DateTimeOffset? queuedAt)
    {
        if (id is { } known)
        {
            return data.Query("SELECT id, sheets FROM print_fact WHERE id = @known", new { known }).FirstOrDefault();
        }

        const string sql = """
            SELECT id, sheets FROM print_fact WHERE file = @file AND terminal = @terminal AND job IS NULL AND at >= @since
            ORDER BY place LIMIT 1
            """;
        return queuedAt is { } since
            ? data.Query(
                    sql,
                    new
                    {
                        file,
                        terminal,
                        since,
                    }
                )
                .FirstOrDefault()
            : null;
    }

    /// <summary>Adds a print's record, or completes the row of its charge.</summary>
    private static void Save(StoredData data, string terminal, Print print)
    {
        var isCharged = data.Query("SELECT id FROM print_fact WHERE id = @Id", new { print.Id }).Count > 0;
        var isOpen = print.IsOpen && !isCharged;
        var state = print.IsOpen && isCharged ? "Taken" : print.State;
        var reason = print.Reason?.Replace("\0", "", StringComparison.Ordinal);
        data.Execute(
            """
            INSERT INTO print_fact (id, file, member, terminal, at, sheets, job, ordinal, options, ordered, queued_at,
              state, phase, reason, fault, sheet, held, changed_at)
            VALUES (@Id, @File, @Member, @terminal, @at, 0, @Job, @Ordinal, @Options, @Ordered, @QueuedAt,
              @state, @phase, @reason, @fault, @Sheet, @held, @at)
            ON CONFLICT (id) DO UPDATE SET job = excluded.job, ordinal = excluded.ordinal, options = excluded.options,
              ordered = excluded.ordered, queued_at = excluded.queued_at, state = excluded.state,
              reason = excluded.reason, sheet = excluded.sheet
            """,
            new
            {
                print.Id,
                print.File,
                print.Member,
                terminal,
                at = print.BegunAt ?? print.QueuedAt,
                print.Job,
                print.Ordinal,
                print.Options,
                print.Ordered,
                print.QueuedAt,
                state = ToNumber(state),
                phase = isOpen ? OpenPhase : ConfirmedPhase,
                reason,
                fault = state is "Stopped" ? reason : null,
                print.Sheet,
                held = isOpen && state is not "Unknown" ? print.Ordered : 0,
            }
        );
    }

    private static long? FindAccount(JsonNode file) => (bool?)file["IsGuest"] is true ? 0 : (long?)file["Owner"]?["Id"];

    private static int ToNumber(string state) => Array.IndexOf(s_states, state);

    private static int? CountOwn(JsonNode? ofJob, int before, int sheets) =>
        ofJob is null ? null : Math.Clamp((int)ofJob - before, 0, sheets);

    private static string ToColumn(JsonNode options) =>
        new JsonObject(
            options
                .AsObject()
                .Select(option =>
                    KeyValuePair.Create(
                        JsonNamingPolicy.SnakeCaseLower.ConvertName(option.Key),
                        option.Value?.DeepClone()
                    )
                )
        ).ToText();

    private static IEnumerable<JsonObject> ListObjects(JsonNode? array) => array?.AsArray().OfType<JsonObject>() ?? [];

    /// <summary>Removes properties, and returns whether there was an object.</summary>
    private static bool Remove(JsonNode? json, params string[] names)
    {
        foreach (var name in names)
        {
            json?.AsObject().Remove(name);
        }

        return json is not null;
    }

    private sealed record SentFile(Guid Id, long? Account, Guid Job);

    private sealed record Print(
        Guid Id,
        Guid File,
        long? Member,
        Guid Job,
        int Ordinal,
        int Ordered,
        DateTimeOffset QueuedAt
    )
    {
        public string? Options { get; init; }

        public bool IsOpen { get; init; }

        public DateTimeOffset? BegunAt { get; init; }

        public string State { get; init; } = "Queued";

        public string? Reason { get; init; }

        public int? Sheet { get; init; }
    }
}
