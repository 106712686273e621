namespace Actors.Migrations;

/// <summary>Gives the audit events of version 2.1 their action, actor and subjects. Their texts stay.</summary>
[Step("2.2", "platform-104-audit-conversion")]
internal sealed class AuditConversion : IStep
{
    private readonly FormerAuditReader _reader = new();

    public void Run(StoredData data)
    {
        data.Insert("audit_subject", "event_id, ordinal, kind, subject_id, name", ListSubjectRows(data));
        data.Update("audit_event", "id", "action, actor_id, repeats, details", ListEventRows(data));
        ConvertPendingErasures(data);
    }

    private IEnumerable<(long Id, ConvertedAuditEvent Event)> ReadEvents(StoredData data) =>
        from row in data.Stream("SELECT id, who, what, about FROM audit_event WHERE action = ''")
        let converted = _reader.Read(row.Get<string>("who"), row.Get<string>("what"), row.Get<string>("about"))
        select (row.Get<long>("id"), converted);

    private IEnumerable<object?[]> ListSubjectRows(StoredData data)
    {
        foreach (var (id, converted) in ReadEvents(data))
        {
            foreach (var (ordinal, subject) in converted.Subjects.Index())
            {
                yield return [id, ordinal, subject.Kind, FormerAuditReader.TruncateId(subject.Id), subject.Name];
            }
        }
    }

    private IEnumerable<object?[]> ListEventRows(StoredData data)
    {
        foreach (var (id, converted) in ReadEvents(data))
        {
            var details = converted.Repeats > 0 ? new JsonArray(new JsonObject { ["text"] = converted.Target }) : null;
            yield return [id, converted.Action, converted.ActorId, converted.Repeats, details];
        }
    }

    /// <summary>An unfinished erasure may have removed its record, so only its traces lead to the events.</summary>
    private static void ConvertPendingErasures(StoredData data)
    {
        var erasures = data.Query("""SELECT kind, fingerprint, traces FROM erasure WHERE traces LIKE '%"actions":%'""");
        foreach (var erasure in erasures)
        {
            var traces = erasure.Get<JsonNode>("traces");
            var converted =
                from trace in traces["audit"]!.AsArray()
                let actions = trace["actions"]!.AsArray().Select(action => (string)action!).ToList()
                from subject in ListSubjects(erasure.Get<string>("kind"), (string)trace["value"]!, actions)
                select ToTrace(subject);
            traces["audit"] = new JsonArray([.. converted]);
            data.Execute(
                "UPDATE erasure SET traces = @traces WHERE fingerprint = @fingerprint",
                new { traces, fingerprint = erasure["fingerprint"] }
            );
        }
    }

    private static JsonObject ToTrace(ConvertedAuditSubject subject) =>
        new()
        {
            ["subject"] = new JsonObject
            {
                ["kind"] = subject.Kind,
                ["id"] = subject.Id,
                ["name"] = subject.Name,
            },
            ["keeps_id"] = subject.Name.Length > 0,
        };

    private static ConvertedAuditSubject[] ListSubjects(string erasureKind, string value, List<string> actions) =>
        (erasureKind, value.Split(' ', 2)) switch
        {
            ("staff-account", _) => [new("actor", FormerAuditReader.GetActorId(value))],
            ("notification-user", _) => [new("users", value), new("groups", value)],
            ("print-member", [var id, var name]) when id.All(char.IsAsciiDigit) => [new("members", id, name)],
            ("print-member", _) => [new("file-owners", value)],
            ("meeting" or "meeting-participant", _) =>
            [
                new(actions.Contains("/links") ? "links" : "meeting-names", value),
            ],
            (_, [var id, var name]) when actions.Count > 0 && Guid.TryParse(id, out var reader) =>
            [
                new("readers", $"{reader.ToString("N")[..8]}…", name),
            ],
            _ => [new("dossiers", value), new("permits", value), new("alerts", value)],
        };
}
