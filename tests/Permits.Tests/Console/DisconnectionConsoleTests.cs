namespace Actors.Permits.Tests.StaffConsole;

/// <summary>Tests the end of a source. It has its own host, because a disconnection affects every dossier.</summary>
public sealed class DisconnectionConsoleTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(7_100_001, "Keep the permits as entered ones", "valid")]
    [InlineData(7_100_002, "Delete the permits and their dossiers", "invalid")]
    public async Task Disconnect_AsksWhatBecomesOfThePermits(int number, string choice, string status)
    {
        await using var source = await DemarcheDouble.StartAsync();
        source.Put(new DemarcheDossier(number));
        await host
            .Factory.Services.GetRequiredService<DossierSourceStore>()
            .SaveAsync(
                new(source.Address, DemarcheDouble.ProcedureNumber, DemarcheDouble.Token),
                DossierMapping.Default with
                {
                    HasNoDates = true,
                },
                Cancellation
            );
        await host.Factory.Services.GetRequiredService<DossierSynchronizer>().SyncAsync(Cancellation);
        await using var page = await host.OpenPageAsync("/console/permits/source");

        await page.ClickAsync("Disconnect the source");
        await page.SelectAsync("What becomes of its permits?", choice);
        await page.SubmitAsync();

        Assert.Null((await host.GetAsync("/api/permits/source"))["procedureNumber"]);
        Assert.False(page.ShowsText("no longer refreshed"));
        Assert.Equal(
            status,
            (string?)(await host.GetAsync($"/api/v1/apt_validity_check/{number}/1990-12-10"))["status"]
        );
    }

    [Fact]
    public async Task Permit_OfASourceThatIsOverdue_IsNotConfirmedOnAnyPage()
    {
        var dossier = new Dossier
        {
            Key = "1-7100003",
            Number = 7_100_003,
            Group = PermitSample.ParisDepartment,
            State = DossierState.Closed,
            IsIntroduction = true,
            BirthDate = PermitSample.Day,
            Origin = "earlier",
        };
        var grain = host.Factory.Services.GetRequiredService<IGrainFactory>().GetDossierGrain(dossier.Key);
        await grain.SaveAsync(dossier, isBulk: false);
        var reading = new SourceReading(PermitSample.Noon, ImmutableDictionary<long, DateTimeOffset>.Empty);
        await host
            .Factory.Services.GetRequiredService<DossierSourceStore>()
            .SaveReadingAsync("earlier", reading, Cancellation);

        await using var list = await host.OpenPageAsync("/console/permits");
        list.ShouldHaveRow("7100003", "Could not be confirmed", "Last known: Valid");
        await using var details = await host.OpenPageAsync($"/console/permits/{dossier.Key}");
        details.ShouldShow("a recent decision may be missing");
        await using var lookup = await host.OpenPageAsync("/console/permits/lookup");
        await lookup.FillAsync("Permit number", "7100003");
        await lookup.SubmitAsync();
        Assert.Equal(["Could not be confirmed"], lookup.GetTexts("h2.note"));
        Assert.Contains(lookup.GetTexts("p.muted"), text => text.Contains("2026", StringComparison.Ordinal));

        await grain.DeleteAsync();
    }
}
