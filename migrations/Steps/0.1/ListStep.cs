using System.Buffers.Text;

namespace Actors.Migrations.FirstFormat;

/// <summary>Fills the tables in which 0.1 lists what the first format kept only in grain state.</summary>
/// <remarks>
/// As in 0.1, background jobs add the files that the help desk's list lacks, and complete the rows of meetings.
/// </remarks>
[Step("0.1", "240-lists")]
internal sealed class ListStep : IStep
{
    public void Run(StoredData data)
    {
        data.Insert("meeting", "id, slug, name, search_key, created, starts", ListMeetings(data));
        data.Insert("print_kept", "id, file, member, bytes, until", ListMemberFiles(data));
        data.Insert("push_subscriber", "endpoint, user_id, device", ListSubscribers(data));
        data.RequestRebuild("member-search");
    }

    /// <summary>The oldest comes first, because the table numbers its rows.</summary>
    private static IEnumerable<object?[]> ListMeetings(StoredData data) =>
        (
            from state in data.States.List("meeting")
            let meeting = state.Json["Meeting"]
            where meeting is not null
            let content = meeting["Content"]!
            select new
            {
                Id = GetId(state),
                Slug = (string)content["Slug"]!,
                Name = ((string)content["Name"]!).Replace("\0", "", StringComparison.Ordinal),
                Created = (DateTimeOffset)meeting["Created"]!,
                Starts = FindStart((string)content["Metadata"]!) ?? (DateTimeOffset?)content["NotBefore"],
            }
        )
            .OrderBy(meeting => meeting.Created)
            .Select(meeting =>
                new object?[] { meeting.Id, meeting.Slug, meeting.Name, "", meeting.Created, meeting.Starts }
            );

    private static DateTimeOffset? FindStart(string metadata) =>
        JsonNode.Parse(metadata)!["start"] is JsonValue value
        && value.TryGetValue<string>(out var text)
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var start)
            ? start
            : null;

    private static IEnumerable<object?[]> ListMemberFiles(StoredData data) =>
        from state in data.States.List("print-file")
        let file = state.Json["File"]
        where file?["Owner"] is not null && file["StoredName"] is not null
        select new object?[]
        {
            (Guid)file["Id"]!,
            (Guid)file["Id"]!,
            (long)file["Owner"]!["Id"]!,
            (long)file["Bytes"]!,
            (DateTimeOffset)file["ExpiresAt"]!,
        };

    /// <summary>The oldest comes first, because an endpoint belongs to the user who subscribed it last.</summary>
    private static IEnumerable<object?[]> ListSubscribers(StoredData data) =>
        (
            from state in data.States.List("user")
            from device in state.Json["Devices"]!.AsArray()
            select new
            {
                Endpoint = (string)device!["Subscription"]!["Endpoint"]!,
                User = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(GetId(state))),
                Device = (string)device["Id"]!,
                Created = (DateTimeOffset)device["Created"]!,
            }
        )
            .OrderBy(subscriber => subscriber.Created)
            .Select(subscriber => new object?[] { subscriber.Endpoint, subscriber.User, subscriber.Device });

    /// <summary>A grain's key is its kind, a colon and its ID.</summary>
    private static string GetId(GrainState state) => state.Key.Split(':', 2)[1];
}
