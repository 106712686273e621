namespace Actors.Migrations;

/// <summary>
/// Gives the meetings of 0.1 the servers that can have their recordings, and normalises their parameters.
/// </summary>
[Step("1.0", "120-meetings")]
internal sealed class MeetingServers : IStep
{
    private static readonly string[] s_parameterLists = ["CreateParameters", "UserParameters", "AgentParameters"];

    public void Run(StoredData data)
    {
        var pools = FindPools(data);
        data.States.Update("meeting", state =>
        {
            if (state.Json["Meeting"] is not { } meeting)
            {
                return false;
            }

            var before = meeting.DeepClone();
            meeting["UsedServers"] ??= new JsonArray([
                .. ListHosts(meeting, pools).Select(name => JsonValue.Create(name)),
            ]);
            NormaliseParameters(meeting["Content"]);
            NormaliseParameters(meeting["Original"]);
            return !JsonNode.DeepEquals(before, meeting);
        });
    }

    /// <summary>Returns the servers by slug. A configured pool is known only by where its meetings are.</summary>
    private static ILookup<string, string> FindPools(StoredData data)
    {
        var added = data.Query("SELECT coalesce(pool, name) AS slug, name FROM bbb_server")
            .Select(row => (Slug: row.Get<string>("slug"), Server: row.Get<string>("name")));
        var used = data
            .States.List("meeting")
            .Select(state => state.Json["Meeting"])
            .OfType<JsonNode>()
            .Select(meeting => (Slug: GetSlug(meeting), Server: (string)meeting["Server"]!));
        return added.Union(used).ToLookup(member => member.Slug, member => member.Server);
    }

    /// <summary>
    /// 0.1 stored only the current server. A conference that has run may have run anywhere in its pool.
    /// </summary>
    private static IEnumerable<string> ListHosts(JsonNode meeting, ILookup<string, string> pools)
    {
        var others = meeting["LastTimeRunning"] is null ? [] : pools[GetSlug(meeting)];
        return others.Prepend((string)meeting["Server"]!).Distinct();
    }

    private static string GetSlug(JsonNode meeting) => (string)meeting["Content"]!["Slug"]!;

    /// <summary>
    /// A repeated request must equal the stored one. Requests now lose their empty values, and Publik's booleans their
    /// capitals, before they are compared.
    /// </summary>
    private static void NormaliseParameters(JsonNode? definition)
    {
        foreach (var parameters in s_parameterLists.Select(name => definition?[name]).OfType<JsonArray>())
        {
            parameters.RemoveAll(parameter => (string?)parameter!["Value"] is "");
            foreach (var parameter in parameters.Where(parameter => (string?)parameter!["Value"] is "True" or "False"))
            {
                parameter!["Value"] = ((string)parameter["Value"]!).ToLowerInvariant();
            }
        }
    }
}
