using System.Text.Json.Nodes;

namespace Actors.Storage;

/// <summary>Gives the audit events of version 2.1 their action, actor and subjects. Their texts stay.</summary>
/// <remarks>
/// This folder is the only code that interprets those texts. It describes what version 2.1 wrote, so it does not follow
/// later changes, and it can be deleted when upgrades from that version end.
/// </remarks>
internal static class AuditConversion
{
    private const int PageSize = 5_000;

    public static RowConversion Step { get; } = new("104-audit-conversion", RunAsync);

    private static async Task RunAsync(ConversionTables tables)
    {
        var reader = new FormerAuditReader();
        var page = await ReadPageAsync(tables, after: long.MinValue);
        while (!page.IsEmpty)
        {
            // A condition on the action in the query could make PostgreSQL scan the table for each page.
            var pending = page.Where(row => row.Action.Length == 0);
            var events = pending.Select(row => (row.Id, Event: reader.Read(row.Who, row.What, row.About))).ToList();
            await tables.UpdateAsync(
                "audit_event",
                "id bigint",
                "action text, actor_id text, repeats bigint, details text",
                events.Select(entry => new
                {
                    entry.Id,
                    entry.Event.Action,
                    entry.Event.ActorId,
                    entry.Event.Repeats,
                    Details = AuditStore.FormatDetails(entry.Event),
                })
            );
            await tables.InsertAsync(
                "audit_subject",
                AuditSubjectRow.ColumnsWithTypes,
                events.SelectMany(entry => AuditSubjectRow.List(entry.Id, entry.Event))
            );
            page = await ReadPageAsync(tables, page[^1].Id);
        }

        await ConvertPendingErasuresAsync(tables);
    }

    private static Task<ImmutableArray<EventRow>> ReadPageAsync(ConversionTables tables, long after) =>
        tables.ListAsync<EventRow>(
            $"SELECT id, action, who, what, about FROM audit_event WHERE id > @after ORDER BY id LIMIT {PageSize}",
            new { after }
        );

    /// <summary>An unfinished erasure may have removed its record, so only its traces lead to the events.</summary>
    private static async Task ConvertPendingErasuresAsync(ConversionTables tables)
    {
        var erasures = await tables.ListAsync<ErasureRow>(
            """SELECT kind, fingerprint, traces FROM erasure WHERE traces LIKE '%"actions":%'""",
            new { }
        );
        foreach (var erasure in erasures)
        {
            var traces = JsonNode.Parse(erasure.Traces)!;
            var converted =
                from trace in traces["audit"]!.AsArray()
                let actions = trace["actions"]!.AsArray().Select(action => (string)action!).ToList()
                from subject in ListSubjects(erasure.Kind, (string)trace["value"]!, actions)
                select new { Subject = subject, KeepsId = subject.Name.Length > 0 };
            traces["audit"] = JsonNode.Parse(ColumnTypes.ToJson(converted));
            await tables.ExecuteAsync(
                "UPDATE erasure SET traces = @traces WHERE fingerprint = @fingerprint",
                new { traces = traces.ToJsonString(), fingerprint = erasure.Fingerprint }
            );
        }
    }

    private static AuditSubject[] ListSubjects(string erasureKind, string value, List<string> actions) =>
        (erasureKind, value.Split(' ', 2)) switch
        {
            ("staff-account", _) => [AuditSubject.Actor(FormerAuditReader.GetActorId(value))],
            ("notification-user", _) => [new("users", value), new("groups", value)],
            ("print-member", [var id, var name]) when id.All(char.IsAsciiDigit) => [new("members", id, name)],
            ("print-member", _) => [new("file-owners", value)],
            ("meeting" or "meeting-participant", _) =>
            [
                new(actions.Contains("/links") ? "links" : "meeting-names", value),
            ],
            (_, [var id, var name]) when actions.Count > 0 && Guid.TryParse(id, out var reader) =>
            [
                new("readers", $"{new MaskedUuid(reader)}", name),
            ],
            _ => [new("dossiers", value), new("permits", value), new("alerts", value)],
        };

    private sealed record EventRow(long Id, string Action, string Who, string What, string About);

    private sealed record ErasureRow(string Kind, string Fingerprint, string Traces);
}
