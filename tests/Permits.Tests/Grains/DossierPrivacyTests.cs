using Actors.Privacy;

namespace Actors.Permits.Tests.Grains;

/// <summary>Tests the search, export, erasure and retention of dossiers. The clock starts on 5 January 2026.</summary>
public sealed class DossierPrivacyTests
{
    private const string Kind = DossierErasureKinds.Dossier;

    private static readonly DateOnly s_december = new(2025, 12, 1);
    private static readonly DateTimeOffset s_decisionTime = new(2025, 12, 10, 12, 0, 0, TimeSpan.Zero);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Dossier_ErasedOrExpired_StaysAway_AndStillCountsInItsReport()
    {
        await using var world = await PermitWorld.StartAsync();
        var services = world.Cluster.Services;
        var handler = services.GetServices<IPersonalDataHandler>().Single(candidate => candidate.Kind == Kind);
        var erasures = services.GetRequiredService<ErasureStore>();
        var erased = CreateAccepted(100_001, ends: s_december.AddDays(300));
        erased.Json["ds_data"]!["email"] = "erased@example.org";
        var expiring = CreateAccepted(100_002, ends: s_december.AddDays(300));
        var valid = CreateAccepted(100_003, ends: s_december.AddYears(9));
        var introduction = new SampleDossier().WithNumber(100_005).WithState("closed", s_decisionTime.AddMonths(-1));
        introduction.Json["metadata"]!["group"]!["type"] = "introduction";
        foreach (var dossier in new[] { erased, expiring, valid, introduction })
        {
            await world.SaveDossierAsync(dossier);
        }

        await world.Cluster.Grains.GetCampaignGrain("permits").ApplyAsync(new CampaignChange("Permis"));
        var issued = await world.GetDossierGrain(erased).IssueCertificateAsync("permits");
        await ComputeReportAsync(world);

        Assert.Equal(4, (await handler.FindAsync(new("lovelace ada"), Cancellation)).Count);
        Assert.Equal(erased.Key, Assert.Single(await handler.FindAsync(new("100001"), Cancellation)).Id);
        var applicant = Assert.Single(await handler.FindAsync(new("Erased@example.org"), Cancellation));
        Assert.Equal(erased.Key, handler.GetRecordId(applicant.Id));
        Assert.Empty(await handler.FindAsync(new("agent@direccte.gouv.fr"), Cancellation));
        var export = await handler.ExportAsync(erased.Key, Cancellation);
        Assert.NotNull(export);
        Assert.Contains(export[0].Items[0], item => item.Value is "Lovelace");

        // The employer has applied for the worker, and each gets only their own data.
        Assert.Empty(Assert.Single(await handler.FindAsync(new("100001"), Cancellation)).Identifiers);
        Assert.DoesNotContain(export[0].Items[0], item => item.Value is "erased@example.org");
        var applicantsFields = (await handler.ExportAsync(applicant.Id, Cancellation))![0].Items[0];
        Assert.Contains(applicantsFields, item => item.Value is "erased@example.org");
        Assert.DoesNotContain(applicantsFields, item => item.Value is "Lovelace");

        // The second dossier does not exist yet, as after the restore of an older backup.
        var absent = CreateAccepted(100_004, ends: s_december.AddDays(300));
        await erasures.RequestAsync(Kind, erased.Key, Cancellation);
        await erasures.RequestAsync(Kind, absent.Key, Cancellation);
        await world.AdvanceUntilAsync(async () =>
            await erasures.FindAsync(Kind, erased.Key, Cancellation) is { CompletedAt: not null }
        );

        Assert.Null(await handler.ExportAsync(erased.Key, Cancellation));
        Assert.Null(await world.FindPermitAsync(100_001));
        var certificate = await world.Cluster.Grains.GetCertificateGrain(issued.Certificate!.Id).GetAsync();
        Assert.True(certificate is { Revoked: true, Data.IsEmpty: true, Metadata.IsEmpty: true });
        Assert.Equal(SaveDossierStatus.Erased, await world.SaveDossierAsync(erased));
        Assert.Equal(SaveDossierStatus.Erased, await world.SaveDossierAsync(absent));
        Assert.Equal([expiring.Key, valid.Key, ""], await ReadReportedKeysAsync(world));
        Assert.Equal(1, (await ComputeReportAsync(world)).Revision);

        Assert.NotNull(await world.FindPermitAsync(100_005));
        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(3 * 365));
        await world.Cluster.StartAgainAsync();
        await world.AdvanceUntilAsync(async () => !(await ReadReportedKeysAsync(world)).Contains(expiring.Key));

        Assert.Equal([valid.Key, "", ""], await ReadReportedKeysAsync(world));
        Assert.Equal(1, (await ComputeReportAsync(world)).Revision);
        Assert.NotNull(await world.FindPermitAsync(100_003));
        Assert.NotNull(await world.FindPermitAsync(100_005));
        Assert.Equal(SaveDossierStatus.Expired, await world.SaveDossierAsync(expiring));
        var reopened = expiring.WithState("received", world.Now.AddSeconds(1));
        Assert.Equal(SaveDossierStatus.Saved, await world.SaveDossierAsync(reopened));

        // A dossier that is stored again after its deletion keeps its emails and webhooks.
        var deletion = world
            .Cluster.Services.GetServices<IPersonalDataHandler>()
            .OfType<DeletedDossierHandler>()
            .Single();
        Assert.Same(RecordTraces.None, await deletion.FindTracesAsync(expiring.Key, Cancellation));
        await world.GetDossierGrain(expiring).DeleteAsync();
        Assert.NotEmpty((await deletion.FindTracesAsync(expiring.Key, Cancellation)).Webhooks);

        // An expired dossier returns if its permit is extended.
        var extended = CreateAccepted(100_002, ends: s_december.AddYears(9));
        Assert.Equal(SaveDossierStatus.Saved, await world.SaveDossierAsync(extended));
    }

    [Fact]
    public async Task ManualPermit_IsExportedErasedAndExpiredLikeADossier()
    {
        await using var world = await PermitWorld.StartAsync();
        var services = world.Cluster.Services;
        var handler = services.GetServices<IPersonalDataHandler>().Single(candidate => candidate.Kind == Kind);
        var entry = new PermitEntry("Zoé", "Roux", new DateOnly(1965, 2, 3), s_december, s_december.AddDays(90));
        var key = ManualPermits.GetKey(100_001);
        var erased = world.Cluster.Grains.GetDossierGrain(key);
        await erased.EnterAsync(new(entry));
        await erased.EnterAsync(new(entry with { LastName = "Lefèvre" }, MayReplace: true, Guid.NewGuid()));
        var expiringKey = ManualPermits.GetKey(100_002);
        await world.Cluster.Grains.GetDossierGrain(expiringKey).EnterAsync(new(entry));

        var found = Assert.Single(await handler.FindAsync(new("zoe lefevre"), Cancellation));
        Assert.Equal(key, found.Id);
        Assert.Contains("Valid · 1 Dec 2025 – 1 Mar 2026", string.Join(" · ", found.Details), StringComparison.Ordinal);
        Assert.Equal("Erasing ends permit 100001, which runs until 1 Mar 2026.", found.Consequence);
        var lapsed = entry with { LastName = "Lapsed", Ends = s_december.AddDays(1) };
        await world.Cluster.Grains.GetDossierGrain(ManualPermits.GetKey(100_003)).EnterAsync(new(lapsed));
        Assert.Null(Assert.Single(await handler.FindAsync(new("lapsed"), Cancellation)).Consequence);
        var export = await handler.ExportAsync(key, Cancellation);
        Assert.Contains(export!.Single(section => section.Name == "replaced").Items[0], item => item.Value is "Roux");

        await services.GetRequiredService<ErasureStore>().RequestAsync(Kind, key, Cancellation);
        await world.AdvanceUntilAsync(async () => await erased.GetAsync() is null);
        Assert.Equal(SaveDossierStatus.Erased, await erased.EnterAsync(new(entry)));

        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(2 * 365));
        await world.Cluster.StartAgainAsync();
        var register = world.Cluster.Services.GetRequiredService<PermitRegister>();
        await world.AdvanceUntilAsync(async () => await register.FindAsync(expiringKey, Cancellation) is null);
        Assert.Null(await world.FindPermitAsync(100_002));
    }

    private static SampleDossier CreateAccepted(long number, DateOnly ends) =>
        new SampleDossier().WithNumber(number).WithState("closed", s_decisionTime).WithDates(s_december, ends);

    private static Task<ReportInfo> ComputeReportAsync(PermitWorld world) =>
        world.Cluster.Grains.GetReportGrain(new ReportKey("75", s_december)).ComputeAsync("Paris");

    private static async Task<string[]> ReadReportedKeysAsync(PermitWorld world)
    {
        var reports = world.Cluster.Services.GetRequiredService<ReportStore>();
        var stored = await reports.ReadAsync("75", s_december, Cancellation);
        return [.. stored!.Report.AcceptedLong.Keys];
    }
}
