namespace Actors.Printing.Tests.Stores;

public abstract class PrintFactsConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateTimeOffset s_noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private PrintLog PrintLog => Storage.GetService<PrintLog>();

    private PrintLedger Ledger => Storage.GetService<PrintLedger>();

    [Fact]
    public async Task Add_SamePrintTwiceAndOneWithoutASheet_CountsOne()
    {
        var print = await Ledger.AddPrintedAsync(member: 7, "hall", s_noon, sheets: 3);

        Storage.Restart();
        await Ledger.AddAsync([print with { Ordered = 30 }, print with { Id = Guid.NewGuid() }], Cancellation);

        Assert.Equal(print, await Storage.GetService<PrintRecords>().FindAsync(print.Id, Cancellation));
        Assert.Equal([new("hall", 1, 3)], await PrintLog.ListAllAsync(PrintSumBy.Terminal));
    }

    [Fact]
    public async Task PrinterList_AfterUpdatesAndARemoval_HasTheLatestAbilitiesAndFaults()
    {
        var printers = Storage.GetService<TerminalPrinterList>();
        Assert.Equal(new PrinterCounts(0, 0, 0, 0), await printers.CountAsync(Cancellation));

        await printers.SetAsync(
            "hall",
            new(TwoSided: false, Colour: false, Annotations: false, "paper-out"),
            Cancellation
        );
        await printers.SetAsync(
            "hall",
            new(TwoSided: true, Colour: true, Annotations: true, Problem: null),
            Cancellation
        );
        await printers.SetAsync(
            "library",
            new(TwoSided: true, Colour: false, Annotations: false, "paper-jam"),
            Cancellation
        );
        await printers.SetAsync(
            "removed",
            new(TwoSided: true, Colour: true, Annotations: true, "offline"),
            Cancellation
        );
        await printers.DeleteAsync("removed", Cancellation);

        Assert.Equal(
            new PrinterCounts(Terminals: 2, TwoSided: 2, Colour: 1, Annotations: 1),
            await printers.CountAsync(Cancellation)
        );
        var fault = Assert.Single(await printers.ListFaultsAsync(10, Cancellation));
        Assert.Equal(new TerminalFault("library", "paper-jam"), fault);
    }

    [Fact]
    public async Task Quota_ForAMonth_CountsOnlyThatMembersPrintsAndGrants()
    {
        var quotas = Storage.GetService<QuotaStore>();
        var paris = TimeZones.Find("Europe/Paris");
        var january = new DateTimeOffset(2040, 1, 1, 0, 0, 0, TimeSpan.FromHours(1));
        foreach (
            var (member, hours, sheets) in ((long?, int, int)[])
                [(1, -1, 1), (1, 0, 2), (1, 743, 4), (1, 744, 8), (2, 0, 16), (null, 0, 32)]
        )
        {
            await Ledger.AddPrintedAsync(member, "hall", january.AddHours(hours), sheets);
        }

        await quotas.GrantAsync(Guid.NewGuid(), member: 1, sheets: 100, Cancellation);
        await quotas.SetLimitAsync(1, new(Monthly: 10), Cancellation);
        await quotas.SetLimitAsync(3, new(Monthly: 10), Cancellation);
        await quotas.SetLimitAsync(3, new(Monthly: null), Cancellation);
        Storage.Clock.SetUtcNow(january.ToUniversalTime());
        var grant = Guid.NewGuid();
        await quotas.GrantAsync(grant, member: 1, sheets: -3, Cancellation);
        await quotas.GrantAsync(grant, member: 1, sheets: -3, Cancellation);
        await quotas.GrantAsync(grant, member: 3, sheets: 5, Cancellation);

        Assert.True(await quotas.HasGrantAsync(grant, member: 1, Cancellation));
        Assert.False(await quotas.HasGrantAsync(grant, member: 2, Cancellation));
        Assert.Equal(
            [
                new(1, 10, -3, 6, null, Released: 0, UsedThisMonth: 9, UsedToday: 5, null, null),
                new(3, null, 5, 0, null, Released: 0, UsedThisMonth: -5, UsedToday: -5, null, null),
            ],
            await quotas.ListUsageAsync([1, 3], paris, Cancellation)
        );
    }

    [Fact]
    public async Task DailyLimit_RenewsAtLocalMidnight_WithinTheMonthlyLimit()
    {
        var quotas = Storage.GetService<QuotaStore>();
        var midnightInParis = new DateTimeOffset(2040, 1, 10, 23, 0, 0, TimeSpan.Zero);
        await quotas.SetGeneralLimitAsync(new(Monthly: null, Daily: 10), Cancellation);
        Storage.Clock.SetUtcNow(midnightInParis.AddMinutes(-1));
        await Ledger.AddPrintedAsync(1, "hall", Storage.Clock.GetUtcNow(), 8);
        Assert.Equal(new(10, Left: 2, IsDaily: true), await ReadAsync());

        Storage.Clock.SetUtcNow(midnightInParis);
        Assert.Equal(new(10, Left: 10, IsDaily: true), await ReadAsync());

        await quotas.SetLimitAsync(1, new(Monthly: 20, Daily: 15), Cancellation);
        Assert.Equal(new(20, Left: 12, IsDaily: false), await ReadAsync());

        async Task<SheetAllowance?> ReadAsync()
        {
            var usage = await quotas.ListUsageAsync([1], TimeZones.Find("Europe/Paris"), Cancellation);
            return usage[0].GetAllowance(new PrintingOptions(), reservedSheets: 0);
        }
    }

    [Fact]
    public async Task Release_IsUsedByPrints_RestoredByARefund_AndDeletedAfterItsFile()
    {
        var releases = Storage.GetService<JobReleaseStore>();
        var now = Storage.Clock.GetUtcNow();
        var file = Guid.NewGuid();
        await releases.SetAsync(file, sheets: 4, heldUntil: now, Cancellation);
        await releases.DeleteExpiredAsync(Cancellation);

        var print = await Ledger.AddPrintedAsync(member: 7, "hall", now, sheets: 3, file);
        await Ledger.SaveAsync([(print, print with { Sheets = 1 })], Cancellation);
        Assert.Equal(3, (await releases.GetAsync(file, Cancellation)).Unused);
        await Ledger.SaveAsync([(print with { Sheets = 1 }, print)], Cancellation);
        Assert.Equal(1, (await releases.GetAsync(file, Cancellation)).Unused);
        await Ledger.AddPrintedAsync(member: 7, "hall", now, sheets: 3, file);
        await Ledger.RefundAsync(print.Id, Cancellation);
        Assert.Equal(3, (await releases.GetAsync(print.File, Cancellation)).Unused);

        await releases.WithdrawUnusedAsync(print.File, Cancellation);
        Assert.Equal(new(print.File, Sheets: 1, Unused: 0), await releases.GetAsync(print.File, Cancellation));

        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await releases.DeleteExpiredAsync(Cancellation);
        Assert.Empty(await releases.ListAsync([print.File], Cancellation));
        var totals = await PrintLog.ListAllAsync(PrintSumBy.Member);
        Assert.Equal(new("7", Prints: 2, Sheets: 6, Released: 1, Refunded: 3), Assert.Single(totals));
    }

    [Fact]
    public async Task ListUsage_AfterAReleasedPrintWasRefunded_CountsItNeitherAsReleasedNorAsUsed()
    {
        var quotas = Storage.GetService<QuotaStore>();
        var now = Storage.Clock.GetUtcNow();
        var file = Guid.NewGuid();
        await Storage.GetService<JobReleaseStore>().SetAsync(file, sheets: 2, heldUntil: now, Cancellation);
        var print = await Ledger.AddPrintedAsync(member: 7, "hall", now, sheets: 3, file);

        await Ledger.RefundAsync(print.Id, Cancellation);

        var usage = Assert.Single(await quotas.ListUsageAsync([7], TimeZoneInfo.Utc, Cancellation));
        Assert.Equal((3L, 0L, 0L), (usage.Printed, usage.Released, usage.UsedThisMonth));
    }

    [Fact]
    public async Task PriorClaims_AreTheSendersReleasedFiles_AndTheEarlierOnesOfARefusedJob()
    {
        var releases = Storage.GetService<JobReleaseStore>();
        var list = Storage.GetService<PrintFileList>();
        var now = Storage.Clock.GetUtcNow();
        var expiry = now.AddDays(1);
        var first = await AddFileAsync("FIRST", member: 1);
        var second = await AddFileAsync("SECOND", member: 1);
        await releases.SetAsync(await AddFileAsync("OTHER", member: 2), sheets: 1, expiry, Cancellation);

        await releases.SetAsync(first, sheets: 1, expiry, Cancellation);
        Assert.Equal(first, Assert.Single(await releases.ListPriorClaimsAsync(1, second, Cancellation)).File);
        Assert.Empty(await releases.ListPriorClaimsAsync(GuestAccount.Id, second, Cancellation));

        await releases.WithdrawUnusedAsync(first, Cancellation);
        Assert.Empty(await releases.ListPriorClaimsAsync(1, second, Cancellation));

        await list.MarkOverLimitAsync([new(first, 8, File: first), new(second, 8, File: second)], Cancellation);
        var beforeFirst = await releases.ListPriorClaimsAsync(1, first, Cancellation);
        var beforeSecond = await releases.ListPriorClaimsAsync(1, second, Cancellation);
        Assert.Equal(8, Assert.Single(beforeFirst.AddRange(beforeSecond)).Sheets);

        async Task<Guid> AddFileAsync(string pin, long member)
        {
            var id = Guid.NewGuid();
            var file = new PrintFileInfo(id, pin, "a", null, PrintOptions.Default, "a", 8, 8, expiry);
            await Storage.GetService<FileExpiryStore>().AddNewAsync(pin, expiry, member, Cancellation);
            await list.UpsertAsync(file, now, Cancellation);
            return id;
        }
    }

    [Fact]
    public async Task File_OverTheLimit_IsListedWithTheRefusedSheetsUntilItIsPrinted()
    {
        var list = Storage.GetService<PrintFileList>();
        var now = Storage.Clock.GetUtcNow();
        var file = new PrintFileInfo(
            Guid.NewGuid(),
            "AB12CD",
            "a.pdf",
            Owner: null,
            PrintOptions.Default,
            "stored",
            Pages: 4,
            Sheets: 2,
            now.AddDays(1)
        );
        await list.UpsertAsync(file, now, Cancellation);

        await list.MarkOverLimitAsync([new(Guid.NewGuid(), Sheets: 4, File: file.Id)], Cancellation);
        var page = await list.SearchAsync(new(Limit: 10), PrintFileList.OverLimitFilter, Cancellation);
        Assert.Equal(4, Assert.Single(page.Items).Sheets);
        Assert.Equal(1, await list.CountOverLimitAsync(Cancellation));

        await Ledger.AddPrintedAsync(member: null, "hall", now, sheets: 2, file.Id);
        Assert.Equal(0, await list.CountOverLimitAsync(Cancellation));
    }

    [Fact]
    public async Task GeneralLimit_AppliesToMembersWithoutTheirOwn_UntilItIsCleared()
    {
        var quotas = Storage.GetService<QuotaStore>();
        var options = new PrintingOptions { MonthlySheets = 5 };
        await quotas.SetLimitAsync(1, new(Monthly: 0), Cancellation);
        await quotas.SetLimitAsync(2, new(Monthly: null), Cancellation);
        await quotas.SetGeneralLimitAsync(new(Monthly: 10), Cancellation);

        var usage = await quotas.ListUsageAsync([1, 2, 3], TimeZoneInfo.Utc, Cancellation);
        Assert.Equal([0, 10, 10], usage.Select(month => month.GetMonthlyLimit(options)));
        var terms = await quotas.ListTermsAsync([1, 2], Cancellation);
        Assert.Equal((0, MemberTerms.None), (terms[1].Values.Monthly, terms[2].Values));
        Assert.Equal(new(Monthly: 10), await quotas.ReadGeneralLimitAsync(Cancellation));

        await quotas.SetGeneralLimitAsync(new(Monthly: null), Cancellation);
        Assert.Equal(new(Monthly: null), await quotas.ReadGeneralLimitAsync(Cancellation));
    }

    [Fact]
    public async Task Files_OfARenamedMember_AreFoundByTheNewName()
    {
        var list = Storage.GetService<PrintFileList>();
        var expiry = Storage.Clock.GetUtcNow().AddDays(1);
        var owner = new PrintOwner(7, "TANGUY", "10047", null);
        var file = new PrintFileInfo(
            Guid.NewGuid(),
            "AB12CD",
            "acte.pdf",
            owner,
            PrintOptions.Default,
            "stored",
            2,
            2,
            expiry
        );
        await Storage.GetService<FileExpiryStore>().AddNewAsync(file.Pin, expiry, owner.Id, Cancellation);
        await list.UpsertAsync(file, s_noon, Cancellation);

        await Storage.GetService<MemberNameCopies>().UpdateAsync(owner, new("BIHAN", "10099", null), Cancellation);

        var found = await list.SearchAsync(new("bihan acte"), stage: null, Cancellation);
        Assert.Equal("BIHAN …99", Assert.Single(found.Items).Owner);
    }

    [Fact]
    public async Task Files_AreListedWithTheirNewestPrint_UntilTheyExpire()
    {
        var list = Storage.GetService<PrintFileList>();
        var expiry = Storage.Clock.GetUtcNow().AddSeconds(1);
        var file = new PrintFileInfo(
            Guid.NewGuid(),
            "AB12CD",
            "thèse\0.pdf",
            new(7, "MÜLLER", "1015042", null),
            PrintOptions.Default,
            "stored",
            2,
            2,
            expiry
        );
        var other = file with { Id = Guid.NewGuid(), Owner = null };
        await list.UpsertAsync(file, s_noon, Cancellation);
        await list.UpsertAsync(other, s_noon, Cancellation);
        var printed = await Ledger.AddPrintedAsync(member: 7, "hall", s_noon.AddMinutes(2), sheets: 2, file.Id);
        var at = s_noon.AddMinutes(1);
        var queued = new PrintRecord(Guid.NewGuid(), file.Id, 7, "library", Guid.NewGuid(), 0, null, 2, at, at);
        var stopped = queued with { State = PrintState.Stopped, Reason = "paper-out" };
        await Ledger.AddAsync([queued], Cancellation);
        await Ledger.SaveAsync([(queued, stopped)], Cancellation);
        await list.UpsertAsync(file with { Sheets = 4 }, s_noon, Cancellation);

        Assert.Equal(
            new(
                file.Id,
                "AB12CD",
                "thèse.pdf",
                "MÜLLER …42",
                4,
                expiry,
                stopped.At,
                "failed",
                PrintState.Stopped,
                "paper-out",
                "library",
                stopped.Job
            ),
            Assert.Single((await list.SearchAsync(new("these muller", Sort: "owner"), "failed", Cancellation)).Items)
        );
        Assert.Equal(
            [printed, stopped],
            await Storage.GetService<PrintRecords>().ListOfFilesAsync([file.Id, other.Id], Cancellation)
        );
        Assert.Equal(1, (await list.CountByStageAsync(Cancellation))["waiting"]);

        // An ended print is shown only until another one changes.
        await Ledger.SaveAsync(
            [(stopped, PrintSettlement.End(stopped, PrintState.Cancelled, reason: null))],
            Cancellation
        );
        Storage.Clock.Advance(TimeSpan.FromMilliseconds(1));
        await Ledger.SaveAsync([(printed, printed with { State = PrintState.Done })], Cancellation);
        Assert.Equal(printed.Job, (await list.FindAsync(file.Id, Cancellation))!.Job);
        await list.DeleteAsync(other.Id, Cancellation);
        Assert.Null(await list.FindAsync(other.Id, Cancellation));
        Assert.NotNull(await list.FindAsync(file.Id, Cancellation));
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(0, (await list.SearchAsync(new(), stage: null, Cancellation)).Total);
    }
}
