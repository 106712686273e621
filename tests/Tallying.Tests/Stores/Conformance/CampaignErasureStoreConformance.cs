namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests the SQL that anonymises and deletes campaigns, and that retention reads.</summary>
public abstract class CampaignErasureStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";

    private static readonly string[] s_tables =
    [
        "tally_event",
        "tally_certificate",
        "tally_attendee",
        "tally_attendee_cursor",
        "tally_entry",
        "tally_open_conflict",
        "tally_barcode",
        "tally_walk_in",
        "tally_outbox",
        "tally_session",
        "tally_dismissed_finding",
        "tally_tick",
    ];

    private CampaignErasureStore Store => Storage.GetService<CampaignErasureStore>();

    private RegisterTickStore Ticks => Storage.GetService<RegisterTickStore>();

    private CampaignLifecycleStore Lifecycles => Storage.GetService<CampaignLifecycleStore>();

    [Fact]
    public async Task Anonymise_CallOffThatReachedNobody_RemovesItsReason()
    {
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                """
                INSERT INTO tally_session (id, campaign, starts_at, ends_at, follow_up_text)
                VALUES (@id, 'expo', 1, 2, 'Ada is ill');
                INSERT INTO tally_message (
                  id, campaign, subject, body, site, audience, is_for_blocked, fingerprint, state, created_at)
                VALUES (@id, 'expo', '', 'Ada is ill', '', '{}', FALSE, '', 1, 1)
                """,
                new { id = Guid.NewGuid() },
                Cancellation
            );

        await EraseOtherRowsAsync(CampaignErasure.Anonymisation);

        Assert.Equal(0, await CountAsync("tally_message", Campaign));
        Assert.Equal(1, await CountAsync("tally_session", Campaign, "AND follow_up_text IS NULL"));
    }

    [Fact]
    public async Task Anonymise_CampaignWithScans_RemovesNamesAndKeepsEntries()
    {
        var ticket = await CreateAttendeeAsync(Campaign);
        var other = await CreateAttendeeAsync("gala");

        var log = await Store.ReadLogAsync(Campaign, after: 0, Cancellation);
        await Store.AnonymiseLogAsync(log, Cancellation);
        var change = 0L;
        while (await Store.AnonymiseCertificatesAsync(Campaign, change, Cancellation) is { } last)
        {
            change = last;
        }

        await EraseOtherRowsAsync(CampaignErasure.Anonymisation);

        var stored = await Storage.GetService<CertificateStore>().FindAsync(ticket);
        Assert.True(stored.Content is { Erased: true, Data.IsEmpty: true, QrText: "", Note: null, Barcodes: null });
        Assert.Equal(2, stored.State!.GetVisit(Zone.MainId).Entries);
        var rows = await Store.ReadLogAsync(Campaign, after: 0, Cancellation);
        Assert.All(rows, row => Assert.DoesNotMatch("Marie|North", row.ToString()));
        Assert.Equal(2, await CountAsync("tally_entry", Campaign, "AND gate IS NULL"));
        Assert.Equal(1, await CountAsync("tally_attendee", Campaign, "AND name = '' AND email IS NULL"));
        Assert.Equal(0, await CountAsync("tally_attendee", Campaign, "AND surname_key <> ''"));
        Assert.Equal(0, await CountAsync("tally_open_conflict", Campaign, "AND first_reader_name = 'Marie'"));
        Assert.Equal(0, await CountAsync("tally_walk_in", Campaign, "AND reader_name = 'Marie'"));
        Assert.Equal(0, await CountAsync("tally_barcode", Campaign));
        var register = await Storage
            .GetService<RegisterReader>()
            .ReadAsync(Campaign, EntryRules.CreateDefault("UTC"), Register.AllDays, Cancellation);
        var person = Assert.Single(register.People);
        Assert.Equal(
            ($"{new MaskedUuid(ticket)}", "", 2),
            (person.Main.Name, person.Main.Recipient, person.Dates.Count())
        );
        Assert.False((await Storage.GetService<CertificateStore>().FindAsync(other)).Content!.Erased);

        var progress = new AttendanceCursor(change, log[^1].Id);
        await Lifecycles.SaveAsync(Campaign, new CampaignLifecycle(CampaignStage.Anonymised), Cancellation);
        await Store.SaveProgressAsync(Campaign, progress, Cancellation);
        Assert.Equal(progress, await Store.GetProgressAsync(Campaign, Cancellation));
        Assert.Empty(await Store.ListWithNewRowsAsync(Cancellation));
        await new SampleScans(Storage).ExitAsync(ticket);
        Assert.Equal(Campaign, Assert.Single(await Store.ListWithNewRowsAsync(Cancellation)).Campaign);
    }

    [Fact]
    public async Task Anonymise_TicketOfAnotherCampaignWasShown_KeepsTheNamesInItsState()
    {
        await new SampleScans(Storage).ExitAsync(await CreateAttendeeAsync("gala"));
        var log = await Store.ReadLogAsync(Campaign, after: 0, Cancellation);

        await Store.AnonymiseLogAsync(log, Cancellation);

        var row = Assert.Single(await Store.ReadLogAsync(Campaign, after: 0, Cancellation));
        Assert.Equal(AnonymousReaders.Name, row.ReaderName);
        Assert.Contains("Marie", row.State, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_CampaignWithScans_LeavesNoRowsAndIsNotIndexedAgain()
    {
        await CreateAttendeeAsync(Campaign);
        await CreateAttendeeAsync("gala");
        var lifecycle = new CampaignLifecycle(CampaignStage.Deleted, IsArchived: true);
        await Lifecycles.SaveAsync(Campaign, lifecycle, Cancellation);

        await Store.StopIndexingAsync(Campaign, Cancellation);
        Assert.False(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync(Campaign, Cancellation));
        Assert.Empty(await Storage.GetService<AttendanceBacklog>().ListOutdatedCampaignsAsync(Cancellation));
        await Store.DeleteLogAsync(Campaign, after: 0, long.MaxValue, Cancellation);
        await Store.DeleteCertificatesAsync(Campaign, after: 0, Cancellation);
        await Store.DeleteReaderAsync(Campaign, Guid.NewGuid(), Cancellation);
        await EraseOtherRowsAsync(CampaignErasure.Deletion);

        foreach (var table in s_tables)
        {
            Assert.Equal((table, 0L), (table, await CountAsync(table, Campaign)));
            Assert.NotEqual((table, 0L), (table, await CountAsync(table, "gala")));
        }

        Assert.Equal(lifecycle, await Lifecycles.GetAsync(Campaign, Cancellation));
        Assert.Empty(await Store.ListWithNewRowsAsync(Cancellation));
    }

    [Fact]
    public async Task Retention_WhileTheAnonymisationIsPostponed_KeepsThatCampaignsScansAndTicks()
    {
        foreach (var campaign in (string[])[Campaign, "gala"])
        {
            var ticket = await CreateAttendeeAsync(campaign);
            var scans = new SampleScans(Storage) { Campaign = campaign };
            await scans.EnterAsync(ticket, Storage.Clock.GetUtcNow().AddMinutes(1));
            Assert.True(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync(campaign, Cancellation));
        }

        var postponed = new CampaignLifecycle(PostponedUntil: Storage.Clock.GetUtcNow().AddDays(2));
        await Lifecycles.SaveAsync(Campaign, postponed, Cancellation);
        var before = await CountRowsAsync(Campaign);

        await ApplyADayLaterAsync();
        Assert.Equal(before, await CountRowsAsync(Campaign));
        var remaining = await CountRowsAsync("gala");
        Assert.All(before.Zip(remaining), counts => Assert.True(counts.Second < counts.First));

        await ApplyADayLaterAsync();
        Assert.Equal(remaining, await CountRowsAsync(Campaign));

        Task ApplyADayLaterAsync()
        {
            Storage.Clock.Advance(TimeSpan.FromDays(1));
            var store = Storage.GetService<LogRetentionStore>();
            return store.DeleteBeforeAsync(Storage.Clock.GetUtcNow(), SampleScans.GetRules(), Cancellation);
        }

        Task<long[]> CountRowsAsync(string campaign)
        {
            string[] tables = ["tally_event", "tally_entry", "tally_open_conflict", "tally_tick"];
            return Task.WhenAll(tables.Select(table => CountAsync(table, campaign)));
        }
    }

    [Fact]
    public async Task LinkDates_OfAnArchivedCampaign_HaveItsLastSessionAndScan()
    {
        await CreateAttendeeAsync(Campaign);
        var archivedAt = DateTimeOffset.UnixEpoch.AddDays(1);
        await Lifecycles.SaveAsync(Campaign, new(IsArchived: true, ArchivedAt: archivedAt), Cancellation);
        var rules = EntryRules.CreateDefault("UTC") with { Event = new("UTC", new(1969, 1, 1)) };

        var dates = await Storage.GetService<LinkDatesStore>().ReadAsync(Campaign, rules, Cancellation);

        Assert.Equal(DateTimeOffset.UnixEpoch.AddHours(1), dates.LastDate);
        Assert.Equal(archivedAt, dates.ArchivedAt);
        Assert.NotNull(dates.LastScanAt);
    }

    [Fact]
    public async Task LinkDates_OfTheSampleEvent_HaveNoLastDate()
    {
        var store = Storage.GetService<LinkDatesStore>();
        var rules = EntryRules.CreateDefault("UTC") with { Event = new("UTC", new(1969, 1, 1)) };

        var real = await store.ReadAsync(Campaign, rules, Cancellation);
        var sample = await store.ReadAsync(SampleIds.Create(Guid.NewGuid()), rules, Cancellation);

        Assert.NotNull(real.LastDate);
        Assert.Null(sample.LastDate);
    }

    [Fact]
    public async Task Retention_ExpiredEntry_LeavesTheAttendeeListWithItsScan()
    {
        var ticket = await CreateAttendeeAsync(Campaign);
        await new SampleScans(Storage).EnterAsync(ticket, Storage.Clock.GetUtcNow().AddMinutes(1));
        Assert.True(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync(Campaign, Cancellation));
        var usedAt = Storage.Clock.GetUtcNow();
        Storage.Clock.Advance(TimeSpan.FromDays(1));
        var now = Storage.Clock.GetUtcNow();
        var recent = new RegisterTick(ticket, new(2026, 1, 2), SessionId: null);
        await Ticks.AddAsync(Campaign, recent, now, Cancellation);

        var deleted = await Storage
            .GetService<LogRetentionStore>()
            .DeleteBeforeAsync(now, SampleScans.GetRules(), Cancellation);

        // The first and the last entry are still needed.
        Assert.Equal(1, deleted);
        Assert.Equal(2, await CountAsync("tally_entry", Campaign));
        Assert.Equal(1, await CountAsync("tally_open_conflict", Campaign));
        Assert.Equal(recent, Assert.Single(await Ticks.ListAsync([ticket], Cancellation)));
        var retention = Storage.GetService<CampaignRetentionStore>();
        Assert.InRange(await retention.GetLastUseAsync(Campaign, Cancellation), usedAt, usedAt.AddSeconds(1));
        var pages = await retention.ReadTicketsAsync(Campaign, now, Cancellation).ToListAsync(Cancellation);
        Assert.Equal(ticket, Assert.Single(pages.SelectMany(page => page)).Certificate);
    }

    [Fact]
    public async Task ImportBaseline_SurvivesAnEdit_AndIsErasedWithItsTicketOrCampaign()
    {
        var baselines = Storage.GetService<ImportBaselineStore>();
        var tickets = Storage.GetService<ImportTicketStore>();
        var certificates = Storage.GetService<CertificateStore>();
        var ticket = await CreateAttendeeAsync(Campaign);
        var other = await CreateAttendeeAsync("gala");
        var both = new Dictionary<Guid, string> { [ticket] = """{"name":"a"}""", [other] = "{}" };
        await baselines.SaveAsync(both, Cancellation);
        var stored = (await certificates.FindAsync(ticket)).Content!;

        await certificates.SaveAsync(stored with { Revision = 2, Blocked = true }, "ABCD1234");
        Assert.Equal(both[ticket], Assert.Single(await tickets.ListBaselinesAsync(Campaign, Cancellation)).Value);

        await certificates.SaveAsync(stored with { Revision = 3, Erased = true }, "ABCD1234");
        await Store.AnonymiseCertificatesAsync("gala", 0, Cancellation);
        Assert.Empty(await tickets.ListBaselinesAsync(Campaign, Cancellation));
        Assert.Empty(await tickets.ListBaselinesAsync("gala", Cancellation));

        await baselines.SaveAsync(both, Cancellation);
        Assert.Empty(await tickets.ListBaselinesAsync(Campaign, Cancellation));
    }

    [Fact]
    public async Task ImportBaseline_ErasedOnRequest_KeepsOnlyTheIdentityUntilAnonymisation()
    {
        var baselines = Storage.GetService<ImportBaselineStore>();
        var tickets = Storage.GetService<ImportTicketStore>();
        var certificates = Storage.GetService<CertificateStore>();
        var ticket = await CreateAttendeeAsync(Campaign);
        var imported = new Dictionary<Guid, string> { [ticket] = """{"identity":"i","name":"a"}""" };
        await baselines.SaveAsync(imported, Cancellation);
        var stored = (await certificates.FindAsync(ticket)).Content! with { Revision = 2, Barcodes = null };
        await certificates.SaveAsync(stored, "ABCD1234");

        await certificates.SaveAsync(stored with { Revision = 3, Erased = true, Revoked = true }, "ABCD1234");
        Assert.Equal("""{"identity":"i"}""", (await tickets.ListBaselinesAsync(Campaign, Cancellation))[ticket]);

        await Store.AnonymiseCertificatesAsync(Campaign, 0, Cancellation);
        Assert.Empty(await tickets.ListBaselinesAsync(Campaign, Cancellation));
    }

    /// <summary>Creates a walk-in with a barcode and a ticket email, who was admitted twice.</summary>
    private async Task<Guid> CreateAttendeeAsync(string campaign)
    {
        var session = new EventSession(Guid.NewGuid(), DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddHours(1));
        await Storage.GetService<EventSessionStore>().AddAsync(campaign, [session], Cancellation);
        await Storage.GetService<DismissalStore>().SaveAsync(campaign, new("type_missing", "en.1"), Cancellation);
        var id = Guid.NewGuid();
        var reader = new ReaderInfo(campaign, "Marie", [], Tally: true, OfflineRoster: false, null, null);
        await Storage
            .GetService<WalkInStore>()
            .ClaimAsync(id, reader, Guid.NewGuid(), wantsMail: false, new(), Cancellation);
        var certificate = new CertificateInfo(
            id,
            campaign,
            [new("name", "Ada")],
            [new("email", "ada@example.org")],
            ValidityStart: null,
            ValidityEnd: null,
            Version: 1,
            Revoked: false,
            "AC1:",
            Note: "Wheelchair",
            Barcodes: [new BarcodeHash("hash", IsGuessable: false)]
        );
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        var holders = await Storage.GetService<TicketStore>().ListAsync(campaign, since: null, Cancellation);
        await Storage.GetService<TicketMailStore>().RequestEmailsAsync(campaign, holders, [], Cancellation);
        var scans = new SampleScans(Storage) { Campaign = campaign };
        await scans.EnterAsync(id);
        await scans.EnterAsync(id);
        await Ticks.AddAsync(campaign, new(id, new(2020, 1, 1), SessionId: null), scans.Time, Cancellation);
        Assert.True(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync(campaign, Cancellation));
        return id;
    }

    private async Task EraseOtherRowsAsync(CampaignErasure erasure)
    {
        Assert.True(await Store.DeleteMailsAsync(Campaign, Cancellation));
        bool hasErased;
        do
        {
            hasErased = await Store.EraseOtherRowsAsync(Campaign, erasure, Cancellation);
        } while (hasErased);
    }

    private async Task<long> CountAsync(string table, string campaign, string condition = "") =>
        await Storage
            .GetService<Tables>()
            .FindAsync<long>(
                $"SELECT count(*) FROM {table} WHERE campaign = @campaign {condition}",
                new { campaign },
                Cancellation
            );
}
