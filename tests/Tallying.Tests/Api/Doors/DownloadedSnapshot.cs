namespace Actors.Tallying.Tests.Api;

/// <summary>A parsed response of <c>GET /pointage/snapshot</c>. Parsing checks the structure of the sections.</summary>
internal sealed class DownloadedSnapshot
{
    public DownloadedSnapshot(string text)
    {
        Text = text;
        var sections = text.Split('\f');
        Header = JsonNode.Parse(sections[0])!;
        var pageCount = (int)Header["pages"]!;
        Assert.Equal((2 * pageCount) + 2, sections.Length);
        Assert.Empty(sections[^1]);
        for (var page = 0; page < pageCount; page++)
        {
            var tickets = sections[(2 * page) + 1].Split('\n')[..^1];
            var keys = sections[(2 * page) + 2].Split('\n')[..^1];
            Assert.Equal(tickets.Length, keys.Length);
            foreach (var (line, key) in tickets.Zip(keys))
            {
                var parts = line.Split('\t');
                Assert.True(Ascii.IsValid(line), line);
                Assert.Equal(page, SnapshotPages.GetNumber(Guid.Parse(parts[0]), pageCount));
                Tickets.Add(parts[0], JsonNode.Parse(parts[1])!.AsObject());
                Keys.Add(parts[0], key);
            }
        }

        Assert.Equal((int)Header["tickets"]!, Tickets.Count);
    }

    public string Text { get; }

    public JsonNode Header { get; }

    public Dictionary<string, JsonObject> Tickets { get; } = [];

    public Dictionary<string, string> Keys { get; } = [];

    public static async Task<DownloadedSnapshot> GetAsync(TallyCampaign campaign, string reader)
    {
        var uri = $"/pointage/snapshot?uuid={reader}".ToUri();
        return new(await campaign.AnonymousClient.GetStringAsync(uri, TestContext.Current.CancellationToken));
    }

    public List<JsonArray> GetEvents(string certificate) =>
        [.. (Tickets[certificate]["events"]?.AsArray() ?? []).Select(item => item!.AsArray())];
}
