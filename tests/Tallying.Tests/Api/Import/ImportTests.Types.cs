namespace Actors.Tallying.Tests.Api;

// Ticket types in imported files.
public sealed partial class ImportTests
{
    private const string ConferenceCsv = """
        Order #,First Name,Last Name,Email,Ticket Type,Attendee Status,Barcode #
        1,Ada,Roy,ada@example.org,Day 1,Attending,910011
        2,Bob,Roy,bob@example.org,VIP,Attending,910012
        3,Cy,Roy,cy@example.org,VIP+,Attending,910013
        4,Di,Roy,di@example.org,学生,Attending,910014
        5,Ed,Roy,ed@example.org,Staff,Not Attending,910015
        """;

    [Theory]
    [InlineData("Nom;Formule;Séances restantes\nAda;Carte 10 séances", 0)]
    [InlineData("Name;Ticket type;Entries left\nAda;5 visits", 12)]
    public async Task Import_EntriesLeft_SetsOnlyTheBalanceOfANewCard(string file, int left)
    {
        Assert.Equal("1 new, 1 refused, line 3 balance_not_counted", await ImportAsync($"{file};{left}\nBob;Gold;3"));
        Assert.Equal("1 unchanged, line 2 balance_kept", await ImportAsync($"{file};4"));

        var pass = GetCampaignUri($"certificates/{Assert.Single(await ListTicketIdsAsync())}/pass");
        using var response = await _campaign.StaffClient.GetAsync(pass, Cancellation);
        Assert.Equal(left, (int?)(await response.ReadJsonAsync())["entriesLeft"]);
    }

    [Fact]
    public async Task Import_WithATicketTypeColumn_CreatesTheMissingTypesExceptInAPreview()
    {
        await ImportAsync(ConferenceCsv, "preview=true");
        Assert.Empty(await ListTicketTypesAsync());

        Assert.Equal("4 new, 1 cancelled", await ImportAsync(ConferenceCsv));

        var types = await ListTicketTypesAsync();
        Assert.Equal("Day 1, VIP, VIP+, 学生", string.Join(", ", types.Select(type => type.Name)));
        Assert.Equal(
            types.Select(type => (string?)type.Id),
            (await ListAttendeesAsync()).Select(holder => holder.Type)
        );
        Assert.Equal("day-1", types[0].Id);
    }

    [Fact]
    public async Task Import_WithAChangedTicketType_UpgradesTheTicketAndKeepsItsQrCode()
    {
        await ImportAsync(ConferenceCsv);
        var before = (await ListAttendeesAsync())[0];
        var upgraded = ConferenceCsv.Replace("Day 1", "vip", StringComparison.Ordinal);

        Assert.Contains("1 updated", await ImportAsync(upgraded), StringComparison.Ordinal);

        var after = (await ListAttendeesAsync())[0];
        Assert.Equal("vip", after.Type);
        Assert.Equal(before.QrText, after.QrText);
        Assert.Equal("4 unchanged, 1 cancelled", await ImportAsync(upgraded));
    }

    [Theory]
    [InlineData("text/csv", "data.name,type\nAda,vip")]
    [InlineData("application/json", """[{"data":{"name":"Ada"},"type":"vip"}]""")]
    public async Task Batch_WithAType_SavesIt(string mediaType, string body)
    {
        using var content = TallyCampaign.CreateJsonContent(body, mediaType);

        using var response = await _campaign.StaffClient.PostAsync(
            GetCampaignUri("certificates/batch"),
            content,
            Cancellation
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("vip", Assert.Single(await ListAttendeesAsync()).Type);
    }

    private async Task<TicketType[]> ListTicketTypesAsync()
    {
        var history = await api
            .Services.GetRequiredService<IGrainFactory>()
            .GetEntryRulesGrain(_campaign.Slug)
            .GetAsync();
        return [.. history.GetCurrent().Types];
    }
}
