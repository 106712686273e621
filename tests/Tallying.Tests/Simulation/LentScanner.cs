using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A right of a scanner. The names are those of the API.</summary>
internal enum Right
{
    Supervisor,
    WalkIns,
    OfflineRoster,
}

/// <summary>A scanner that staff stop trusting, with the invariant that it gets nothing back by accident.</summary>
internal sealed class LentScanner(FairWorld world)
{
    private string _id = "";
    private string _credential = "";

    public string Url => $"{FairWorld.Event}/readers/{_id}";

    public HashSet<Right> Withdrawn { get; } = [];

    public bool IsEnded { get; set; }

    public static string GetProperty(Right right) => JsonNamingPolicy.CamelCase.ConvertName($"{right}");

    public async Task OpenAsync()
    {
        var reader = new
        {
            name = "Lent",
            supervisor = true,
            walkIns = true,
            offlineRoster = true,
        };
        var created = (await world.Staff.PostAsync($"{FairWorld.Event}/readers", reader)).Required().Json;
        _credential = created.Text("url").Split('/')[^1];
        _id = (await FindAsync()).Text("id");
    }

    public async Task<JsonNode> FindAsync() =>
        (await world.Staff.ListAsync($"{FairWorld.Event}/readers")).Single(reader => reader.Text("name") is "Lent");

    /// <summary>Returns whether the scanner's link still gets the tickets.</summary>
    public async Task<bool> WorksAsync() =>
        await world.Public.GetAsync($"/pointage/certificates?uuid={_credential}&cursor=") is { IsSuccess: true } reply
        && reply.Json.Number("err") == 0;

    /// <remarks>A restore loses what was granted since the backup, so only withdrawals are checked.</remarks>
    public async Task CheckAsync()
    {
        if (Withdrawn.Count > 0)
        {
            var reader = await FindAsync();
            Invariant.Holds(
                "withdrawals: a scanner does not get a right back",
                !Withdrawn.Any(right => reader.Flag(GetProperty(right))),
                reader.ToJsonString()
            );
        }

        Invariant.Holds("withdrawals: an ended scanner gets no tickets", !IsEnded || !await WorksAsync(), Url);
    }
}
