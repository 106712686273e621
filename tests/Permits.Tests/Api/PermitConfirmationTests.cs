using Microsoft.AspNetCore.Http;
using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests up to when a verdict is known, and when it can no longer be confirmed.</summary>
public sealed class PermitConfirmationTests
{
    [Fact]
    public async Task Check_ThreeHoursAfterAMissedRead_IsOutdatedExceptForWhatStaffDecided()
    {
        await using var office = await StartAsync();
        var readAt = office.Clock.GetUtcNow();
        await office.EnterAsync(800_001);
        await office.EnterAsync(800_002, ends: "2026-02-01");
        await office.PostAsync($"/api/schedules/{PermitJobs.CleanupJob}/run");
        await office.PostAsync($"/api/permits/4321-{Second}/withdraw");
        BreakSource(office);
        office.Source.Put(new DemarcheDossier(First).WithState("refuse"));

        await office.Clock.AdvanceAsync(TimeSpan.FromMinutes(220));
        Assert.Equal("valid", await office.GetVerdictAsync(First));
        Assert.InRange(
            (DateTimeOffset)(await office.CheckAsync($"{First}"))["data_until"]!,
            readAt.AddMinutes(-5),
            readAt
        );

        await office.Clock.AdvanceAsync(TimeSpan.FromMinutes(15));
        Assert.Equal("valid?", await office.GetVerdictAsync(First));
        Assert.Equal("invalid?", await office.GetVerdictAsync(7_000_003));
        Assert.Equal("invalid", await office.GetVerdictAsync(Second));
        Assert.Equal("valid", await office.GetVerdictAsync(800_001));
        Assert.Equal("invalid", await office.GetVerdictAsync(800_002));
        Assert.Equal("invalid", await office.GetVerdictAsync(800_003, secret: "0123456789"));
        var permit = await office.GetAsync($"/api/permits/4321-{First}");
        Assert.Equal(("valid", true), ((string?)permit["status"], (bool?)permit["mayBeOutdated"]));

        office.Source.InterceptRequest = (_, _) => Task.FromResult(false);
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Equal("invalid", await office.GetVerdictAsync(First));
    }

    [Theory]
    [InlineData("a field fails", "valid")]
    [InlineData("the item is null", "valid")]
    [InlineData("even its number fails", "valid?")]
    public async Task Check_OneDossierIsReturnedWithAnError_IsOutdatedForWhatItCanBe(string failure, string other)
    {
        await using var office = await StartAsync();
        var readAt = office.Clock.GetUtcNow();
        var request = 0;
        office.Source.ChangeResponse = response =>
        {
            if (response["data"]!["demarche"]!["dossiers"]?["nodes"] is not JsonArray nodes)
            {
                return;
            }

            // Every second request for the list asks only for the numbers.
            if (failure is "the item is null" && request++ % 2 == 1)
            {
                return;
            }

            var path = failure is "a field fails" ? """["demarche","dossiers","nodes",0,"champs"]""" : "null";
            response["errors"] = JsonNode.Parse($$"""[{"message":"Invalid value","path":{{path}}}]""");
            if (failure is not "a field fails")
            {
                nodes[0] = null;
            }
        };

        await office.Clock.AdvanceAsync(TimeSpan.FromHours(2));
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(2));

        Assert.Equal(("valid?", other), (await office.GetVerdictAsync(First), await office.GetVerdictAsync(Second)));
        Assert.InRange(
            (DateTimeOffset)(await office.CheckAsync($"{First}"))["data_until"]!,
            readAt.AddMinutes(-5),
            readAt
        );

        office.Source.ChangeResponse = _ => { };
        await office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Equal("valid", await office.GetVerdictAsync(First));
    }

    [Fact]
    public async Task Check_AfterActorsWasStopped_IsOutdatedBeforeAnyReadHasFailed()
    {
        await using var office = await StartAsync();
        BreakSource(office);

        await office.Api.StopAsync();
        office.Clock.JumpTo(office.Clock.GetUtcNow().AddHours(5));
        await office.Api.RestartAsync();

        Assert.Equal("valid?", await office.GetVerdictAsync(First));
    }

    [Fact]
    public async Task Check_OfAnOfficeThatReadsNightly_WaitsForThatRead()
    {
        await using var office = await StartAsync("--Permits:VALIDITY_CHECK_ENABLE=false");
        BreakSource(office);

        await office.Clock.AdvanceAsync(TimeSpan.FromHours(18));
        Assert.Equal("valid", await office.GetVerdictAsync(First));

        await office.Clock.AdvanceAsync(TimeSpan.FromHours(6));
        Assert.Equal("valid?", await office.GetVerdictAsync(First));
    }

    private static void BreakSource(ConnectedOffice office) =>
        office.Source.InterceptRequest = (_, http) =>
        {
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.FromResult(true);
        };
}
