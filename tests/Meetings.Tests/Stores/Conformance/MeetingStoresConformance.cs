namespace Actors.Meetings.Tests.Stores;

public abstract class MeetingStoresConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Meeting_CanBeListedClosedAndRemoved()
    {
        var (list, id, now) = (Storage.GetService<MeetingList>(), Guid.NewGuid(), Storage.Clock.GetUtcNow());
        var content = new MeetingDefinition(
            "visio",
            "form-7",
            "Médiation",
            [],
            [],
            [],
            null,
            null,
            """{"start":"2099-01-07T09:00:00Z"}""",
            null,
            null
        );
        var meeting = new StoredMeeting(
            content,
            "https://example.org",
            now,
            now,
            "visio",
            ["visio"],
            [],
            LastTimeRunning: null
        );

        await WriteAsync(MeetingList.Save(id, meeting, TimeZoneInfo.Utc));

        var listed = Assert.Single(
            (await list.ListAsync(new("mediation form-7", "start"), [id], now, Cancellation)).Items
        );
        Assert.Equal((id, 2099), (listed.Id, listed.Start!.Value.Year));
        Assert.Empty(await list.ListOldAsync(now, now.AddDays(-1), after: 0, Cancellation));
        Assert.Single(await list.ListOldAsync(now, now, after: 0, Cancellation));
        var records = Storage.GetService<MeetingRecordIndex>();
        await records.AddAsync([new(Guid.NewGuid(), id, 1, " ANNE LISE HOARAU ", null, null, null)], Cancellation);
        Assert.Single((await list.ListAsync(new("hoarau Anne-Lise"), [id], now, Cancellation)).Items);
        Assert.Single((await list.ListAsync(new("mediation Anne-Lise"), only: null, from: null, Cancellation)).Items);
        Assert.Empty((await list.ListAsync(new("hoarau Paul"), only: null, from: null, Cancellation)).Items);
        await WriteAsync(records.Replace(id, []));
        var renamed = meeting with { Content = content with { Name = "Cadastre" } };
        await WriteAsync(MeetingList.Save(id, renamed, TimeZoneInfo.Utc));
        Assert.Equal(
            "Cadastre",
            Assert.Single((await list.ListAsync(new("cadastre"), [id], now, Cancellation)).Items).Name
        );
        var moved = meeting with { Content = content with { Metadata = """{"start":"2098-01-07T09:00:00Z"}""" } };
        await WriteAsync(MeetingList.Save(id, moved, TimeZoneInfo.Utc));
        Assert.Equal(2098, (await list.FindAsync(listed.Number, Cancellation))!.Start!.Value.Year);
        await WriteAsync(MeetingList.Save(id, meeting with { Closed = now, IsCancelled = true }, TimeZoneInfo.Utc));
        await WriteAsync(MeetingList.Save(id, meeting, TimeZoneInfo.Utc));
        Assert.Equal(listed with { Closed = now, Cancelled = true }, await list.FindAsync(listed.Number, Cancellation));
        Assert.Empty((await list.ListAsync(new(), only: null, now, Cancellation)).Items);
        await Storage
            .GetService<MailStore>()
            .EnqueueAsync($"meeting-{id:N}-3-1-9>a@example.org", [1], now, Cancellation);
        await Storage
            .GetService<MailStore>()
            .EnqueueAsync($"meeting-{id:N}-3-1-10>a@example.org", [1], now, Cancellation);
        await Storage
            .GetService<MailStore>()
            .EnqueueAsync($"meeting-{id:N}-3-1-answer-0-1-2>host@example.org", [1], now, Cancellation);
        await Storage
            .GetService<MailStore>()
            .MarkFailedAsync($"meeting-{id:N}-3-1-10>a@example.org", "550", retryAt: null, Cancellation);
        Assert.Equal(
            [new InvitationMailStatus("3", "a@example.org", MailState.Failed, "550")],
            await Storage.GetService<InvitationLog>().ListAsync(id, Cancellation)
        );
        await list.RemoveAsync(id, Cancellation);
        Assert.Null(await list.FindAsync(listed.Number, Cancellation));
    }

    [Fact]
    public async Task FailedInvitation_OutlastsTheMailQueue_UntilALaterEmail()
    {
        var (id, now) = (Guid.NewGuid(), Storage.Clock.GetUtcNow());
        var mails = Storage.GetService<MailStore>();
        var log = Storage.GetService<InvitationLog>();
        var content = new LinkDefinition("m", MeetingRole.User, "M", "m@example.org", null, false, null, null, "en");
        var link = LinkRules.Create(new(), new(content, Invites: true, "https://example.org"), account: null, now);
        var row = $"{InvitationSender.GetMailIdPrefix(id, link.Number, now)}0>m@example.org";
        await WriteAsync(Storage.GetService<MeetingRecordIndex>().Replace(id, [MeetingRecord.ForLink(id, link)]));
        await WriteAsync(log.Save(id, [link], [link]));
        await mails.EnqueueAsync(row, [1], now, Cancellation);

        await mails.MarkFailedAsync(row, "550", retryAt: null, Cancellation);
        await mails.DeleteFinishedAsync(now.AddDays(1), 10, Cancellation);
        await WriteAsync(log.Save(id, [link], [link]));

        Assert.Equal(
            [new InvitationMailStatus("1", "m@example.org", MailState.Failed, Error: null)],
            await log.ListAsync(id, Cancellation)
        );
        await WriteAsync(log.Save(id, [link.Invite(address: null, now)], [link]));
        Assert.Empty(await log.ListAsync(id, Cancellation));
    }

    [Fact]
    public async Task Appointment_IsFoundByItsHostAndTime_UntilTheHostLeaves()
    {
        var list = Storage.GetService<MeetingList>();
        var store = Storage.GetService<AppointmentStore>();
        var accounts = Storage.GetService<StaffAccountStore>();
        var id = Guid.NewGuid();
        var now = Storage.Clock.GetUtcNow();
        var period = new TimeWindow(now, now.AddHours(1));
        var account = new StaffAccount(
            StaffAccount.CreateId(),
            "a@example.org",
            "Anna",
            [new(MeetingHost.StaffRole, [])],
            "stamp"
        );
        await accounts.TryInviteAsync(account, new([1], now), Cancellation);
        var content = new MeetingDefinition("visio", "form-7", "RDV", [], [], [], null, null, "{}", now, null);
        await WriteAsync(MeetingList.Save(id, new(content, "", now, now, "visio", [], [], null), TimeZoneInfo.Utc));
        await WriteAsync(new SqlStatement("UPDATE meeting SET guest_names = NULL"));
        Assert.Single(await store.ListMissingAsync(long.MaxValue, Cancellation));
        var host = new MeetingHost(1, account.Id, "Mrs A.", now, StandsInFor: "staff:1");

        MeetingHost[] hosts = [host, new(2, "staff:deleted", "Bo", now)];
        var details = new AppointmentDetails(hosts, "Zoé", 2, 1, MeetingOutcome.HostDidNotCome, period);
        await Storage.GetService<Tables>().WriteAsync([store.Save(id, details)], Cancellation);

        Assert.Empty(await store.ListMissingAsync(long.MaxValue, Cancellation));
        var found = Assert.Single(await store.ListOpenAsync([account.Id], period, Cancellation));
        Assert.Equal(host with { Name = "Anna" }, Assert.Single(found.Hosts));
        Assert.Equal(("Zoé", 2, 1), (found.GuestNames, found.GuestLinks, found.DeclinedGuests));
        Assert.Equal(
            ("Zoé", MeetingOutcome.HostDidNotCome, period),
            (found.GuestNames, found.Meeting.Outcome, found.GuestWait)
        );
        var missed = new OutcomeFilter(IsOver: true, MeetingOutcome.HostDidNotCome, now, period.Until);
        OutcomeFilter[] filters = [missed, missed with { Outcome = MeetingOutcome.Held }, missed with { Until = now }];
        var pages = await Task.WhenAll(
            filters.Select(filter => list.ListAsync(new(), [id], from: null, hostKeys: null, filter, Cancellation))
        );
        Assert.Equal([1, 0, 0], pages.Select(page => page.Items.Count));
        Assert.Equal(new(account.Id, "Anna"), Assert.Single(await store.ListHostsAsync(now, Cancellation)));
        Assert.Single(
            (await list.ListAsync(new(), only: null, now, [account.Id], OutcomeFilter.None, Cancellation)).Items
        );
        Assert.Empty(
            (await list.ListAsync(new(), only: null, now, ["staff:1"], OutcomeFilter.None, Cancellation)).Items
        );
        Assert.Empty(await store.ListOpenAsync([account.Id], new(period.Until, DateTimeOffset.MaxValue), Cancellation));
        Assert.Empty(await store.ListOpenAsync(hostKeys: null, period, Cancellation));

        await accounts.TryDeactivateAsync(account.Id, allowLastAdmin: true, Cancellation);

        Assert.True(Assert.Single(await store.ListOpenAsync(hostKeys: null, period, Cancellation)).NeedsHost(now));
    }

    [Fact]
    public async Task EarlierOccurrence_IsListedForItsDay_AndCountedOnceEvenAfterItsRemoval()
    {
        var list = Storage.GetService<MeetingList>();
        var store = Storage.GetService<OccurrenceStore>();
        var totals = Storage.GetService<MeetingTotals>();
        var id = Guid.NewGuid();
        var now = Storage.Clock.GetUtcNow();
        var hours = new TimeWindow(now.AddDays(-7), now.AddDays(-7).AddHours(1));
        var content = new MeetingDefinition("visio", "form-7", "Follow-up", [], [], [], null, null, "{}", now, null);
        await WriteAsync(MeetingList.Save(id, new(content, "", now, now, "visio", [], [], null), TimeZoneInfo.Utc));
        var earlier = new EarlierDetails(
            "Rent",
            MeetingList.GetSearchKey("Rent", "form-7"),
            hours.Until,
            "Zoé",
            "Anna",
            hours
        );
        OccurrenceDetails[] occurrences =
        [
            new(1, hours.From, "visio", MeetingOutcome.HostDidNotCome, MeetingOutcome.HostDidNotCome, earlier),
            new(2, now, "visio", Outcome: null, Counted: null),
        ];

        await Storage.GetService<Tables>().WriteAsync(store.Save(id, occurrences), Cancellation);
        await Storage.GetService<Tables>().WriteAsync(store.Save(id, occurrences), Cancellation);

        var filter = new OutcomeFilter(IsOver: true, MeetingOutcome.HostDidNotCome, hours.From, hours.Until);
        var page = await list.ListAsync(
            new("rent", "start", Limit: 1),
            only: null,
            from: null,
            hostKeys: null,
            filter,
            Cancellation
        );
        var row = Assert.Single(await Storage.GetService<AppointmentStore>().DescribeAsync(page.Items, Cancellation));
        Assert.Equal(("Rent", "Zoé", "Anna", hours), (row.Meeting.Name, row.GuestNames, row.HostNames, row.GuestWait));
        Assert.Equal(1, row.Meeting.Occurrence);
        Assert.Null(await totals.FindListCompleteFromAsync(Cancellation));

        await store.RemoveAsync(id, before: 2, Cancellation);

        var counts = await totals.CountAsync(from: null, to: null, Cancellation);
        Assert.Equal(1, counts.ByOutcome[MeetingOutcome.HostDidNotCome]);
        Assert.Equal(Storage.GetService<Totals>().GetDay(hours.From).AddDays(1), counts.ListCompleteFrom);
        Assert.Empty((await list.ListAsync(new(), only: null, from: null, hostKeys: null, filter, Cancellation)).Items);
    }

    [Fact]
    public async Task Records_AreFoundByNameOrIdentifierUntilTheyAreReplaced()
    {
        var (records, id, now) = (Storage.GetService<MeetingRecordIndex>(), Guid.NewGuid(), Storage.Clock.GetUtcNow());
        const string metadata = """{"form":{"contact":"Zoë Martin"},"start":"2026-01-17"}""";
        var content = new MeetingDefinition("visio", "form-7", "RDV", [], [], [], null, null, metadata, null, null);
        var person = new LinkDefinition("a", MeetingRole.User, "Zoë Martin", "Z@x.org", "u-1", false, null, null, "fr");
        var stored = new StoredMeeting(
            content,
            "https://example.org",
            now,
            now,
            "visio",
            ["visio"],
            [],
            LastTimeRunning: null
        );
        var link = new StoredLink(1, person, now, null, null, null, null, 0, null, 0, 0, IsReminded: false);

        await records.AddAsync([MeetingRecord.ForMeeting(id, stored), MeetingRecord.ForLink(id, link)], Cancellation);

        foreach (var text in (string[])["martin zoe", "z@X.org", "u-1"])
        {
            Assert.Equal(1, Assert.Single(await records.SearchLinksAsync(new(text), Cancellation)).Link);
        }

        Assert.Empty(await records.SearchLinksAsync(new("%"), Cancellation));
        Assert.Empty(await records.SearchMeetingsAsync(new("1"), Cancellation));
        var meeting = Assert.Single(await records.SearchMeetingsAsync(new("Zoé MARTIN"), Cancellation));
        await WriteAsync(records.Replace(id, [meeting]));
        Assert.Empty(await records.SearchLinksAsync(new("martin"), Cancellation));
        Assert.Equal(meeting, await records.FindAsync($"{meeting.Id}", Cancellation));
        await WriteAsync(records.Replace(id, [meeting with { SearchKey = " " }]));
        Assert.Empty(await records.SearchMeetingsAsync(new("martin"), Cancellation));
        await WriteAsync(records.Replace(id, []));
        await Storage.GetService<MeetingEndedWebhooks>().RemoveAsync(id, Cancellation);
        Assert.Null(await records.FindAsync($"{meeting.Id}", Cancellation));
    }

    [Fact]
    public async Task RecordingDeletion_WidenedWhileItRuns_StaysInTheQueue()
    {
        var queue = Storage.GetService<RecordingDeletionQueue>();
        var now = Storage.Clock.GetUtcNow();
        var expiry = new RecordingDeletion(Guid.NewGuid(), "visio", now.AddDays(-9), now);
        var erasure = expiry with { StartedBefore = now };
        await queue.AddAsync([expiry], isErasure: false, now, Cancellation);
        Assert.Equal("visio", Assert.Single(await queue.ListDueServersAsync(now, Cancellation)));
        Assert.Empty(await queue.ListDueAsync("visio", now, onlyErasures: true, Cancellation));

        await queue.AddAsync([erasure], isErasure: true, now, Cancellation);
        await queue.AddAsync([expiry], isErasure: false, now, Cancellation);
        await queue.RemoveAsync(expiry, Cancellation);

        Assert.Equal(erasure, Assert.Single(await queue.ListDueAsync("visio", now, onlyErasures: true, Cancellation)));
        await queue.PostponeAsync(erasure, now.AddMinutes(1), Cancellation);
        Assert.Empty(await queue.ListDueServersAsync(now, Cancellation));
        await queue.RemoveAsync(erasure, Cancellation);
        Assert.Empty(await queue.ListDueServersAsync(now.AddDays(1), Cancellation));
    }

    [Fact]
    public async Task RemoveServer_WithDeletionsOnTwoServers_KeepsThoseOfTheOther()
    {
        var queue = Storage.GetService<RecordingDeletionQueue>();
        var now = Storage.Clock.GetUtcNow();
        var kept = new RecordingDeletion(Guid.NewGuid(), "kept", now, now);
        await queue.AddAsync([kept, kept with { Server = "gone" }], isErasure: true, now, Cancellation);

        await queue.RemoveServerAsync("gone", Cancellation);

        Assert.Equal("kept", Assert.Single(await queue.ListServersAsync(Cancellation)));
    }

    [Fact]
    public async Task BbbServer_IsAddedIdempotently_AndItsUpdateIsVisibleToOtherProcesses()
    {
        var store = Storage.GetService<BbbServerStore>();
        var server = new RuntimeBbbServer(
            "one",
            Pool: null,
            new()
            {
                Url = new("https://bbb.example.org/"),
                Secret = "s",
                Weight = 0,
            }
        );

        Assert.True(await store.AddAsync(server, Cancellation));
        Assert.True(await store.AddAsync(server, Cancellation));
        Assert.False(await store.AddAsync(server with { Pool = "visio" }, Cancellation));
        Assert.True(await store.UpdateAsync(server with { Pool = "visio" }, Cancellation));

        var read = Assert.Single(await Storage.GetServiceOfAnotherProcess<BbbServerStore>().ListAsync(Cancellation));
        Assert.Equal(("visio", "s", 0d), (read.Pool, read.Settings.Secret, read.Settings.Weight));
        Assert.True(await store.RemoveAsync("one", Cancellation));
        Assert.False(await store.UpdateAsync(server, Cancellation));
    }

    [Fact]
    public async Task Rows_SavedAgain_AreWrittenOnlyWhereTheyDiffer()
    {
        var id = Guid.NewGuid();
        var now = Storage.Clock.GetUtcNow();
        var content = new MeetingDefinition("visio", "form-7", "RDV", [], [], [], null, null, "{}", now, null);
        var meeting = new StoredMeeting(content, "", now, now, "visio", [], [], null);
        var guest = new LinkDefinition("m", MeetingRole.User, "M", "m@example.org", null, false, null, null, "en");
        var link = LinkRules.Create(new(), new(guest, Invites: true, "https://example.org"), account: null, now);
        MeetingHost anna = new(2, "name:anna", "Anna", now);
        MeetingHost bo = new(3, "name:bo", "Bo", now);
        await SaveAsync(meeting, anna, bo);

        Assert.Equal(0, await SaveAsync(meeting, anna, bo));
        Assert.Equal(1, await SaveAsync(meeting, anna, bo with { StandsInFor = "staff:1" }));
        Assert.Equal(1, await SaveAsync(meeting, anna));
        Assert.Equal(1, await SaveAsync(meeting with { Closed = now }, anna));

        ValueTask<int> SaveAsync(StoredMeeting stored, params MeetingHost[] hosts) =>
            WriteAsync([
                MeetingList.Save(id, stored, TimeZoneInfo.Utc),
                Storage.GetService<AppointmentStore>().Save(id, new(hosts, "M", 1, 0, null, null)),
                Storage.GetService<InvitationLog>().Save(id, [link], [link]),
                Storage.GetService<MeetingRecordIndex>().Replace(id, [MeetingRecord.ForLink(id, link)]),
                .. Storage
                    .GetService<OccurrenceStore>()
                    .Save(id, [new(1, now, "visio", MeetingOutcome.HostDidNotCome, MeetingOutcome.HostDidNotCome)]),
            ]);
    }

    private ValueTask<int> WriteAsync(params SqlStatement[] statements) =>
        Storage.GetService<Tables>().WriteAsync(statements, Cancellation);
}
