using Actors.Api.Auth;
using Actors.Api.Permits;
using Actors.Privacy;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests which of a file's values replace those of a stored permit.</summary>
public sealed class PermitReimportTests(PermitApi api) : IClassFixture<PermitApi>, IAsyncLifetime
{
    private const string Header = "Permit number,Last name,Date of birth,Start date,End date,Email,Plate";
    private const string Born = "1965-02-03";
    private const string Dates = "2020-01-01,2097-12-31";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await SendAsync(HttpMethod.Put, "/api/permits/details/plate", """{"name":"Plate","audience":"staff"}""");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Import_EmptiedCells_ClearsThemForWardensAndReminders_UntilItIsUndone()
    {
        await ImportAsync($"770001,Arden,{Born},{Dates},arden@example.org,AR11DEN");
        Assert.Equal((1, 1), await CountTracesAsync());

        var import = await ImportAsync($"770001,Arden,{Born},{Dates},,");

        Assert.Equal(["arden@example.org", "AR11DEN"], ListTexts(import["changes"], "oldValue"));
        Assert.Equal((0, 0), await CountTracesAsync());
        await UndoAsync(import);
        Assert.Equal((1, 1), await CountTracesAsync());
        Assert.Empty((await ImportAsync($"770001,Arden,{Born},{Dates},,"))["questions"]!.AsArray());

        async Task<(int Found, int Reminders)> CountTracesAsync()
        {
            var warden = new Caller("warden", "Warden", [PermitScopes.Lookup], BaseUrl: "http://localhost");
            var found = await api
                .Services.GetRequiredService<WardenService>()
                .LookUpPermitAsync(warden, "AR11DEN", kind: null, Cancellation);
            var reminders = await api
                .Services.GetRequiredService<Tables>()
                .FindAsync<int>(
                    "SELECT count(*) FROM permit_reminder WHERE key = 'manual_770001'",
                    parameters: null,
                    Cancellation
                );
            return (found.Count, reminders);
        }
    }

    [Fact]
    public async Task Import_InvalidAddressOrMissingColumn_KeepsTheValue()
    {
        await ImportAsync($"770002,Blake,{Born},{Dates},blake@example.org,BL22AKE");

        var invalid = await ImportAsync($"770002,Blake,{Born},{Dates},blake at home,BL22AKE");
        var narrow = await SendAsync(
            HttpMethod.Post,
            "/api/permits/import",
            $"Permit number,Last name,Start date,End date\n770002,Blake,{Dates}",
            "text/csv"
        );

        Assert.Equal("""{"unchanged":1}""", invalid["counts"]!.ToJsonString());
        Assert.Equal("""{"unchanged":1}""", narrow["counts"]!.ToJsonString());
    }

    [Theory]
    [InlineData("770003", "Crane")]
    [InlineData("", "Dunne")]
    public async Task Import_AfterStaffChangedAValueAndTheTerm_KeepsThem_AndAsksIfTheFileChangesToo(
        string number,
        string name
    )
    {
        var start = $"{number},{name},{Born},{Dates},,";
        await ImportAsync($"{start}{name}1");
        await EditAsync(name, $"{name}2", ends: "2090-12-31");

        var same = await ImportAsync($"{start}{name}1");
        var open = await ImportAsync(start);
        await ImportAsync(start, "answers=conflicts:keep");
        var again = await ImportAsync(start);

        Assert.Equal("""{"unchanged":1}""", same["counts"]!.ToJsonString());
        Assert.Equal(["change_kept"], ListTexts(same["warnings"], "code"));
        Assert.Equal("questions_open", (string?)open["code"]);
        Assert.Equal(["edits"], ListTexts(again["questions"], "id"));
        Assert.Equal($"{name}2 2090-12-31", await DescribeAsync(name));
        await ImportAsync(start, "answers=edits:file");
        Assert.Equal(" 2097-12-31", await DescribeAsync(name));
    }

    [Theory]
    [InlineData(770_005, "Ewing", "", "emptied", "EW55ING")]
    [InlineData(770_006, "Frost", "FR66OST", "differences", "FR66OST")]
    public async Task Import_OverAValueEnteredByHand_Asks(
        long number,
        string name,
        string plate,
        string id,
        string suggested
    )
    {
        await SendAsync(HttpMethod.Post, "/api/permits", Describe(name, "EW55ING", "2097-12-31", number));
        var row = $"{number},{name},{Born},{Dates},,{plate}";

        var open = await ImportAsync(row);
        var import = await ImportAsync(row, "suggestions=true");

        Assert.Equal("questions_open", (string?)open["code"]);
        Assert.Equal([id], ListTexts(import["questions"], "id"));
        Assert.Equal($"{suggested} 2097-12-31", await DescribeAsync(name));
    }

    [Fact]
    public async Task Import_MovedTermAndMistypedNameWithoutANumber_KeepsTheSheet_AndTheCheckGivesTheNewEnd()
    {
        await ImportAsync($",Garnet,{Born},{Dates},,GA77NET");
        var number = (await FindAsync("Garnet"))["number"];

        await ImportAsync($",Garnett,{Born},2020-02-01,2098-01-31,,GA77NET", "suggestions=true");

        var check = await api.GetJsonAsync($"/api/v1/apt_validity_check/{number}/{Born}");
        Assert.Equal("2098-01-31", (string?)check["data"]![0]!["date_de_fin_apt"]);
        Assert.Single((await FindAsync("Garnet"))["terms"]!.AsArray());
    }

    [Fact]
    public async Task FilesValueThatStaffReplaced_IsFoundAndExported_AndTheErasedPermitDoesNotReturn()
    {
        const string Corrected = $",Hollis,{Born},{Dates},,HO88LIS";
        var handler = api.Services.GetServices<IPersonalDataHandler>().OfType<DossierHandler>().Single();
        await ImportAsync($",Holis,{Born},{Dates},,HO88LIS");
        await ImportAsync(Corrected, "suggestions=true");
        await EditAsync("Hollis", "HO99NEW", ends: "2097-12-31");

        var key = Assert.Single(await handler.FindAsync(new("HO88LIS"), Cancellation)).Id;
        var sections = await handler.ExportAsync(key, Cancellation);
        await handler.EraseAsync(key, Cancellation);

        var fields = sections!.SelectMany(section => section.Items).SelectMany(item => item);
        Assert.Contains("HO88LIS", fields.Select(item => $"{item.Value}"));
        Assert.Equal(["permit_number_retired"], ListTexts((await ImportAsync(Corrected))["refused"], "code"));
    }

    private static string[] ListTexts(JsonNode? items, string name) =>
        [.. items!.AsArray().Select(item => (string)item![name]!)];

    private static string Describe(string lastName, string plate, string ends, long? number = null) =>
        JsonSerializer.Serialize(
            new
            {
                number,
                lastName,
                birthDate = Born,
                starts = "2020-01-01",
                ends,
                details = new { plate },
            }
        );

    private async Task EditAsync(string name, string plate, string ends) =>
        await SendAsync(HttpMethod.Put, $"/api/permits/{(await FindAsync(name))["id"]}", Describe(name, plate, ends));

    private async Task<string> DescribeAsync(string name)
    {
        var permit = await FindAsync(name);
        return $"{permit["details"]!["plate"]} {permit["ends"]}";
    }

    private async Task<JsonNode> FindAsync(string name) =>
        Assert.Single((await api.GetJsonAsync($"/api/permits?search={name}"))["items"]!.AsArray())!;

    private Task<JsonNode> ImportAsync(string row, string query = "") =>
        SendAsync(HttpMethod.Post, $"/api/permits/import?{query}", $"{Header}\n{row}", "text/csv");

    private Task<JsonNode> UndoAsync(JsonNode import) =>
        SendAsync(HttpMethod.Post, $"/api/permits/imports/{import["id"]}/undo", body: null);

    private async Task<JsonNode> SendAsync(
        HttpMethod method,
        string path,
        string? body,
        string type = "application/json"
    )
    {
        using var response = await api.SendAsync(method, path, body, type);
        return await response.ReadJsonAsync();
    }
}
