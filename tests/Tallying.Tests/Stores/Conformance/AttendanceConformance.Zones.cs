namespace Actors.Tallying.Tests.Stores;

// This part tests attendance by zone, day and ticket type, and conflicts.
public abstract partial class AttendanceConformance<THarness>
{
    private static DateOnly Friday => new(2026, 11, 20);

    private static DateOnly Saturday => new(2026, 11, 21);

    private AttendeeFilter Afterwards => Everybody with { Now = AtParis(Saturday.AddDays(1), 12) };

    private ConflictStore Conflicts => Storage.GetService<ConflictStore>();

    [Fact]
    public async Task Filters_InATwoDayConference_SelectByZoneDayAndType()
    {
        await CreateConferenceAsync();
        var friday = Everybody with { Now = AtParis(Friday, 20), Day = Friday };
        var saturday = Afterwards with { Day = Saturday };
        var lounge = Everybody with { Now = AtParis(Friday, 20), ZoneId = "lounge" };

        Assert.Equal("Ada inside, Dan expected, Vera inside", await ListAsync(friday));
        Assert.Equal(
            "Ada expected, Sam expected, Vera expected",
            await ListAsync(saturday with { Status = "no-show" })
        );
        Assert.Equal("Vera left", await ListAsync(lounge));
        Assert.Equal("Vera left", await ListAsync(lounge with { Status = "left", Day = Friday }));
        Assert.Equal("", await ListAsync(lounge with { Status = "inside" }));
        Assert.Equal("Vera inside", await ListAsync(friday with { Status = "came", Type = "vip" }));
        Assert.Equal("Dan expected", await ListAsync(friday with { Status = "expected" }));
        Assert.Equal("", await ListAsync(friday with { Status = "revoked" }));
        Assert.Equal("Rex revoked", await ListAsync(Everybody with { Status = "revoked" }));
        Assert.Equal("Dan expected, Sam expected", await ListAsync(Afterwards with { Status = "no-show" }));
        foreach (var sort in (string[])["name", "status", "firstEntry", "type"])
        {
            Assert.Equal(
                3,
                (await Store.ListAsync("expo", new(Sort: sort, Limit: 1), friday, null, Cancellation)).Total
            );
        }

        using var snapshot = await Store.TakeSnapshotAsync("expo", lounge, Cancellation);
        var exported = Assert.Single(snapshot.Read(Cancellation));
        Assert.Equal(AtParis(Friday, 12), exported.FirstEntry);
        Assert.Equal("vip", exported.Type);
    }

    [Fact]
    public async Task Status_AfterTheAutomaticCheckOut_IsLeftWithoutAWrite()
    {
        await CreateConferenceAsync();
        var checkOut = AtParis(Saturday, 4);

        Assert.Equal("Vera inside", await ListAsync(Everybody with { Type = "vip", Now = checkOut.AddTicks(-1) }));
        Assert.Equal("Vera left", await ListAsync(Everybody with { Type = "vip", Now = checkOut }));
    }

    [Fact]
    public async Task Attendance_InATwoDayConference_IsBrokenDownWithNoShows()
    {
        await CreateConferenceAsync();

        var breakdown = await Store.GetBreakdownAsync("expo", Afterwards, Cancellation);
        var friday = await Store.GetAttendanceAsync("expo", Afterwards with { Day = Friday }, Cancellation);
        var vips = await Store.GetBreakdownAsync("expo", Everybody with { Day = Friday, Type = "vip" }, Cancellation);

        Assert.Equal<AttendanceCount>(
            [
                new("main", Friday, null, Expected: 1, Came: 1, NoShows: 0),
                new("main", Friday, "friday", Expected: 1, Came: 0, NoShows: 1),
                new("main", Friday, "vip", Expected: 1, Came: 1, NoShows: 0),
                new("main", Saturday, null, Expected: 2, Came: 0, NoShows: 2),
                new("main", Saturday, "vip", Expected: 1, Came: 0, NoShows: 1),
                new("lounge", Friday, "vip", Expected: 1, Came: 1, NoShows: 0),
                new("lounge", Saturday, "vip", Expected: 1, Came: 0, NoShows: 1),
            ],
            breakdown
        );
        Assert.Equal((3, 2, 1), (friday.People, friday.Came, friday.NoShows));
        Assert.Equal(2, friday.FirstEntries.Sum(quarter => quarter.Count));
        Assert.Equal(["main", "lounge"], vips.Select(count => count.Zone));
    }

    [Fact]
    public async Task IndexUpdate_AfterNewScans_DoesNotReadTheEarlierOnes()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada"));
        var first = await Scans.EnterAsync(ada);
        await Scans.ExitAsync(ada);
        await UpdateIndexAsync(Index);
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                "UPDATE tally_event SET state = 'unreadable' WHERE event_id = @EventId",
                new { first.Scan.EventId },
                Cancellation
            );

        await Scans.EnterAsync(ada);
        var duplicate = await Scans.EnterAsync(ada);

        Assert.Equal("Ada inside", await ListAsync(Everybody));
        Assert.Equal(duplicate.Scan.EventId, Assert.Single(await ListOpenConflictsAsync()).EventId);
    }

    [Fact]
    public async Task FirstEntry_AfterALateEntryAndItsUndo_FollowsTheLiveEntries()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid());
        var entry = await Scans.EnterAsync(ada);
        await UpdateIndexAsync(Index);

        var late = await Scans.EnterAsync(ada, AtParis(Friday, 9), "lounge");
        await UpdateIndexAsync(Index);
        Assert.Equal(late.Scan.Time, Assert.Single(await ExportAsync()).FirstEntry);

        await Scans.UndoAsync(late);
        await UpdateIndexAsync(Index);
        Assert.Equal(entry.Scan.Time, Assert.Single(await ExportAsync()).FirstEntry);
    }

    [Fact]
    public async Task Conflict_ClosedByALateExitAndReopened_IsListedOnlyWhileItExists()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid());
        await UpdateIndexAsync(Index);
        await Scans.EnterAsync(ada, AtParis(Friday, 9));
        var second = await Scans.EnterAsync(ada, AtParis(Friday, 11));
        Assert.Single(await ListOpenConflictsAsync());

        var exit = await Scans.ExitAsync(ada, AtParis(Friday, 10));
        Assert.Empty(await ListOpenConflictsAsync());
        Assert.Empty(await ReadAllConflictsAsync());
        Assert.Null(await Conflicts.FindAsync("expo", second.Scan.EventId, Cancellation));

        await Scans.UndoAsync(exit);
        Assert.Single(await ListOpenConflictsAsync());
        Assert.Equal(second.Scan.EventId, Assert.Single(await ReadAllConflictsAsync()).Later.EventId);
        Assert.Null(await Conflicts.FindAsync("gala", second.Scan.EventId, Cancellation));
    }

    [Fact]
    public async Task Conflict_ResolvedThenClosedAndReopened_StaysResolved()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid());
        await UpdateIndexAsync(Index);
        await Scans.EnterAsync(ada, AtParis(Friday, 9));
        var second = await Scans.EnterAsync(ada, AtParis(Friday, 11));
        var resolution = await Scans.ResolveAsync(second);

        await Scans.UndoAsync(await Scans.ExitAsync(ada, AtParis(Friday, 10)));

        Assert.Empty(await ListOpenConflictsAsync());
        var conflict = await Conflicts.FindAsync("expo", second.Scan.EventId, Cancellation);
        Assert.Equal(resolution.Scan.Time, conflict?.ResolvedAt);
    }

    [Fact]
    public async Task Conflicts_AnEarlierEntryArrivesLate_AllNameThatEntry()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid());
        await Scans.EnterAsync(ada, AtParis(Friday, 6));
        await Scans.ExitAsync(ada, AtParis(Friday, 7));
        await Scans.EnterAsync(ada, AtParis(Friday, 10));
        await Scans.EnterAsync(ada, AtParis(Friday, 11));
        await UpdateIndexAsync(Index);

        var earliest = (await Scans.EnterAsync(ada, AtParis(Friday, 9))).Scan.Time;

        Assert.Equal([earliest, earliest], (await ListOpenConflictsAsync()).Select(conflict => conflict.FirstTime));
        Assert.Equal([earliest, earliest], (await ReadAllConflictsAsync()).Select(conflict => conflict.First.Time));
    }

    [Fact]
    public async Task Conflict_ResolvedBeforeTheTicketWasReplaced_IsListedOnceAsResolved()
    {
        var lost = await SaveCertificateAsync(Guid.NewGuid());
        await Scans.EnterAsync(lost);
        var resolution = await Scans.ResolveAsync(await Scans.EnterAsync(lost));

        var replacement = Guid.NewGuid();
        await Scans.MoveAsync(lost, replacement);

        var conflict = Assert.Single(await ReadAllConflictsAsync());
        Assert.Equal(replacement, conflict.CertificateId);
        Assert.Equal(resolution.Scan.Time, conflict.ResolvedAt);
    }

    private static DateTimeOffset AtParis(DateOnly day, int hour) => new(day, new(hour, 0), TimeSpan.FromHours(1));

    /// <summary>
    /// Creates five attendees. Dan's ticket type is for Friday, Sam's ticket is valid from Saturday, and Rex's is
    /// revoked. Ada arrives in the night after Friday. Vera comes on Friday and visits the lounge.
    /// </summary>
    private async Task CreateConferenceAsync()
    {
        Scans.Rules = new EntryRules(
            DateTimeOffset.UnixEpoch,
            new EventDetails("Europe/Paris", Friday, Saturday),
            [new(Zone.MainId, DayEnds: new(4, 0), CheckOut: true), new("lounge", Types: ["vip"])],
            [new("friday", Windows: [new(AtParis(Friday, 8), AtParis(Friday, 20))]), new("vip")]
        );
        await Storage.GetService<CampaignStore>().PutDetailsAsync("expo", Scans.Rules, revision: 0, Cancellation);
        var ada = await SaveAsync("Ada");
        var vera = await SaveAsync("Vera", "vip");
        await SaveAsync("Dan", "friday");
        await SaveAsync("Sam", validFrom: AtParis(Saturday, 8));
        await SaveAsync("Rex", revoked: true);
        await Scans.EnterAsync(vera, AtParis(Friday, 9));
        await Scans.EnterAsync(vera, AtParis(Friday, 12), "lounge");
        await Scans.ExitAsync(vera, AtParis(Friday, 13), "lounge");
        await Scans.EnterAsync(ada, AtParis(Saturday, 1));
        await UpdateIndexAsync(Index);

        async Task<Guid> SaveAsync(
            string name,
            string? type = null,
            DateTimeOffset? validFrom = null,
            bool revoked = false
        )
        {
            var id = Guid.NewGuid();
            var certificate = new CertificateInfo(
                id,
                "expo",
                [new("name", name)],
                [],
                validFrom,
                null,
                1,
                revoked,
                "AC1:"
            );
            await Storage.GetService<CertificateStore>().SaveAsync(certificate with { Type = type }, "ABCD1234");
            return id;
        }
    }

    private async Task<string> ListAsync(AttendeeFilter filter)
    {
        await UpdateIndexAsync(Index);
        var page = await Store.ListAsync("expo", new(), filter, certificate: null, Cancellation);
        return string.Join(", ", page.Items.Select(line => $"{line.Name} {line.Status}"));
    }

    private async Task<IReadOnlyList<OpenConflict>> ListOpenConflictsAsync()
    {
        await UpdateIndexAsync(Index);
        return (await Store.ListConflictsAsync("expo", new(), Cancellation)).Items;
    }

    /// <summary>Reads the conflicts in pages of one, so that one listed on two pages would be noticed.</summary>
    private async Task<List<ConflictInfo>> ReadAllConflictsAsync()
    {
        var conflicts = new List<ConflictInfo>();
        var page = new ConflictPage(Cursor: 0, More: true, []);
        while (page.More)
        {
            page = await Conflicts.ReadAsync("expo", page.Cursor, limit: 1, Cancellation);
            conflicts.AddRange(page.Conflicts);
        }

        return conflicts;
    }
}
