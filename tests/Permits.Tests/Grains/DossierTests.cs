namespace Actors.Permits.Tests.Grains;

/// <summary>Tests dossiers and their alerts.</summary>
public sealed class DossierTests(SharedCluster cluster) : IClassFixture<SharedCluster>
{
    private static readonly DateOnly s_firstOfJanuary = new(2026, 1, 1);

    private readonly string _campaign = $"permits-{Guid.NewGuid():N}";

    [Theory]
    [InlineData("ds_data", "null")]
    [InlineData("ds_data", """{"email":"ada@example.org"}""")]
    [InlineData("metadata", "null")]
    public async Task Save_DamagedCopyThatIsNoLater_KeepsThePermit(string part, string damaged)
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier().WithState("closed", world.Now);
        await world.SaveDossierAsync(dossier);

        dossier.Json[part] = System.Text.Json.Nodes.JsonNode.Parse(damaged);

        Assert.Equal(SaveDossierStatus.Outdated, await world.SaveDossierAsync(dossier));
        Assert.Empty((await world.GetDossierGrain(dossier).GetAsync())!.Record.Faults);
    }

    [Fact]
    public async Task Save_SameOrOlderVersion_ChangesNothing()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier().WithState("closed", world.Now);

        Assert.Equal(SaveDossierStatus.Saved, await world.SaveDossierAsync(dossier));
        Assert.Equal(SaveDossierStatus.Unchanged, await world.SaveDossierAsync(dossier));
        Assert.Equal(
            SaveDossierStatus.Outdated,
            await world.SaveDossierAsync(new SampleDossier().WithState("received", world.Now.AddDays(-1)))
        );
        Assert.Equal(DossierState.Closed, (await world.GetDossierGrain(dossier).GetAsync())!.Record.State);
    }

    [Fact]
    public async Task ReviewDeadline_WhenMissed_OpensAnAlertEvenAfterARestart()
    {
        await using var world = await PermitWorld.StartAsync();
        var dossier = new SampleDossier().WithState("received", world.Now);
        await world.SaveDossierAsync(dossier);
        await world.Cluster.RestartAsync(graceful: false);
        world.Advance(TimeSpan.FromDays(7) - TimeSpan.FromMinutes(1));
        Assert.Equal("", await world.GetOpenAlertCodesAsync(dossier));

        world.Advance(TimeSpan.FromMinutes(1));

        await world.AdvanceUntilAsync(async () => await world.GetOpenAlertCodesAsync(dossier) == "400");
        Assert.True(
            (await world.GetAlertAsync(dossier, AlertCode.ReceivedTooLong)).OpenedAt - world.Now
                < TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public async Task Alert_CauseIsFixed_ClosesWithAReason_AndReopensIfItRecurs()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier().WithState("closed", world.Now).WithDates(s_firstOfJanuary, ends: null);
        await world.SaveDossierAsync(dossier);
        await world
            .GetDossierGrain(dossier)
            .ChangeAlertAsync(
                new ChangeAlert(AlertCode.EndMissing, "ada", IsHandled: true, "appelé", SnoozedUntil: null)
            );
        Assert.Equal("ada", (await world.GetAlertAsync(dossier, AlertCode.EndMissing)).HandledBy);

        await world.SaveDossierAsync(
            dossier
                .WithState("closed", world.Now.AddSeconds(1))
                .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(30))
        );
        var closed = await world.GetAlertAsync(dossier, AlertCode.EndMissing);
        Assert.Equal(AlertCloseReason.DatesCorrected, closed.CloseReason);

        await world.SaveDossierAsync(
            dossier.WithState("closed", world.Now.AddSeconds(2)).WithDates(s_firstOfJanuary, ends: null)
        );
        var open = await world.GetAlertAsync(dossier, AlertCode.EndMissing);
        Assert.Equal((null, null, "appelé"), (open.ClosedAt, open.HandledBy, open.Comment));
    }

    [Fact]
    public async Task Permit_CorrectedOrWithdrawn_IsUpdatedOrRemoved()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(30));
        await world.SaveDossierAsync(dossier);
        Assert.Equal(s_firstOfJanuary.AddDays(30), (await world.FindPermitAsync(456_789))!.Ends);

        await world.SaveDossierAsync(
            dossier
                .WithState("closed", world.Now.AddSeconds(1))
                .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(10))
        );
        Assert.Equal(s_firstOfJanuary.AddDays(10), (await world.FindPermitAsync(456_789))!.Ends);

        await world.SaveDossierAsync(dossier.WithState("received", world.Now.AddSeconds(2)));
        Assert.Null(await world.FindPermitAsync(456_789));
    }

    [Fact]
    public async Task PermitQrCode_IsIssuedOnce_AndRevokedWhenTheDossierIsRefused()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        await world.SaveDossierAsync(dossier);
        Assert.Equal(
            IssueStatus.UnknownCampaign,
            (await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign)).Status
        );
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));

        var issued = await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign);
        var again = await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign);
        var certificate = world.Cluster.Grains.GetCertificateGrain(issued.Certificate!.Id);
        Assert.Equal((IssueStatus.Issued, issued.Certificate), (again.Status, again.Certificate));
        Assert.Equal(
            new DateTimeOffset(2025, 12, 31, 23, 0, 0, TimeSpan.Zero),
            (await certificate.GetAsync())!.ValidityStart
        );

        await world.SaveDossierAsync(dossier.WithState("refused", world.Now.AddSeconds(1)));

        await world.AdvanceUntilAsync(async () => (await certificate.GetAsync())!.Revoked);
        Assert.Null((await world.GetDossierGrain(dossier).GetAsync())!.Certificate);
    }

    [Theory]
    [InlineData("refused", false, true)]
    [InlineData("closed", false, false)]
    [InlineData("closed", true, true)]
    public async Task PermitQrCode_ReplacedByStaff_FollowsThePermitUnlessItWasTransferred(
        string state,
        bool isTransferred,
        bool isRevoked
    )
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        await world.SaveDossierAsync(dossier);
        var grains = world.Cluster.Grains;
        await grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));
        var issued = (await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign)).Certificate!;
        var tickets = world.Cluster.Services.GetRequiredService<Actors.Tallying.Ticketing.Tickets>();
        var second = (await tickets.ReplaceAsync(_campaign, issued.Id))!.Value;
        if (isTransferred)
        {
            // A ticket can be transferred only while it has no permit's metadata.
            await tickets.ChangeAsync(_campaign, second, new(Fields: new([], []), Origin: EditOrigin.Permit));
        }

        var third = isTransferred
            ? (await tickets.TransferAsync(_campaign, second, new(Name: "Bo Kern"))).Certificate!.Id
            : (await tickets.ReplaceAsync(_campaign, second))!.Value;
        var before = (await grains.GetCertificateGrain(third).GetAsync())!;

        await world.SaveDossierAsync(
            dossier.WithState(state, world.Now.AddSeconds(1)).WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(200))
        );

        var after = (await grains.GetCertificateGrain(third).GetAsync())!;
        Assert.Equal((isRevoked, false), (after.Revoked, after.Erased));
        Assert.Equal(!isRevoked, after.ValidityEnd < before.ValidityEnd);
        Assert.Equal(isRevoked ? null : issued, (await world.GetDossierGrain(dossier).GetAsync())!.Certificate);
    }

    [Fact]
    public async Task PermitQrCode_RevokedByStaffBeforeThePermitChanged_CannotBeRevived()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        await world.SaveDossierAsync(dossier);
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));
        var issued = (await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign)).Certificate!;
        var tickets = world.Cluster.Services.GetRequiredService<Actors.Tallying.Ticketing.Tickets>();
        await tickets.RevokeAsync(_campaign, issued.Id);

        await world.SaveDossierAsync(
            dossier
                .WithState("closed", world.Now.AddSeconds(1))
                .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(200))
        );

        Assert.Null(await tickets.ReplaceAsync(_campaign, issued.Id));
    }

    [Theory]
    [InlineData("deletion")]
    [InlineData("new holder")]
    [InlineData("second withdrawal")]
    public async Task PermitQrCode_Withdrawn_NamesItsPermitAndCannotBeRevived_UntilItIsErased(string end)
    {
        await using var world = await cluster.CreateWorldAsync();
        var entry = new PermitEntry("Ada", "Veld", new(1990, 1, 1), s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        var grain = world.Cluster.Grains.GetDossierGrain(ManualPermits.GetKey(100_002));
        await grain.EnterAsync(new(entry));
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));
        var id = (await grain.IssueCertificateAsync(_campaign)).Certificate!.Id;
        var code = world.Cluster.Grains.GetCertificateGrain(id);
        var name = (await code.GetAsync())!.Name;
        var tickets = world.Cluster.Services.GetRequiredService<Actors.Tallying.Ticketing.Tickets>();

        await grain.SetWithdrawnAsync(isWithdrawn: true);
        Assert.Null(await tickets.ReplaceAsync(_campaign, id));
        await grain.SetWithdrawnAsync(isWithdrawn: false);
        await grain.IssueCertificateAsync(_campaign);
        var withdrawn = (await code.GetAsync())!;
        Assert.Equal((true, false, name), (withdrawn.Revoked, withdrawn.Erased, withdrawn.Name));

        var ending = end switch
        {
            "deletion" => grain.DeleteAsync(),
            "new holder" => grain.EnterAsync(
                new(entry with { LastName = "Kern" }, MayReplace: true) { IsNewHolder = true }
            ),
            _ => grain.SetWithdrawnAsync(isWithdrawn: true),
        };
        await ending;
        Assert.True((await code.GetAsync())!.Erased);
    }

    [Fact]
    public async Task UndoImport_OfAPastEndDate_MakesTheQrCodeValidAgain()
    {
        await using var world = await cluster.CreateWorldAsync();
        var entry = new PermitEntry("Ada", "Veld", new(1990, 1, 1), s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        var grain = world.Cluster.Grains.GetDossierGrain(ManualPermits.GetKey(100_001));
        await grain.EnterAsync(new(entry));
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));
        var issued = (await grain.IssueCertificateAsync(_campaign)).Certificate!;
        var certificate = world.Cluster.Grains.GetCertificateGrain(issued.Id);
        var originalEnd = (await certificate.GetAsync())!.ValidityEnd;
        var import = Guid.NewGuid();
        await grain.EnterAsync(new(entry with { Ends = s_firstOfJanuary }, MayReplace: true, ImportId: import));
        Assert.True((await certificate.GetAsync())!.ValidityEnd < world.Now);
        Assert.Equal(1, (await world.RunScheduleAsync(PermitJobs.CleanupJob)).Done);

        Assert.True(await grain.UndoImportAsync(import));

        var restored = (await certificate.GetAsync())!;
        Assert.Equal((false, originalEnd), (restored.Revoked, restored.ValidityEnd));
        Assert.Equal(entry.Ends, (await world.FindPermitAsync(100_001))!.Ends);
    }

    [Fact]
    public async Task PermitQrCode_WithAnotherPublicLanguage_KeepsItsDataKeys()
    {
        await using var world = await PermitWorld.StartAsync(language: "de");
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        await world.SaveDossierAsync(dossier);
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));

        var issued = await world.GetDossierGrain(dossier).IssueCertificateAsync(_campaign);

        var certificate = await world.Cluster.Grains.GetCertificateGrain(issued.Certificate!.Id).GetAsync();
        Assert.Equal("Autorisation Prénom Nom Naissance", string.Join(' ', certificate!.Data.Select(pair => pair.Key)));
    }

    [Fact]
    public async Task IssuePermitQrCode_InAnUnknownCampaign_KeepsTheExistingQrCode()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(300));
        await world.SaveDossierAsync(dossier);
        await world.Cluster.Grains.GetCampaignGrain(_campaign).ApplyAsync(new CampaignChange("Permis"));
        var grain = world.GetDossierGrain(dossier);
        var issued = (await grain.IssueCertificateAsync(_campaign)).Certificate!;

        var refused = await grain.IssueCertificateAsync("misspelled");

        Assert.Equal(IssueStatus.UnknownCampaign, refused.Status);
        Assert.False((await world.Cluster.Grains.GetCertificateGrain(issued.Id).GetAsync())!.Revoked);
        Assert.Equal(issued, (await grain.GetAsync())!.Certificate);
    }

    [Fact]
    public async Task Delete_RemovesAlertsAndPermit()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState("closed", world.Now)
            .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(800));
        await world.SaveDossierAsync(dossier);
        var alerts = world.Cluster.Services.GetRequiredService<AlertStore>();
        Assert.Single(
            await alerts.ListAsync(new AlertFilter(), after: null, 10, TestContext.Current.CancellationToken)
        );

        Assert.True(await world.GetDossierGrain(dossier).DeleteAsync());

        Assert.Null(await world.GetDossierGrain(dossier).GetAsync());
        Assert.Null(await world.FindPermitAsync(456_789));
        Assert.Empty(await alerts.ListAsync(new AlertFilter(), after: null, 10, TestContext.Current.CancellationToken));
        Assert.False(await world.GetDossierGrain(dossier).DeleteAsync());
    }
}
