using Actors.Api.Auth;
using Actors.Api.Permits;
using Actors.Privacy;
using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

public sealed class PermitHistoryTests
{
    private const long Number = 810_001;
    private const string Key = "manual_810001";
    private const string Permit = $"/api/permits/{Key}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task History_AfterRepeatedChanges_HasEachOnceWithItsReason()
    {
        await using var office = await StartAsync();
        var correction = new
        {
            lastName = $"Holder {Number}",
            birthDate = BirthDate,
            starts = "2026-01-01",
            ends = "2026-11-30",
            purpose = "Stall",
        };
        await office.EnterAsync(Number);
        await TwiceAsync(() => office.SendAsync(HttpMethod.Put, Permit, correction));
        await TwiceAsync(() =>
            office.PostAsync(
                $"{Permit}/renew",
                new
                {
                    starts = "2027-01-01",
                    ends = "2027-12-31",
                    reason = "Paid",
                }
            )
        );
        await TwiceAsync(() => office.PostAsync($"{Permit}/withdraw", new { reason = " Fees unpaid " }));

        var check = await office.CheckAsync($"{Number}");
        await TwiceAsync(() => office.PostAsync($"{Permit}/reinstate"));

        Assert.DoesNotContain("unpaid", check.ToJsonString(), StringComparison.Ordinal);
        var lines = await ReadAsync(office, Key);
        Assert.Equal(
            ["issued", "corrected", "termChanged", "renewed", "withdrawn", "reinstated"],
            lines.Select(line => $"{line["kind"]}")
        );
        Assert.All(lines, line => Assert.Equal("apiKey", (string?)line["actor"]!["kind"]));
        Assert.All(lines, line => Assert.NotNull(line["actor"]!["name"]));
        Assert.Equal("""["purpose"]""", lines[1]["details"]!["fields"]!.ToJsonString());
        Assert.Equal("2026-12-31", (string?)lines[2]["details"]!["formerLastDay"]);
        Assert.Equal("2027-12-31", (string?)lines[3]["details"]!["lastDay"]);
        Assert.Equal("Paid", (string?)lines[3]["reason"]);
        Assert.Equal("Fees unpaid", (string?)lines[4]["reason"]);

        static async Task TwiceAsync(Func<Task> request)
        {
            await request();
            await request();
        }
    }

    [Fact]
    public async Task History_OfAnImportABulkRenewalAndTheirUndos_NamesTheCallerAndTheOperation()
    {
        await using var office = await StartAsync();
        using var client = office.Api.CreateClient();
        await office.EnterAsync(Number);
        using var file = new StringContent(
            $"Permit number,Surname,Date of birth,Start date,End date\n{Number},Holder {Number},{BirthDate},2027-01-01,2027-12-31",
            Encoding.UTF8,
            "text/csv"
        );
        using var imported = await client.PostAsync("/api/permits/import?suggestions=true".ToUri(), file, Cancellation);
        await office.PostAsync($"/api/permits/imports/{(await imported.ReadJsonAsync())["id"]}/undo");
        var term = new { starts = "2028-01-01", ends = "2028-12-31" };
        await office.PostAsync("/api/permits/renew", new { permits = new[] { new { id = Key, term } } });

        Assert.Equal(
            ["issued apiKey", "renewed apiKey import", "termRemoved apiKey undo", "renewed apiKey bulkAction"],
            await SummarizeAsync(office, Key)
        );
    }

    [Fact]
    public async Task History_OfADossiersPermit_NamesTheSource_AndStaysWithThePermitThatIsKept()
    {
        await using var office = await StartAsync();
        await office.PostAsync($"/api/permits/4321-{First}/withdraw");
        await office.DisconnectAsync();

        var earlier = await office.GetAsync($"{SourcePath}/earlier-dossiers");
        await office.PostAsync(
            $"{SourcePath}/earlier-dossiers/keep",
            new { completeOrigin = (string?)earlier["completeOrigin"] }
        );

        Assert.Equal(
            ["issued source", "withdrawn apiKey", "detached apiKey bulkAction"],
            await SummarizeAsync(office, $"manual_{First}")
        );
    }

    [Fact]
    public async Task History_AfterAStaffMemberIsErased_KeepsTheEntryWithoutTheName()
    {
        await using var office = await StartAsync();
        var services = office.Api.Services;
        var account = new StaffAccount(StaffAccount.CreateId(), "i@example.org", "Ines", [new("permits", [])], "stamp");
        await services
            .GetRequiredService<StaffAccountStore>()
            .TryInviteAsync(account, new(Guid.NewGuid().ToByteArray(), office.Clock.GetUtcNow()), Cancellation);
        await office.EnterAsync(Number);
        var caller = new Caller(account.Id, account.Name, [PermitScopes.Write]);
        await services
            .GetRequiredService<PermitWithdrawalService>()
            .WithdrawPermitAsync(caller, Key, new(), Cancellation);
        Assert.Equal("Ines", (string?)(await ReadAsync(office, Key))[^1]["actor"]!["name"]);

        await services
            .GetServices<IPersonalDataHandler>()
            .OfType<StaffAccountHandler>()
            .Single()
            .EraseAsync(account.Id, Cancellation);

        var actor = (await ReadAsync(office, Key))[^1]["actor"]!;
        Assert.Equal(("staff", null), ((string?)actor["kind"], (string?)actor["name"]));
    }

    [Fact]
    public async Task History_IsExportedToItsHolderOnly_AndGoesWithThePermit()
    {
        await using var office = await StartAsync();
        var handler = office.Api.Services.GetServices<IPersonalDataHandler>().OfType<DossierHandler>().Single();
        await office.EnterAsync(Number);
        await office.PostAsync($"{Permit}/withdraw", new { reason = "Moved away" });
        await office.PostAsync($"{Permit}/reinstate");
        Assert.Contains("Moved away", await ExportAsync());

        var successor = new
        {
            lastName = "Quill",
            birthDate = "1970-01-02",
            starts = "2026-01-01",
            ends = "2026-12-31",
            isNewHolder = true,
        };
        await office.SendAsync(HttpMethod.Put, Permit, successor);

        Assert.DoesNotContain("withdrawn", await ExportAsync());
        Assert.Equal([null, null, null, null], (await ReadAsync(office, Key)).Select(line => (string?)line["reason"]));
        await handler.EraseAsync(Key, Cancellation);
        var history = office.Api.Services.GetRequiredService<HistoryReader>();
        Assert.Empty(await history.ListAsync(PermitHistory.GetRecord(Key), Cancellation));

        async Task<List<string>> ExportAsync()
        {
            var section = (await handler.ExportAsync(Key, Cancellation))!.Single(part => part.Name == "history");
            return [.. section.Items.SelectMany(item => item).Select(item => $"{item.Value}")];
        }
    }

    /// <summary>Returns the history, oldest first.</summary>
    private static async Task<List<JsonNode>> ReadAsync(ConnectedOffice office, string key) =>
        [.. (await office.GetAsync($"/api/permits/{key}/history"))["items"]!.AsArray().OfType<JsonNode>().Reverse()];

    private static async Task<List<string>> SummarizeAsync(ConnectedOffice office, string key) =>
        (await ReadAsync(office, key)).ConvertAll(line =>
            $"{line["kind"]} {line["actor"]!["kind"]} {line["actor"]!["via"]}".TrimEnd()
        );
}
