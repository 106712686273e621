namespace Actors.Migrations;

/// <summary>Lists the latest email of each personal link, with the failures that the mail queue still knows.</summary>
[Step("3.0", "432-meetings-failed-invitations")]
internal sealed class MeetingInvitationsStep : IStep
{
    private const int FailedState = 3;

    public void Run(StoredData data)
    {
        var failed = data.Stream($"SELECT id FROM mail WHERE state = {FailedState} AND id LIKE 'meeting-%'")
            .Select(row => row.Get<string>("id").Split('>')[0])
            .ToHashSet(StringComparer.Ordinal);
        data.Insert(
            "meeting_invitation",
            "meeting, link, mail_id, is_host, is_listed, has_failed",
            data.States.List("meeting").SelectMany(state => ListRows(state, failed))
        );
    }

    private static IEnumerable<object?[]> ListRows(GrainState state, HashSet<string> failed)
    {
        var closed = (DateTimeOffset?)state.Json["Meeting"]?["Closed"];
        var links = state.Json["Links"]?.AsArray() ?? [];
        foreach (var link in links.OfType<JsonObject>().Where(link => link["Invited"] is not null))
        {
            var meeting = Guid.Parse(state.Key.Split(':')[^1]);
            var number = (int)link["Number"]!;
            var created = ((DateTimeOffset)link["Created"]!).ToUnixTimeSeconds();
            var mailId = string.Create(
                CultureInfo.InvariantCulture,
                $"meeting-{meeting:N}-{number}-{created}-{(int?)link["Sequence"] ?? 0}"
            );
            var isHost = link["Content"]?["Role"]?.ToString() is "Agent" or "1";
            var revoked = (DateTimeOffset?)link["Revoked"];
            yield return
            [
                $"{meeting:D}",
                number,
                mailId,
                isHost,
                revoked is null || revoked == closed,
                failed.Contains(mailId),
            ];
        }
    }
}
