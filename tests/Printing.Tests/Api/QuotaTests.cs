using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>
/// Tests storage limits and the monthly quota of paper sheets. A queued job reserves part of the quota. The reservation
/// is charged if the job is printed, and given back otherwise.
/// </summary>
public sealed class QuotaTests(QuotaTests.QuotaApi api) : IClassFixture<QuotaTests.QuotaApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Jobs_BeyondTheMonthlyQuota_AreRejectedUntilQuotaIsFreed()
    {
        var number = await api.NewMemberAsync();
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync(pages: 4, number: number);
        var first = (string)(await kiosk.PrintAsync(pin))["id"]!;

        await using var other = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var otherPin = await api.NewFileAsync(pages: 4, number: number);
        var refused = await Assert.ThrowsAsync<HubException>(() => other.PrintAsync(otherPin));
        Assert.Equal("quota_exceeded: 5 sheets a month are allowed, 1 are left", refused.Message);

        // A failed job gives its reserved quota back.
        Assert.True(await kiosk.AcknowledgeAsync(first));
        await kiosk.ReportProgressAsync(first, "failed", reason: "jam");
        var second = (string)(await kiosk.PrintAsync(pin))["id"]!;

        // A cancelled job gives its reserved quota back.
        using var cancelled = await api.AnonymousClient.DeleteAsync(
            $"/api/print/files/{pin}/job".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
        Assert.False(await kiosk.AcknowledgeAsync(second));
        var third = (string)(await kiosk.PrintAsync(pin))["id"]!;

        // A printed job is charged to the quota.
        Assert.True(await kiosk.AcknowledgeAsync(third));
        await kiosk.ReportProgressAsync(third, "done", 4, 4);
        var (printed, _) = await api.DownloadFileAsync(pin);
        Assert.Equal(1, (int)printed["allowance"]!["left"]!);
        using var again = await api.EnterPinAtTerminalAsync(token, pin);
        await PrintApi.AssertErrorAsync(again, HttpStatusCode.Forbidden, "5 sheets a month are allowed");

        using var one = await api.EnterPinAtTerminalAsync(token, await api.NewFileAsync(pages: 1, number: number));
        Assert.Equal(HttpStatusCode.OK, one.StatusCode);
        using var more = await api.EnterPinAtTerminalAsync(token, await api.NewFileAsync(pages: 1, number: number));
        Assert.Equal(HttpStatusCode.Forbidden, more.StatusCode);
    }

    [Fact]
    public async Task Files_BeyondTheMembersLimit_AreRejectedUntilOneIsDeleted()
    {
        var number = await api.NewMemberAsync();
        var pins = new List<string>();
        for (var i = 0; i < 6; i++)
        {
            pins.Add(await api.NewFileAsync(pages: 1, number: number));
        }

        var file = new
        {
            surname = PrintFixture.Surname,
            number,
            filename = "a.pdf",
        };
        using var refused = await api.AnonymousClient.PostAsJsonAsync("/print/file", file, Cancellation);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, refused.StatusCode);
        Assert.StartsWith(
            "You have too many files",
            (string)(await refused.ReadJsonAsync())["message"]!,
            StringComparison.Ordinal
        );

        using var deleted = await api.AnonymousClient.DeleteAsync(
            $"/print/file/{pins[0]}?surname={PrintFixture.Surname}&number={number}".ToUri(),
            Cancellation
        );
        deleted.EnsureSuccessStatusCode();
        var pin = await api.RegisterFileAsync(number: number);

        using var large = await api.UploadAsync(pin, [.. PdfBuilder.WithPageCount(1), .. new byte[40_000]]);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, large.StatusCode);
    }

    [Fact]
    public async Task Register_InALoopThatDeletesEachFile_IsLimitedForThatMemberOnly()
    {
        var number = await api.NewMemberAsync();
        for (var i = 0; i < 12; i++)
        {
            var pin = await api.RegisterFileAsync(number: number);
            using var deleted = await api.AnonymousClient.DeleteAsync(
                $"/print/file/{pin}?surname={PrintFixture.Surname}&number={number}".ToUri(),
                Cancellation
            );
            deleted.EnsureSuccessStatusCode();
        }

        var file = new
        {
            surname = PrintFixture.Surname,
            number,
            filename = "a.pdf",
        };
        using var refused = await api.AnonymousClient.PostAsJsonAsync("/print/file", file, Cancellation);

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, refused.StatusCode);
        Assert.NotEmpty(await api.RegisterFileAsync(number: await api.NewMemberAsync()));
    }

    public sealed class QuotaApi()
        : PrintApi(["--Print:MonthlySheets=5", "--Print:MemberFiles=6", "--Print:AddressBytes=40000"]);
}
