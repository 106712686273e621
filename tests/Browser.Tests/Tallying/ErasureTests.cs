using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class ErasureTests
{
    private const string ErasedName = "Erasedmarker";
    private const string OtherName = "Othermarker";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Phone_AfterAnErasureAndAfterItsReaderEnds_HasNoNamesInIndexedDb()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (id, code) = await door.AddCertificateAsync(ErasedName, Cancellation);
        await door.AddCertificateAsync(OtherName, Cancellation);
        var reader = await door.AddReaderAsync("Porte nord", Cancellation, holdsNames: true);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(reader);
        await page.WaitUntilReadyForOfflineUseAsync();
        await page.ScanAsync(code, "admitted");
        await page.ExpectTextAsync("#recent-list", ErasedName);
        Assert.True(await IsStoredAsync(ErasedName));

        await door.EraseAttendeeAsync(id, Cancellation);

        await Poll.UntilAsync(async () => !await IsStoredAsync(ErasedName), Cancellation);
        await Expect(phone.Page.Locator("body")).Not.ToContainTextAsync(ErasedName);
        await page.ScanAsync(code, "refused");
        Assert.False(await IsStoredAsync(ErasedName));
        Assert.True(await IsStoredAsync(OtherName));

        await door.RevokeReaderAsync(reader, Cancellation);

        await Poll.UntilAsync(async () => !await IsStoredAsync(OtherName), Cancellation);

        async Task<bool> IsStoredAsync(string name) =>
            (await phone.Page.DumpIndexedDbAsync()).Contains(name, StringComparison.OrdinalIgnoreCase);
    }
}
