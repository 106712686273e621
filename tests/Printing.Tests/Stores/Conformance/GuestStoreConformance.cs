namespace Actors.Printing.Tests.Stores;

public abstract class GuestStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateTimeOffset s_midnightInParis = new(2040, 1, 9, 23, 0, 0, TimeSpan.Zero);

    private GuestStore Guests => Storage.GetService<GuestStore>();

    [Fact]
    public async Task Settings_AreOffUntilSaved_AndKeepTheLastChange()
    {
        var settings = new GuestSettings(IsEnabled: true, SheetsPerDevice: 1, SheetsPerAddress: 2, SheetsInTotal: 3);
        Assert.False((await Guests.ReadSettingsAsync(Cancellation)).IsEnabled);

        await Guests.SaveSettingsAsync(GuestSettings.Default, Cancellation);
        await Guests.SaveSettingsAsync(settings, Cancellation);
        Storage.Restart();

        Assert.Equal(settings, await Guests.ReadSettingsAsync(Cancellation));
    }

    [Fact]
    public async Task ListSheetsOfToday_CountsGuestsPrintsSinceLocalMidnight_LessRefunds()
    {
        Storage.Clock.SetUtcNow(s_midnightInParis.AddMinutes(30));
        var file = await AddFileAsync(s_midnightInParis.AddDays(2));
        await AddPrintAsync(file, GuestAccount.Id, s_midnightInParis.AddSeconds(-1), sheets: 1);
        await AddPrintAsync(file, GuestAccount.Id, s_midnightInParis, sheets: 2);
        await AddPrintAsync(file, account: 7, s_midnightInParis, sheets: 4);
        var refunded = await AddPrintAsync(file, GuestAccount.Id, s_midnightInParis, sheets: 8);
        await Storage.GetService<PrintLedger>().RefundAsync(refunded, Cancellation);

        var usage = await Guests.ListSheetsOfTodayAsync(TimeZones.Find("Europe/Paris"), Cancellation);

        Assert.Equal(new GuestUsage(file.Device, file.Address, 2), Assert.Single(usage));
    }

    [Fact]
    public async Task Files_AreFoundAndCounted_UntilTheyExpire()
    {
        var until = s_midnightInParis;
        var stored = await AddFileAsync(until);
        var deleted = await AddFileAsync(until.AddDays(1));
        var entry = new StorageUsageEntry(stored.File, stored.File, Member: null, stored.Address, Bytes: 1, until);
        await Storage.GetService<StorageUsageStore>().RecordAndGetTotalsAsync(entry, Cancellation);

        Assert.Equal(1, Assert.Single(await Guests.CountStoredFilesAsync(Cancellation)).Amount);
        Assert.Empty(await Guests.ListFileIdsAsync("another device", stored.Pin, Cancellation));

        Storage.Clock.SetUtcNow(until);
        await Guests.DeleteExpiredAsync(Cancellation);

        Assert.Equal(deleted, Assert.Single(await Guests.ListFilesAsync([stored.File, deleted.File], Cancellation)));
        Assert.Equal(deleted.File, Assert.Single(await Guests.ListFileIdsAsync("device", "AB12CD", Cancellation)));
    }

    [Fact]
    public async Task File_ExpiredButNotYetDeleted_NoLongerCountsForItsDevice()
    {
        var file = await AddFileAsync(until: s_midnightInParis);
        Storage.Clock.SetUtcNow(s_midnightInParis);
        await AddPrintAsync(file, GuestAccount.Id, s_midnightInParis, sheets: 2);

        var usage = Assert.Single(await Guests.ListSheetsOfTodayAsync(TimeZones.Find("Europe/Paris"), Cancellation));

        Assert.Null(usage.Device);
        Assert.Equal(2, usage.Amount);
        Assert.Empty(await Guests.ListFilesAsync([file.File], Cancellation));
    }

    private async Task<GuestFile> AddFileAsync(DateTimeOffset until)
    {
        var file = new GuestFile(Guid.NewGuid(), "AB12CD", "device", "192.0.2.1", until);
        await Guests.AddFileAsync(file, Cancellation);
        return file;
    }

    private async Task<Guid> AddPrintAsync(GuestFile file, long account, DateTimeOffset at, int sheets)
    {
        var print = await Storage.GetService<PrintLedger>().AddPrintedAsync(account, "hall", at, sheets, file.File);
        return print.Id;
    }
}
