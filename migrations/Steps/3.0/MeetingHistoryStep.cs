namespace Actors.Migrations;

/// <summary>Gives each meeting the entries of its history for which a time is stored. A move has none.</summary>
[Step("3.0", "632-meetings-history")]
internal sealed class MeetingHistoryStep : IStep
{
    public void Run(StoredData data) =>
        PastChange.Insert(
            data,
            from state in data.States.List("meeting")
            where state.Json["Meeting"] is not null
            select ($"meeting:{Guid.Parse(state.Key.Split(':')[^1]):D}", ListChanges(state.Json))
        );

    private static IEnumerable<PastChange> ListChanges(JsonObject state)
    {
        var meeting = state["Meeting"]!;
        var closed = (DateTimeOffset?)meeting["Closed"];
        yield return new((DateTimeOffset)meeting["Created"]!, "created");
        foreach (var link in (state["Links"]?.AsArray() ?? []).OfType<JsonObject>())
        {
            foreach (var change in ListLinkChanges(link, closed))
            {
                yield return change with
                {
                    Part = (int)link["Number"]!,
                };
            }
        }

        if (closed is not null)
        {
            yield return new(closed.Value, (bool?)meeting["IsCancelled"] is true ? "cancelled" : "closed");
        }
    }

    private static IEnumerable<PastChange> ListLinkChanges(JsonObject link, DateTimeOffset? closed)
    {
        var content = link["Content"]!;
        var isHost = content["Role"]?.ToString() is "Agent" or "1";
        var isFromConsole = isHost && content["Email"] is null && (string?)content["Id"] == $"host {content["Name"]}";
        if (isFromConsole)
        {
            yield break;
        }

        yield return new((DateTimeOffset)link["Created"]!, isHost ? "hostAdded" : "guestAdded");
        if ((DateTimeOffset?)link["Declined"] is { } declined)
        {
            yield return new(declined, "declined", PastChange.ByGuest);
        }

        if ((DateTimeOffset?)link["HolderLeft"] is { } left)
        {
            yield return new(left, "hostLeft", PastChange.ByActors);
        }
        else if ((DateTimeOffset?)link["Revoked"] is { } revoked && revoked != closed)
        {
            yield return new(revoked, isHost ? "hostRemoved" : "guestRemoved");
        }
    }
}
