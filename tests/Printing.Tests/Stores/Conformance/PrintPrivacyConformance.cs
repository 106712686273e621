using Actors.Organisations;

namespace Actors.Printing.Tests.Stores;

/// <summary>Tests the queries that find, export, erase and expire the data of members.</summary>
public abstract class PrintPrivacyConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MemberDirectory Members => Storage.GetService<MemberDirectory>();

    private MemberDataStore Data => Storage.GetService<MemberDataStore>();

    private FileExpiryStore Expiries => Storage.GetService<FileExpiryStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Export_HasTheDailyLimitAndTheReleasedSheets()
    {
        var releases = Storage.GetService<JobReleaseStore>();
        var id = Guid.NewGuid();
        var file = new PrintFileInfo(id, "PIN", "a", null, PrintOptions.Default, "a", 9, 9, Now);
        await Storage.GetService<QuotaStore>().SetLimitAsync(1, new(Monthly: null, Daily: 4), Cancellation);
        await releases.SetAsync(id, sheets: 5, Now, Cancellation);
        await Storage.GetService<PrintLedger>().AddPrintedAsync(member: 1, "hall", Now, sheets: 3, id);
        var exporter = new MemberExporter(Data, releases, OrganisationProvider.Fixed(new()));

        var sections = await exporter.ExportAsync(member: 1, identity: null, [file], Cancellation);

        Assert.Equal(4, GetValue("member", "dailySheets"));
        Assert.Equal(5, GetValue("files", "releasedSheets"));
        Assert.Equal(3, GetValue("prints", "releasedSheets"));

        object? GetValue(string section, string name) =>
            sections.Single(one => one.Name == section).Items[0].Single(one => one.Name == name).Value;
    }

    [Fact]
    public async Task Erase_OneOfTwoMembers_RemovesItsRowsAndKeepsTheTotals()
    {
        var ann = await AddActiveMemberAsync("ANN", "1");
        var bob = await AddActiveMemberAsync("BOB", "2");
        Assert.Equal(6, await CountRowsAsync(ann));
        Assert.Equal(Now, await Data.FindLastUseAsync(ann, Cancellation));
        Assert.Equal(new(10, Daily: 4), await Data.FindLimitAsync(ann, Cancellation));

        await Members.DeleteAsync(ann, Cancellation);
        Assert.Equal(ann, Assert.Single(await Data.ListDeletedIdsAsync(Cancellation)));
        Assert.Empty(await Data.ListFormerIdsAsync(Cancellation));
        Assert.Equal(ann, Assert.Single(await Expiries.ListPinsOfFormerMembersAsync(10, Cancellation)).Member);
        await Data.EraseAsync([ann], Cancellation);
        Assert.Equal(ann, Assert.Single(await Data.ListFormerIdsAsync(Cancellation)));
        await Expiries.RemoveOwnerAsync("ANN", ann, Cancellation);
        await Storage.GetService<QuotaStore>().DeleteAsync(ann, Cancellation);
        var printers = Storage.GetService<PrinterStore>();
        await printers.DeleteAsync(Assert.Single(await printers.ListAsync([ann], Cancellation)).Id, Cancellation);

        Assert.Equal(0, await CountRowsAsync(ann));
        Assert.Equal(6, await CountRowsAsync(bob));
        Assert.Equal(bob, Assert.Single(await Expiries.ListOwnedPinsAsync([ann, bob], 10, Cancellation)).Member);
        var totals = await Storage.GetService<PrintLog>().ListAllAsync(PrintSumBy.Terminal);
        Assert.Equal(new PrintTotals("hall", 2, 6), Assert.Single(totals));
    }

    [Fact]
    public async Task Retention_AfterThePeriods_RemovesOnlyOldRows()
    {
        var ann = await AddActiveMemberAsync("ANN", "1");
        Assert.Equal(Now, await Expiries.FindOldestCreationAsync(Cancellation));
        Storage.Clock.Advance(TimeSpan.FromDays(10));
        var bob = await AddActiveMemberAsync("BOB", "2");

        await Storage.GetService<PrintLedger>().AnonymiseOldAsync(Now, Cancellation);
        await Storage.GetService<QuotaStore>().DeleteOldGrantsAsync(Now, Cancellation);
        await Storage.GetService<MailCodeStore>().DeleteOldAsync(Now, Cancellation);
        await Storage.GetService<PrinterStore>().DeleteOldJobsAsync(Now, Cancellation);
        await Storage.GetService<StorageUsageStore>().DeleteExpiredAsync(Cancellation);
        await Storage.GetService<PrintFileList>().DeleteExpiredAsync(Cancellation);

        // Only Ann's printer is left.
        Assert.Equal(1, await CountRowsAsync(ann));
        Assert.Equal(6, await CountRowsAsync(bob));
    }

    [Fact]
    public async Task DeleteInactive_SparesMembersWhoWereImportedOrSentAFile()
    {
        await Members.AddOrReplaceAsync(
            [new("IDLE", "1", null), new("LISTED", "2", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );
        var sender = await Members.AddAsync(new("SENDER", "3", null), Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(800));
        await Members.AddOrReplaceAsync([new("LISTED", "2", null)], TimeZoneInfo.Utc, Cancellation);
        await Expiries.AddNewAsync("AB12CD", Now.AddDays(7), sender, Cancellation);

        Assert.Single(await Members.DeleteInactiveAsync(Now.AddDays(-730), 10, Cancellation));

        var left = await Members.SearchAsync(new(), Cancellation);
        Assert.Equal(["LISTED", "SENDER"], left.Items.Select(member => member.Surname));
        Assert.Equal(2, (await Members.DeleteInactiveAsync(Now.AddDays(1), 10, Cancellation)).Length);
    }

    [Fact]
    public async Task Add_AfterADeletionOrARestoredErasure_NeverReusesAnId()
    {
        await Data.RetireIdAsync(50, Cancellation);
        var first = (await Members.AddAsync(new("ANN", "1", null), Cancellation))!.Value;
        await Members.DeleteAsync(first, Cancellation);
        await Data.RetireIdAsync(3, Cancellation);
        Storage.Restart();

        var second = await Members.AddAsync(new("ANN", "1", null), Cancellation);

        Assert.True(first > 50);
        Assert.True(second > first);
    }

    [Fact]
    public async Task Search_BySurnameKeys_FindsWholeSurnames()
    {
        await Members.AddOrReplaceAsync(
            [new("LE FÈVRE", "1", null), new("LEFEVRES", "2", null)],
            TimeZoneInfo.Utc,
            Cancellation
        );

        var found = await Members.FindBySurnameKeysAsync(["MARIE", "LEFEVRE"], 10, Cancellation);

        Assert.Equal("LE FÈVRE", Assert.Single(found).Surname);
    }

    [Fact]
    public async Task TerminalIndex_SameTerminalAddedTwice_ListsItOnce()
    {
        var index = Storage.GetService<TerminalIndex>();
        await index.AddAsync("hall", Cancellation);
        await index.AddAsync("hall", Cancellation);
        var seen = new List<string>();

        await index.ForEachAsync(
            terminal =>
            {
                seen.Add(terminal);
                return Task.CompletedTask;
            },
            Cancellation
        );

        Assert.Equal("hall", Assert.Single(seen));
    }

    /// <summary>Adds a member with one row in each of the six lists of an export.</summary>
    private async Task<long> AddActiveMemberAsync(string surname, string number)
    {
        var id = (await Members.AddAsync(new(surname, number, null), Cancellation))!.Value;
        var file = Guid.NewGuid();
        var printer = new PersonalPrinter(surname, id, surname, "en", Mail: null);
        var printers = Storage.GetService<PrinterStore>();
        await Expiries.AddNewAsync(surname, Now.AddDays(7), id, Cancellation);
        await Storage.GetService<QuotaStore>().SetLimitAsync(id, new(10, Daily: 4), Cancellation);
        await Storage.GetService<QuotaStore>().GrantAsync(Guid.NewGuid(), id, 5, Cancellation);
        await Storage.GetService<PrintLedger>().AddPrintedAsync(id, "hall", Now, sheets: 3, file);
        await printers.AddAsync(printer, Cancellation);
        await printers.AddJobAsync(printer.Id, file, "Essay", "user", new(PrintOptions.Default), Cancellation);
        await Storage.GetService<MailCodeStore>().AddAsync(printer, "a@example.org", "1", "192.0.2.1", Cancellation);
        await Storage
            .GetService<StorageUsageStore>()
            .RecordAndGetTotalsAsync(new(file, file, id, "192.0.2.1", 3, Now.AddDays(7)), Cancellation);
        return id;
    }

    private async Task<int> CountRowsAsync(long member) =>
        (await Data.ListGrantsAsync(member, Cancellation)).Length
        + (await Data.ListPrintsAsync(member, Cancellation)).Length
        + (await Data.ListPrintersAsync(member, Cancellation)).Length
        + (await Data.ListPrinterJobsAsync(member, Cancellation)).Length
        + (await Data.ListMailCodesAsync(member, Cancellation)).Length
        + (await Data.ListIpAddressesAsync(member, Cancellation)).Length;
}
