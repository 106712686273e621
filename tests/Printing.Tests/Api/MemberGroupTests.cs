using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the groups of members, and what happens after a member's last day.</summary>
public sealed class MemberGroupTests(MemberGroupTests.GroupApi api) : IClassFixture<MemberGroupTests.GroupApi>
{
    private const string Ended = "Your membership has ended. Ask a member of staff to renew it.";
    private const string PastDay = "2020-03-31";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Limits_ComeFromTheMemberThenTheGroupThenTheGeneralOne_ForMonthAndDaySeparately()
    {
        var group = await AddGroupAsync(new { name = "Students", dailySheets = 3 });
        var (path, number) = await AddMemberAsync(group);
        Assert.Equal("20 general, 3 group", await DescribeLimitsAsync());

        await PutAsync(
            $"/api/print/groups/{group}",
            new
            {
                name = "Students",
                monthlySheets = 40,
                dailySheets = 3,
            }
        );
        Assert.Equal("40 group, 3 group", await DescribeLimitsAsync());
        var (file, _) = await api.DownloadFileAsync(await api.NewFileAsync(number: number));
        Assert.Equal(3, (int)file["allowance"]!["left"]!);

        await PutAsync($"{path}/limit", new { monthlySheets = 60 });
        Assert.Equal("60 own, 3 group", await DescribeLimitsAsync());

        using var removed = await api.AdminClient.DeleteAsync($"/api/print/groups/{group}".ToUri(), Cancellation);
        Assert.Equal("60 own,  general", await DescribeLimitsAsync());

        async Task<string> DescribeLimitsAsync()
        {
            var member = await GetAsync(path);
            return $"{member["monthlySheets"]} {member["monthlySource"]}, {member["dailySheets"]} {member["dailySource"]}";
        }
    }

    [Fact]
    public async Task Group_WithAnotherSpellingOfATakenName_IsRefused()
    {
        await AddGroupAsync(new { name = " Job  seekers " });
        var other = await AddGroupAsync(new { name = "Seniors" });
        var twin = new { name = "JOBSEEKERS" };

        using var added = await api.AdminClient.PostAsJsonAsync("/api/print/groups", twin, Cancellation);
        using var renamed = await api.AdminClient.PutAsJsonAsync($"/api/print/groups/{other}", twin, Cancellation);
        using var unnamed = await api.AdminClient.PostAsJsonAsync(
            "/api/print/groups",
            new { name = "\u200b" },
            Cancellation
        );

        await added.ShouldBeProblemAsync(HttpStatusCode.Conflict, "conflict");
        await renamed.ShouldBeProblemAsync(HttpStatusCode.Conflict, "conflict");
        await unnamed.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        var groups = (await GetAsync("/api/print/groups"))["items"]!.AsArray();
        Assert.Contains("Job seekers", groups.Select(group => (string?)group!["name"]));
    }

    [Fact]
    public async Task Update_ChangesTheGroupAndTheLastDayOnlyIfItNamesThem()
    {
        var group = await AddGroupAsync(new { name = "Staff" });
        var (path, unionNumber) = await AddMemberAsync(group, "2999-01-31");

        await PutAsync(path, new { surname = "Roy", unionNumber });
        Assert.Equal("Staff 2999-01-31", await DescribeAsync());
        await PutAsync(
            path,
            new
            {
                surname = "Roy",
                unionNumber,
                lastDay = (string?)null,
            }
        );
        Assert.Equal("Staff ", await DescribeAsync());
        Assert.Single((await GetAsync($"/api/print/members?groupId={group}"))["items"]!.AsArray());

        var unknownGroup = new
        {
            surname = "Roy",
            unionNumber,
            groupId = group + 1_000,
        };
        using var refused = await api.AdminClient.PutAsJsonAsync(path, unknownGroup, Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");

        async Task<string> DescribeAsync()
        {
            var member = await GetAsync(path);
            return $"{member["groupName"]} {member["lastDay"]}";
        }
    }

    [Fact]
    public async Task Member_AfterTheLastDay_IsRefusedWithThatReasonUntilItIsRenewed()
    {
        const string surname = PrintFixture.Surname;
        var (path, number) = await AddMemberAsync(group: null);
        var pin = await api.NewFileAsync(number: number);
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        await PutAsync(
            path,
            new
            {
                surname,
                unionNumber = number,
                lastDay = PastDay,
            }
        );

        var visitor = api.AnonymousClient;
        using var registered = await visitor.PostAsJsonAsync(
            "/print/file",
            new
            {
                surname,
                number,
                filename = "a.pdf",
            },
            Cancellation
        );
        await PrintApi.AssertErrorAsync(registered, HttpStatusCode.Forbidden, Ended);
        using var printer = await visitor.PostAsJsonAsync("/api/print/printers", new { surname, number }, Cancellation);
        await printer.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "membership_ended");
        var typed = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin));
        Assert.Equal($"membership_ended: {Ended}", typed.Message);
        using var lookedUp = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);
        await PrintApi.AssertErrorAsync(lookedUp, HttpStatusCode.Forbidden, Ended);
        var allowance = (await api.DownloadFileAsync(pin)).File["allowance"]!;
        Assert.Equal(
            $"membership-ended {PastDay} 0",
            $"{allowance["refusal"]} {allowance["lastDay"]} {allowance["left"]}"
        );

        await PutAsync(
            path,
            new
            {
                surname,
                unionNumber = number,
                lastDay = "2999-01-31",
            }
        );
        Assert.Equal(2, (int)(await kiosk.PrintAsync(pin))["sheets"]!);
    }

    [Fact]
    public async Task Release_AfterTheLastDay_IsNeitherOfferedNorAccepted()
    {
        var (path, unionNumber) = await AddMemberAsync(group: null);
        var pin = await api.NewFileAsync(pages: 25, number: unionNumber);
        var file = await api.Server.Services.GetRequiredService<IGrainFactory>().GetPrintFileGrain(pin).GetAsync();
        var release = $"/api/print/desk/files/{file!.Id}/release";
        Assert.Equal(5, (int)(await GetAsync(release))["excess"]!);

        await PutAsync(
            path,
            new
            {
                surname = PrintFixture.Surname,
                unionNumber,
                lastDay = PastDay,
            }
        );

        var status = await GetAsync(release);
        Assert.Equal("0 membership-ended", $"{status["excess"]} {status["refusal"]}");
        using var released = await api.AdminClient.PutAsJsonAsync(release, new { released = 25 }, Cancellation);
        await released.ShouldBeProblemAsync(HttpStatusCode.Conflict, "conflict");
    }

    [Fact]
    public async Task PersonalPrinter_AfterTheLastDay_RefusesDocumentsInItsLanguage()
    {
        var ipp = new IppClient(api);
        var (path, number) = await AddMemberAsync(group: null, surname: IppClient.Surname);
        var printer = await ipp.NewPrinterAsync("fr", ((long)(await GetAsync(path))["id"]!, number));
        await PutAsync(
            path,
            new
            {
                surname = IppClient.Surname,
                unionNumber = number,
                lastDay = PastDay,
            }
        );

        var response = await ipp.PrintAsync(printer, PdfBuilder.WithPageCount(1));

        Assert.Contains(
            "Votre inscription a pris fin.",
            Encoding.UTF8.GetString(response.Write()),
            StringComparison.Ordinal
        );
        Assert.Null(Assert.Single(await ipp.ListJobsAsync(printer))!["pin"]);
    }

    [Fact]
    public async Task Report_KeepsEachPrintInTheGroupOfItsDay()
    {
        var children = await AddGroupAsync(new { name = "Kids" });
        var adults = await AddGroupAsync(new { name = "Adults" });
        var (path, unionNumber) = await AddMemberAsync(children);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await PrintAsync(sheets: 3);
        await PutAsync(
            path,
            new
            {
                surname = PrintFixture.Surname,
                unionNumber,
                groupId = adults,
            }
        );
        await PrintAsync(sheets: 2);

        await PutAsync($"/api/print/groups/{children}", new { name = "Children" });
        using var removed = await api.AdminClient.DeleteAsync($"/api/print/groups/{children}".ToUri(), Cancellation);
        using var erased = await api.AdminClient.DeleteAsync(path.ToUri(), Cancellation);

        var rows = (await GetAsync("/api/print/report"))["total"]!["groups"]!.AsArray();
        Assert.Equal(["Children 3", "Adults 2"], rows.Select(row => $"{row!["label"]} {row["sheets"]}"));
        var statistics = await GetAsync("/api/print/statistics?by=group");
        Assert.Equal(["Children", "Adults"], statistics["rows"]!.AsArray().Select(row => $"{row!["label"]}"));
        var workbook = await api.AdminClient.GetByteArrayAsync(
            "/api/print/report.xlsx?language=en".ToUri(),
            Cancellation
        );
        Assert.Contains("Total|Children (removed)|1|3|0|0", PrintReport.ReadRows(workbook, sheetNumber: 4));

        async Task PrintAsync(int sheets)
        {
            var job = (string)
                (await kiosk.PrintAsync(await api.NewFileAsync(pages: sheets, number: unionNumber)))["id"]!;
            Assert.True(await kiosk.AcknowledgeAsync(job));
            await kiosk.ReportProgressAsync(job, "done", sheets, sheets);
        }
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    private async Task PutAsync(string path, object body)
    {
        using var response = await api.AdminClient.PutAsJsonAsync(path, body, Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    private async Task<long> AddGroupAsync(object body)
    {
        using var response = await api.AdminClient.PostAsJsonAsync("/api/print/groups", body, Cancellation);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return (long)(await response.ReadJsonAsync())["id"]!;
    }

    private async Task<(string Path, string Number)> AddMemberAsync(
        long? group,
        string? lastDay = null,
        string surname = PrintFixture.Surname
    )
    {
        var unionNumber = $"{Random.Shared.NextInt64()}";
        var body = new
        {
            surname,
            unionNumber,
            groupId = group,
            lastDay,
        };
        using var response = await api.AdminClient.PostAsJsonAsync("/api/print/members", body, Cancellation);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return (response.Headers.Location!.OriginalString, unionNumber);
    }

    public sealed class GroupApi() : PrintApi(["--Print:MonthlySheets=20"]);
}
