namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private SampleScans? _scans;

    private SampleScans Scans => _scans ??= new SampleScans(Storage);

    private AttendeeFilter Everybody => new(Scans.Rules, Scans.Time);

    private AttendanceStore Store => Storage.GetService<AttendanceStore>();

    private AttendanceIndex Index => Storage.GetService<AttendanceIndex>();

    [Fact]
    public async Task AttendeeLists_ReflectSavedScannedAndReplacedCertificates()
    {
        var zoe = await SaveCertificateAsync(
            Guid.NewGuid(),
            new("nom", "Müller"),
            new("prénom", "Zoé"),
            new("ville", "Besançon")
        );
        await SaveCertificateAsync(Guid.NewGuid(), new TextPair("plate", "AB-123"));
        var first = (await Scans.EnterAsync(zoe)).Scan;
        var again = await Scans.EnterAsync(zoe);

        Assert.Equal(["AB-123 expected", "Zoé Müller inside"], await ListAttendeesAsync(new()));
        Assert.Equal(["Zoé Müller inside"], await ListAttendeesAsync(new("besancon ZOE a12", "firstEntry"), "inside"));
        Assert.Equal(
            again.Scan.EventId,
            Assert.Single((await Store.ListConflictsAsync("expo", new(), Cancellation)).Items).EventId
        );

        await Scans.ResolveAsync(again);
        await Scans.ExitAsync(zoe);
        var replacement = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Zoé"));
        await Scans.MoveAsync(zoe, replacement);

        Assert.Equal(["Zoé left"], await ListAttendeesAsync(new(), AttendeeStatuses.Came, replacement));
        Assert.Empty((await Store.ListConflictsAsync("expo", new(), Cancellation)).Items);
        var attendee = Assert.Single(await ExportAsync());
        Assert.Equal((replacement, first.Time, "North"), (attendee.Uuid, attendee.FirstEntry!.Value, attendee.Gate));
        var counts = await Store.GetAttendanceAsync("expo", Everybody, Cancellation);
        Assert.Equal((2, 1, 1), (counts.People, counts.Came, Assert.Single(counts.FirstEntries).Count));
        Assert.Equal(["seat"], await Store.ListMetadataNamesAsync("expo", Cancellation));
        Assert.Empty(await Store.FindAsync("gala", [zoe], Cancellation));
    }

    [Fact]
    public async Task List_ByNameOrWholeEmail_IgnoresOtherFields()
    {
        TextPair email = new("email", "Ada@example.org");
        await Storage
            .GetService<CertificateStore>()
            .SaveAsync(
                new(Guid.NewGuid(), "expo", [new("name", "Lovelace")], [email], null, null, 1, Revoked: false, "AC1:"),
                "ABCD1234"
            );
        await UpdateIndexAsync(Index);
        var byName = Everybody with { SearchedFields = new(ShownDetails.None) };

        Assert.Equal(1, await CountAsync(new("love"), byName));
        Assert.Equal(0, await CountAsync(new("example"), byName));
        Assert.Equal(1, await CountAsync(new(), Everybody with { EmailOrReference = "ada@example.org" }));
        Assert.Equal(0, await CountAsync(new(), Everybody with { EmailOrReference = "example.org" }));

        async Task<int> CountAsync(ListQuery query, AttendeeFilter filter) =>
            (await Store.ListAsync("expo", query, filter, certificate: null, Cancellation)).Total;
    }

    [Fact]
    public async Task IndexUpdate_ByTwoProcessesInManyBatches_ListsEachAttendeeOnce()
    {
        var certificates = await SaveCertificatesAsync(1_001);
        await Task.WhenAll(certificates.Select(certificate => Scans.EnterAsync(certificate)));

        await Task.WhenAll(
            UpdateIndexAsync(Storage.GetServiceOfAnotherProcess<AttendanceIndex>()),
            UpdateIndexAsync(Index)
        );

        Assert.Equal(certificates.Order(), (await ExportAsync()).Select(attendee => attendee.Uuid).Order());
    }

    [Fact, Slow]
    public async Task TryCatchUp_LargeBacklog_IndexesAPartUnlessTheJobIsMakingProgress()
    {
        const int ScanCount = 10_500;
        await SaveCertificateAsync(Guid.NewGuid());
        await UpdateIndexAsync(Index);
        await Task.WhenAll(Enumerable.Range(0, ScanCount).Select(_ => Scans.EnterAsync(Guid.NewGuid())));

        Assert.False(await Index.TryCatchUpAsync("expo", Cancellation));
        Assert.InRange(await CountPendingScansAsync(), 1, ScanCount - 1);

        var jobUpdate = await Index.StartUpdateAsync("expo", Cancellation);
        await Index.IndexNextBatchAsync(jobUpdate, Cancellation);
        var leftByJob = await CountPendingScansAsync();
        Assert.False(await Index.TryCatchUpAsync("expo", Cancellation));
        Assert.Equal(leftByJob, await CountPendingScansAsync());

        // The job has stopped, so the queries finish the work.
        Assert.False(await Index.TryCatchUpAsync("expo", Cancellation));
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        Assert.Equal(0, await CountPendingScansAsync());

        ValueTask<long> CountPendingScansAsync() =>
            Storage
                .GetService<Tables>()
                .FindAsync<long>(
                    "SELECT count(*) FROM tally_event WHERE id > (SELECT place FROM tally_attendee_cursor)",
                    parameters: null,
                    Cancellation
                );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task IndexUpdate_AfterAnImport_WritesALargeBatchOnlyOnSqliteWhileTheDoorsAreQuiet(bool isQuiet)
    {
        await SaveCertificatesAsync(BulkWriteSize.Small + 30);
        await Scans.EnterAsync(Guid.NewGuid());
        Storage.Clock.Advance(isQuiet ? BulkWriteSize.QuietPeriod : TimeSpan.Zero);
        var update = await Index.StartUpdateAsync("expo", Cancellation);
        await Index.IndexNextBatchAsync(update, Cancellation);

        var isFinished = await Index.IndexNextBatchAsync(update, Cancellation);

        Assert.Equal(isQuiet && !Storage.GetService<Tables>().IsPostgres, isFinished);
    }

    [Fact]
    public async Task IndexUpdate_CertificateIsEditedMidway_StillListsIt()
    {
        await SaveCertificatesAsync(30);
        var edited = await SaveCertificateAsync(Guid.NewGuid());
        var update = await Index.StartUpdateAsync("expo", Cancellation);
        Assert.False(await Index.IndexNextBatchAsync(update, Cancellation));

        await RenameAsync(edited, "Grace");

        Assert.True(await Index.IndexNextBatchAsync(update, Cancellation));
        Assert.Equal(31, (await Store.GetAttendanceAsync("expo", Everybody, Cancellation)).People);
    }

    [Fact]
    public async Task IndexUpdate_CertificateIsScannedMidway_IncludesTheScanInTheNextUpdate()
    {
        var first = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Grace"));
        await SaveCertificatesAsync(30);
        var update = await Index.StartUpdateAsync("expo", Cancellation);
        Assert.False(await Index.IndexNextBatchAsync(update, Cancellation));

        await Scans.EnterAsync(first);

        Assert.True(await Index.IndexNextBatchAsync(update, Cancellation));
        Assert.Equal(["Grace inside"], await ListAttendeesAsync(new("grace")));
    }

    [Fact]
    public async Task Backlog_AfterAChangeAndAScan_ReportsTheCampaignUntilItIsIndexed()
    {
        var backlog = Storage.GetService<AttendanceBacklog>();
        var certificate = await SaveCertificateAsync(Guid.NewGuid());
        Assert.Equal("expo", Assert.Single(await backlog.ListOutdatedCampaignsAsync(Cancellation)));
        await UpdateIndexAsync(Index);
        Assert.Empty(await backlog.ListOutdatedCampaignsAsync(Cancellation));

        await Scans.EnterAsync(certificate);

        Assert.Equal("expo", Assert.Single(await backlog.ListOutdatedCampaignsAsync(Cancellation)));
        await UpdateIndexAsync(Index);
        Assert.Empty(await backlog.ListOutdatedCampaignsAsync(Cancellation));
    }

    [Fact]
    public async Task TakeDue_AfterWrites_ReturnsEditsAtOnceAndScansInBatches()
    {
        var changed = Storage.GetService<ChangedCampaigns>();
        var certificate = await SaveCertificateAsync(Guid.NewGuid());
        Assert.Equal(["expo"], changed.TakeDue());

        await Scans.EnterAsync(certificate);
        Assert.Empty(changed.TakeDue());
        Storage.Clock.Advance(ChangedCampaigns.MaxScanDelay);
        Assert.Equal(["expo"], changed.TakeDue());

        changed.AddScans("gala", ChangedCampaigns.ScanBatchSize);
        Assert.Equal(["gala"], changed.TakeDue());
        Assert.True(changed.IsEmpty);
    }

    [Fact]
    public async Task IndexUpdate_ScanIsIndexedBeforeItsCertificate_ListsTheAttendeeAsInside()
    {
        await SaveCertificateAsync(Guid.NewGuid());
        await UpdateIndexAsync(Index);
        await SaveCertificatesAsync(30);

        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Grace")));

        Assert.Equal(["Grace inside"], await ListAttendeesAsync(new("grace")));
    }

    [Fact]
    public async Task IsBurst_FollowsTheScanRate()
    {
        var bursts = new ScanBurstDetector(Storage.GetService<ChangedCampaigns>(), Storage.Clock);
        var quarterSecond = TimeSpan.FromMilliseconds(250);
        const int BurstSize = ScanBurstDetector.MinBurstScansPerSecond / 4;
        await SaveCertificateAsync(Guid.NewGuid());
        Assert.False(await IsBurstAfterAsync(scans: 0, TimeSpan.Zero));

        Assert.False(await IsBurstAfterAsync(BurstSize - 1, quarterSecond));
        Assert.True(await IsBurstAfterAsync(BurstSize, quarterSecond));
        Assert.True(await IsBurstAfterAsync(BurstSize, quarterSecond));
        Assert.False(await IsBurstAfterAsync(scans: 0, quarterSecond));
        Assert.False(await IsBurstAfterAsync(BurstSize, TimeSpan.FromSeconds(2)));

        async Task<bool> IsBurstAfterAsync(int scans, TimeSpan period)
        {
            await Task.WhenAll(Enumerable.Range(0, scans).Select(_ => Scans.EnterAsync(Guid.NewGuid())));
            Storage.Clock.Advance(period);
            return bursts.IsBurst();
        }
    }

    [Fact]
    public async Task Export_AttendeeIsRenamedMidway_StillListsEachAttendeeOnceInNameOrder()
    {
        var zoe = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Zoé"));
        await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Absent"));
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Émile")));
        await Scans.EnterAsync(zoe);
        await UpdateIndexAsync(Index);
        using var snapshot = await Store.TakeSnapshotAsync("expo", Everybody with { Status = "came" }, Cancellation);

        await RenameAsync(zoe, "Ada");
        await UpdateIndexAsync(Index);

        var attendees = snapshot.Read(Cancellation).ToList();
        Assert.Equal(["Émile", "Zoé"], attendees.Select(attendee => attendee.Name));
        Assert.All(attendees, attendee => Assert.Equal(new TextPair("seat", "A 12"), Assert.Single(attendee.Metadata)));
    }

    [Fact]
    public async Task Export_DiskIsFull_FailsAsAnOutageBeforeAnythingIsRead()
    {
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid()));
        await UpdateIndexAsync(Index);
        await using var file = new FullDiskFile();

        var exception = await Assert.ThrowsAsync<IOException>(() =>
            AttendeeSnapshot.CreateAsync(
                Storage.GetService<Tables>(),
                withheld: new(),
                "expo",
                Everybody,
                () => file,
                Cancellation
            )
        );

        Assert.True(Failures.IsDependencyUnavailable(exception));
        Assert.False(file.CanWrite, "The file must be closed, so that its space is freed.");
    }

    [Fact]
    public void Export_TemporaryFile_IsPrivateAndAlreadyDeleted()
    {
        using var file = AttendeeSnapshot.CreateTemporaryFile();

        Assert.False(File.Exists(file.Name));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file.SafeFileHandle));
        }
    }

    [Fact]
    public async Task Readers_AreListedByCampaign_WithTheirLastContactTime()
    {
        var (campaigns, contact) = (
            Storage.GetService<CampaignStore>(),
            new ReaderContact(Guid.NewGuid(), "", Storage.Clock.GetUtcNow(), Unsent: 3, Guid.NewGuid())
        );
        var reader = new ReaderInfo(
            "expo",
            "gala",
            [],
            Tally: true,
            OfflineRoster: false,
            null,
            null,
            Id: contact.Reader
        );
        await campaigns.PutReaderAsync(reader, version: 1, Cancellation);
        await campaigns.SaveContactsAsync("expo", [contact]);
        await campaigns.SaveContactsAsync("expo", [contact with { At = contact.At.AddSeconds(-1), Unsent = null }]);
        await campaigns.SaveContactsAsync("expo", [contact with { Device = null }]);

        Assert.Equal(contact, await campaigns.FindContactAsync("expo", contact.Reader));
        Assert.Equal(contact.Reader, Assert.Single(await campaigns.ListReadersAsync("expo", Cancellation)).Id);
        Assert.Empty(await campaigns.ListReadersAsync("gala", Cancellation));
        Assert.Equal(contact, Assert.Single(await campaigns.ListContactsAsync("expo", Cancellation)));
    }

    [Fact]
    public async Task PutReader_OlderVersion_IsIgnored()
    {
        var campaigns = Storage.GetService<CampaignStore>();
        var reader = new ReaderInfo("expo", "A", [], Tally: true, OfflineRoster: false, null, null, Id: Guid.NewGuid());

        await campaigns.PutReaderAsync(reader, version: 1, Cancellation);
        await campaigns.PutReaderAsync(reader with { Name = "C" }, version: 3, Cancellation);
        await campaigns.PutReaderAsync(reader with { Name = "B" }, version: 2, Cancellation);

        Assert.Equal("C", Assert.Single(await campaigns.ListReadersAsync("expo", Cancellation)).Name);
    }

    [Fact]
    public async Task ListCampaignsAndReaders_WithUnreadableGrainState_StillSucceeds()
    {
        var campaigns = Storage.GetService<CampaignStore>();
        await using var connection = await Storage
            .GetService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        await using var insert = connection.CreateCommand();
        insert.CommandText = """
            INSERT INTO grain_state VALUES ('actors', 'campaign', 0, 0, 'campaign:expo', 'damaged', 1),
                ('actors', 'reader', 0, 0, 'reader:damaged', '["expo"', 1)
            """;
        await insert.ExecuteNonQueryAsync(Cancellation);

        var exception = await Record.ExceptionAsync(async () =>
        {
            Assert.Empty(await campaigns.ListAsync(Cancellation));
            Assert.Empty(await campaigns.ListReadersAsync("expo", Cancellation));
        });

        Assert.Null(exception);
    }

    private async Task<IEnumerable<string>> ListAttendeesAsync(
        ListQuery query,
        string status = AttendeeStatuses.All,
        Guid? certificate = null
    )
    {
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var filter = Everybody with { Status = status };
        return (await Store.ListAsync("expo", query, filter, certificate, Cancellation)).Items.Select(line =>
            $"{line.Name} {line.Status}"
        );
    }

    /// <summary>Updates the attendance index batch by batch until it is current, as the background job does.</summary>
    private static async Task UpdateIndexAsync(AttendanceIndex index)
    {
        var update = await index.StartUpdateAsync("expo", Cancellation);
        var isFinished = false;
        while (!isFinished)
        {
            isFinished = await index.IndexNextBatchAsync(update, Cancellation);
        }
    }

    private async Task<List<ExportedAttendee>> ExportAsync()
    {
        using var snapshot = await Store.TakeSnapshotAsync("expo", Everybody with { Status = "came" }, Cancellation);
        return [.. snapshot.Read(Cancellation)];
    }

    private Task<Guid[]> SaveCertificatesAsync(int count) =>
        Task.WhenAll(
            Enumerable.Range(0, count).Select(_ => SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada")))
        );

    private async Task RenameAsync(Guid id, string name)
    {
        var certificates = Storage.GetService<CertificateStore>();
        var stored = (await certificates.FindAsync(id)).Content!;
        await certificates.SaveAsync(stored with { Data = [new("name", name)], Version = 2, Revision = 2 }, "ABCD1234");
    }

    private async Task<Guid> SaveCertificateAsync(Guid id, params TextPair[] data)
    {
        await Storage
            .GetService<CertificateStore>()
            .SaveAsync(
                new(id, "expo", [.. data], [new("seat", "A 12")], null, null, 1, Revoked: false, "AC1:"),
                "ABCD1234"
            );
        return id;
    }
}
