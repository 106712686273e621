namespace Actors.Migrations;

/// <summary>
/// Completes the readers of 0.1, and lists them and the campaigns, which it kept only in grain state.
/// </summary>
[Step("1.0", "100-campaigns-and-readers")]
internal sealed class CheckInLists : IStep
{
    /// <summary>Lower than the version of any grain state, so that the grain's next copy replaces the row.</summary>
    private const long ListVersion = 0;

    public void Run(StoredData data)
    {
        var creationTimes = ListCampaigns(data);
        var withExits = data.Query("SELECT reader FROM tally_exit_reader")
            .Select(row => row.Get<Guid>("reader"))
            .ToHashSet();

        data.States.Update("reader", state =>
        {
            var id = Guid.ParseExact(state.Key["reader:".Length..], "N");
            var campaign = (string)state.Json["Campaign"]!;
            var createdAt = creationTimes.GetValueOrDefault(campaign, DateTimeOffset.UnixEpoch);
            if (!CompleteReader(state.Json, createdAt, withExits.Contains(id)))
            {
                return false;
            }

            data.Execute(
                """
                INSERT INTO tally_reader_list (reader, campaign, version, settings)
                VALUES (@id, @campaign, @version, @settings)
                ON CONFLICT (reader) DO UPDATE SET settings = excluded.settings
                """,
                new
                {
                    id,
                    campaign,
                    version = ListVersion,
                    settings = state.Json,
                }
            );
            return true;
        });
    }

    /// <returns>When each campaign was created, which is when its first key was.</returns>
    private static Dictionary<string, DateTimeOffset> ListCampaigns(StoredData data)
    {
        var creationTimes = new Dictionary<string, DateTimeOffset>();
        foreach (var state in data.States.List("campaign"))
        {
            var slug = state.Key["campaign:".Length..];
            var createdAt = (DateTimeOffset)state.Json["Keys"]![0]!["CreatedAt"]!;
            creationTimes[slug] = createdAt;
            data.Execute(
                """
                INSERT INTO tally_campaign_list (slug, version, name, capacity, created_at)
                VALUES (@slug, @version, @name, @capacity, @createdAt) ON CONFLICT (slug) DO NOTHING
                """,
                new
                {
                    slug,
                    version = ListVersion,
                    name = (string?)state.Json["Name"],
                    capacity = (int?)state.Json["Capacity"],
                    createdAt,
                }
            );
        }

        return creationTimes;
    }

    /// <returns>False if 1.0 created the reader.</returns>
    private static bool CompleteReader(JsonObject reader, DateTimeOffset campaignCreatedAt, bool hasPostedExits)
    {
        if (reader["CreatedAt"] is not null)
        {
            return false;
        }

        // No scan can be dated before this time, so it must not be later than any scan that a phone still holds.
        reader["CreatedAt"] = campaignCreatedAt;

        // 0.1 did not enforce directions. A reader that 1.0 has saved has the direction that staff chose there.
        if (reader["PastDirections"] is null && hasPostedExits && (string?)reader["Direction"] is null or "Entry")
        {
            reader["Direction"] = "Both";
        }

        reader["PastDirections"] ??= new JsonArray();
        return true;
    }
}
