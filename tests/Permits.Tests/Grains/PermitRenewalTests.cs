namespace Actors.Permits.Tests.Grains;

public sealed class PermitRenewalTests
{
    [Fact]
    public async Task Certificate_CoversAdjacentTerms_AndMovesOnWhenAGapBegins()
    {
        await using var world = await PermitWorld.StartAsync();
        var grains = world.Cluster.Grains;
        var calendar = world.Cluster.Services.GetRequiredService<WorkCalendar>();
        var today = calendar.GetLocalDate(world.Now);
        var grain = grains.GetDossierGrain(ManualPermits.GetKey(100_001));
        await grains.GetCampaignGrain("market").ApplyAsync(new CampaignChange("Market"));
        await grain.EnterAsync(new(new PermitEntry("Iris", "Lamb", BirthDate: null, today, today)));
        var id = (await grain.IssueCertificateAsync("market")).Certificate!.Id;

        await grain.RenewAsync(new(today.AddDays(1), today.AddDays(1)), importId: null, importSize: 0);
        await grain.RenewAsync(new(today.AddDays(5), today.AddDays(9)), importId: null, importSize: 0);

        Assert.True(await HasValidityAsync(0, 2));
        var permit = (await world.FindPermitAsync(100_001))!;
        Assert.Equal([0, 1, 5], Enumerable.Range(0, 6).Where(days => permit.IsValidOn(today.AddDays(days))));
        world.Advance(TimeSpan.FromDays(2));
        await world.AdvanceUntilAsync(() => HasValidityAsync(5, 10));
        await grain.RemoveTermAsync(today.AddDays(5));
        Assert.True(await HasValidityAsync(0, 2));
        Assert.False((await grains.GetCertificateGrain(id).GetAsync())!.Revoked);

        async Task<bool> HasValidityAsync(int fromDay, int untilDay)
        {
            var certificate = (await grains.GetCertificateGrain(id).GetAsync())!;
            return certificate.ValidityStart == calendar.GetStartOfDay(today.AddDays(fromDay))
                && certificate.ValidityEnd == calendar.GetStartOfDay(today.AddDays(untilDay));
        }
    }
}
