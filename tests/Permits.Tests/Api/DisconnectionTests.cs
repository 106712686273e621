using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests what becomes of permits when their source is disconnected, and when it is connected again.</summary>
public sealed class DisconnectionTests
{
    private const string EarlierPath = SourcePath + "/earlier-dossiers";

    [Fact]
    public async Task Keep_AfterADisconnection_MakesEnteredPermitsWithTheSameSheetsAndCodes()
    {
        await using var office = await StartAsync();
        office.Source.Put(new DemarcheDossier(7_000_003).WithState("en_instruction"));
        await office.SendAsync(HttpMethod.Put, "/api/campaigns/gate", new { name = "Gate" });
        var code = await office.PostAsync($"/api/dossiers/4321-{First}/certificate", new { campaignId = "gate" });
        await office.PostAsync($"/api/permits/4321-{Second}/withdraw");
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        var january = (await office.GetAsync("/api/permits/overview?period=2026-01"))["current"]!;
        Assert.Equal(1, (int)(await office.GetAsync("/api/alerts?open=true"))["total"]!);
        await office.DisconnectAsync();
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(4));
        Assert.Equal("valid?", await office.GetVerdictAsync(First));

        Assert.Equal(3, (int)(await ChooseAsync(office, "keep"))["kept"]!);
        Assert.Equal(0, (int)(await ChooseAsync(office, "keep"))["kept"]!);

        Assert.Equal(("valid", "invalid"), (await office.GetVerdictAsync(First), await office.GetVerdictAsync(Second)));
        var permits = (await office.GetAsync("/api/permits"))["items"]!.AsArray();
        Assert.Equal([true, true], permits.Select(permit => (bool)permit!["isManual"]!));
        Assert.Equal(0, (int)(await office.GetAsync("/api/alerts?open=true"))["total"]!);
        var after = (await office.GetAsync("/api/permits/overview?period=2026-01"))["current"]!;
        Assert.Equal((int)january["accepted"]!, (int)after["accepted"]!);

        // The QR code follows the entered permit, and outlives the dossier.
        await office.SendAsync(HttpMethod.Delete, $"/api/dossiers/4321-{First}", body: null);
        await office.PostAsync(
            $"/api/permits/manual_{First}/renew",
            new { starts = "2026-07-15", ends = "2026-12-31" }
        );
        await office.Clock.SettleAsync();
        var ticket = office.Api.Services.GetRequiredService<IGrainFactory>().GetCertificateGrain((Guid)code["id"]!);
        var renewed = (await ticket.GetAsync())!;
        Assert.Equal((false, 12), (renewed.Revoked, renewed.ValidityEnd?.AddDays(-1).Month));

        var correction = new
        {
            firstName = "Ada",
            lastName = "Lovelace",
            birthDate = BirthDate,
            starts = "2026-01-02",
            ends = "2026-07-14",
            reference = $"4321-{First}",
        };
        await office.SendAsync(HttpMethod.Put, $"/api/permits/manual_{First}", correction);
        var check = await office.CheckAsync($"4321-{First}");
        Assert.Equal("Place du marché", (string?)check["data"]![0]!["champs"]![0]!["value"]);
    }

    [Theory]
    [InlineData("1970-01-01", "valid?")]
    [InlineData(BirthDate, "valid")]
    public async Task Keep_TheNumberIsTaken_LosesNeitherPermitAndConfirmsOnlyTheEnteredOne(string born, string verdict)
    {
        await using var office = await StartAsync();
        await office.EnterAsync(7_000_003, born);
        office.Source.Put(new DemarcheDossier(7_000_003));
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await office.DisconnectAsync();
        var readAt = (DateTimeOffset)(await office.GetAsync("/api/permits/4321-7000003"))["dataUntil"]!;

        await ChooseAsync(office, "keep");

        await office.Clock.AdvanceAsync(TimeSpan.FromHours(5));
        Assert.Equal(verdict, await office.GetVerdictAsync(7_000_003));
        Assert.Equal("valid", await office.GetVerdictAsync(7_000_003, born));
        var left = await office.GetAsync("/api/permits/4321-7000003");
        Assert.Equal((true, readAt), ((bool)left["mayBeOutdated"]!, (DateTimeOffset)left["dataUntil"]!));
    }

    [Fact]
    public async Task Purge_ThenConnectedAgain_FetchesEvenTheUnchangedDossiers()
    {
        await using var office = await StartAsync();
        office.Source.Now += TimeSpan.FromDays(1);
        office.Source.Put(new DemarcheDossier(Second));
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await office.DisconnectAsync();

        Assert.Equal(2, (int)(await ChooseAsync(office, "purge"))["deleted"]!);
        Assert.Equal("invalid", await office.GetVerdictAsync(First));

        await office.ConnectAsync();
        Assert.Equal("valid", await office.GetVerdictAsync(First));
    }

    [Fact]
    public async Task EnteredCopy_FollowsTheDecisionsOnItsDossier_UntilStaffDecide()
    {
        await using var office = await StartAsync();
        await office.DisconnectAsync();
        await ChooseAsync(office, "keep");
        await office.ConnectAsync();

        Assert.Equal("invalid", await DecideAsync("refuse"));
        Assert.Equal("valid", await DecideAsync("accepte"));
        await office.PostAsync($"/api/permits/manual_{First}/withdraw");
        await DecideAsync("en_instruction");
        Assert.Equal("invalid", await DecideAsync("accepte"));

        async Task<string> DecideAsync(string state)
        {
            office.Source.Now += TimeSpan.FromHours(1);
            office.Source.Put(new DemarcheDossier(First).WithState(state));
            await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
            return await office.GetVerdictAsync(First);
        }
    }

    [Fact]
    public async Task Keep_ThenConnectedAgain_LeavesEachPermitOnce()
    {
        await using var office = await StartAsync();
        for (var round = 0; round < 2; round++)
        {
            await office.DisconnectAsync();
            await ChooseAsync(office, "keep");
            await office.SendAsync(HttpMethod.Delete, $"/api/dossiers/4321-{Second}", body: null);

            await office.ConnectAsync();

            Assert.NotNull(await office.GetAsync($"/api/dossiers/4321-{Second}"));
            var permits = (await office.GetAsync("/api/permits"))["items"]!.AsArray();
            Assert.Equal([true, true], permits.Select(permit => (bool)permit!["isManual"]!));
            Assert.Equal("valid", await office.GetVerdictAsync(First));
        }
    }

    [Fact]
    public async Task KeptPermit_WhoseDossierGetsOtherDates_TakesThemAndKeepsACorrectionByStaff()
    {
        await using var office = await StartAsync();
        await office.DisconnectAsync();
        await ChooseAsync(office, "keep");
        var correction = new
        {
            firstName = "Ada",
            lastName = "Lovelace-King",
            birthDate = BirthDate,
            starts = "2026-01-01",
            ends = "2026-07-14",
        };
        await office.SendAsync(HttpMethod.Put, $"/api/permits/manual_{First}", correction);
        var shortened = new DemarcheDossier(First);
        shortened.Json["annotations"]![1]!["date"] = "2026-05-31";
        office.Source.Now += TimeSpan.FromHours(1);
        office.Source.Put(shortened);

        await office.ConnectAsync();

        var permit = await office.GetAsync($"/api/permits/manual_{First}");
        Assert.Equal(("Lovelace-King", "2026-05-31"), ((string?)permit["lastName"], (string?)permit["ends"]));
        Assert.Equal("invalid", await office.GetVerdictAsync(First));
    }

    [Fact]
    public async Task KeptPermit_WhoseDossierGetsAnotherHolder_IsValidOnlyForThatHolder()
    {
        await using var office = await StartAsync();
        await office.DisconnectAsync();
        await ChooseAsync(office, "keep");
        var transferred = new DemarcheDossier(First);
        transferred.Json["champs"]![0]!["stringValue"] = "Emmy";
        transferred.Json["champs"]![1]!["stringValue"] = "Noether";
        transferred.Json["champs"]![2]!["date"] = "1982-03-23";
        office.Source.Now += TimeSpan.FromHours(1);
        office.Source.Put(transferred);

        await office.ConnectAsync();

        Assert.Equal("invalid", await office.GetVerdictAsync(First));
        Assert.Equal("valid", await office.GetVerdictAsync(First, "1982-03-23"));
    }

    private static async Task<JsonNode> ChooseAsync(ConnectedOffice office, string action)
    {
        var completeOrigin = (string?)(await office.GetAsync(EarlierPath))["completeOrigin"];
        return await office.PostAsync($"{EarlierPath}/{action}", new { completeOrigin });
    }
}
