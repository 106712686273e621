using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

/// <summary>A meeting with its links, a ticket with its balance, or a permit, as a portal reads it.</summary>
/// <param name="Path">The route that returns it.</param>
internal sealed record PortalRecord(string Path, JsonNode Json)
{
    public const string Meetings = "/api/meetings";
    public const string Permits = "/api/permits";

    public string Id => (string)Json["id"]!;

    public static string GetMeetingPath(JsonNode item) => $"{Meetings}/by-public-id/{item["publicId"]}";

    public static string GetTicketsPath(string? campaign) => $"/api/campaigns/{campaign}/certificates";

    /// <summary>Reads a record, or returns null if it is gone.</summary>
    public static async Task<PortalRecord?> FetchAsync(JsonClient client, string path)
    {
        try
        {
            var json = (await client.GetAsync(path)).AsObject();
            if (path.StartsWith(Meetings, StringComparison.Ordinal))
            {
                // This is settled in the background, and the event meeting.outcome then carries it.
                json.Remove("outcome");
                json["links"] = await client.GetAsync($"{Meetings}/{json["id"]}/links");
            }
            else if (path.StartsWith(Permits, StringComparison.Ordinal))
            {
                // This is the progress of background work, and no fact of the permit.
                json.Remove("isCertificateStale");
            }
            else if ((bool)json["deleted"]!)
            {
                return null;
            }
            else if (!(bool)json["revoked"]!)
            {
                var pass = (await client.GetAsync($"{path}/pass")).AsObject();
                // This is a proposal that depends on today's date.
                pass.Remove("renewedEnd");
                json["pass"] = pass;
            }

            return new(path, json);
        }
        catch (HttpRequestException error) when (error.StatusCode is HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    public bool Is(string member) => (bool?)Json[member] is true;

    public override string ToString() => Json.ToJsonString();
}
