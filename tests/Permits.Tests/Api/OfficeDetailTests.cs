using Actors.Privacy;
using ClosedXML.Excel;

namespace Actors.Permits.Tests.Api;

[Collection(PermitCollection.Name)]
public sealed class OfficeDetailTests(PermitApi api)
{
    private const string Header = "Permit number,Last name,DOB,Valid from,Expiry date";
    private const string Dates = "1965-02-03,2020-01-31,2098-01-31";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Detail_FromAKeptColumn_IsInThePublicCheckOnlyWhileItIsPublic()
    {
        const string Check = "/api/v1/apt_validity_check/760001/1965-02-03";
        await ImportAsync($"{Header},Berth\n760001,Quill,{Dates},Pontoon 4", "keep=6");
        Assert.Equal("office", (string?)(await api.GetJsonAsync("/api/permits/details/berth"))["audience"]);
        Assert.Empty((await api.GetJsonAsync(Check))["data"]![0]!["champs"]!.AsArray());

        await PutAsync("details/berth", """{"name":"Mooring","audience":"public"}""");
        var field = Assert.Single((await api.GetJsonAsync(Check))["data"]![0]!["champs"]!.AsArray());
        Assert.Equal("""{"value":"Pontoon 4","type_de_champ":{"libelle":"Mooring"}}""", field!.ToJsonString());

        await PutAsync("details/berth", """{"name":"Mooring"}""");
        Assert.Empty((await api.GetJsonAsync(Check))["data"]![0]!["champs"]!.AsArray());
    }

    [Fact]
    public async Task Correction_WithAKeyThatMayOnlyWrite_KeepsThePrivateValuesAndDoesNotShowThem()
    {
        const string Address = "/api/permits/manual_760091";
        await ImportAsync($"{Header},Plate,Email\n760091,Tapley,{Dates},P91,tapley@example.org", "keep=6");
        using var writer = await api.CreateClientWithScopesAsync("permits.write");

        var values = new
        {
            lastName = "Tapley",
            starts = "2020-01-31",
            ends = "2098-01-31",
        };
        using var corrected = await writer.PutAsJsonAsync(Address, values, Cancellation);

        var answer = await corrected.ReadJsonAsync();
        Assert.Empty(answer["details"]!.AsObject());
        Assert.Null(answer["email"]);
        var stored = await api.GetJsonAsync(Address);
        Assert.Equal(("P91", "tapley@example.org"), ((string?)stored["details"]!["plate"], (string?)stored["email"]));
    }

    [Fact]
    public async Task Detail_ThatAFileOrAClientOmits_IsKept_AndIsExportedBesideRealDates()
    {
        const string Values = """ "lastName":"Rudge","starts":"2020-01-31","ends":"2098-01-31" """;
        await ImportAsync($"{Header},Plate\n760002,Rudge,{Dates},QX11 ZZA", "keep=6");

        await ImportAsync($"{Header}\n760002,RUDGE,{Dates}");
        await PutAsync("manual_760002", $"{{{Values}}}");
        var unknown = await PutAsync("manual_760002", $$"""{"details":{"colour":"red"},{{Values}}}""");

        Assert.NotNull(unknown["errors"]!["details"]);
        using var file = new MemoryStream(
            await api.StaffClient.GetByteArrayAsync("/api/permits.xlsx?language=en".ToUri(), Cancellation)
        );
        using var book = new XLWorkbook(file);
        var sheet = book.Worksheet(1);
        var row = sheet.RowsUsed().Single(used => used.Cell("A").GetString() == "760002");
        var column = sheet.Row(1).CellsUsed().Single(cell => cell.GetString() == "Plate").Address.ColumnNumber;
        Assert.Equal("Rudge", row.Cell("C").GetString());
        Assert.Equal("QX11 ZZA", row.Cell(column).GetString());
        Assert.Equal(new DateOnly(2098, 1, 31), DateOnly.FromDateTime(row.Cell("G").Value.GetDateTime()));
    }

    [Fact]
    public async Task Values_CurrentAndReplaced_AreFoundAndExportedAsPersonalData_UntilTheDetailIsDeleted()
    {
        var handler = api.Services.GetServices<IPersonalDataHandler>().OfType<DossierHandler>().Single();
        await ImportAsync($"{Header},Trailer\n760003,Sayle,{Dates},QX22 OLD", "keep=6");
        await ImportAsync($"{Header},Trailer\n760003,Sayle,{Dates},QX33 NEW");
        Assert.Single(await handler.FindAsync(new("qx22old"), Cancellation));
        Assert.Single(await handler.FindAsync(new("QX 33 NEW"), Cancellation));
        Assert.Equal(["QX33 NEW", "QX22 OLD"], await ExportAsync());

        using var deleted = await api.SendAsync(HttpMethod.Delete, "/api/permits/details/trailer");

        Assert.Empty(await ExportAsync());
        Assert.Empty((await api.GetJsonAsync("/api/permits?search=qx33new"))["items"]!.AsArray());

        async Task<string[]> ExportAsync()
        {
            var sections = await handler.ExportAsync("manual_760003", Cancellation);
            var values = sections!
                .SelectMany(section => section.Items)
                .SelectMany(item => item)
                .Select(field => $"{field.Value}");
            return [.. values.Where(value => value.StartsWith("QX", StringComparison.Ordinal))];
        }
    }

    [Fact]
    public async Task Import_OfAHoldersSecondCar_DoesNotReplaceTheFirst()
    {
        await ImportAsync($"{Header},Plate\n,Tregear,{Dates},QX44 ONE", "keep=6");

        var result = await ImportAsync($"{Header},Plate\n,Tregear,{Dates},QX55 TWO", "suggestions=true");

        Assert.Equal("""{"new":1}""", result["counts"]!.ToJsonString());
    }

    [Theory]
    [InlineData("Colour", "keep=6&preview=true", HttpStatusCode.OK)]
    [InlineData("Colour,Check code", "keep=6,7", HttpStatusCode.BadRequest)]
    [InlineData("Colour,colour", "keep=6,7", HttpStatusCode.BadRequest)]
    [InlineData("Colour,X1,X2,X3,X4,X5,X6,X7,X8", "keep=6,7,8,9,10,11,12,13,14", HttpStatusCode.BadRequest)]
    public async Task Import_ThatIsPreviewedOrRefused_NamesNoDetail(string headers, string query, HttpStatusCode status)
    {
        var file = $"{Header},{headers}\n760005,Uren,{Dates},red";

        using var response = await api.SendAsync(HttpMethod.Post, $"/api/permits/import?{query}", file, "text/csv");

        Assert.Equal(status, response.StatusCode);
        Assert.DoesNotContain("Colour", $"{await api.GetJsonAsync("/api/permits/details")}", StringComparison.Ordinal);
    }

    private async Task<JsonNode> ImportAsync(string file, string query = "")
    {
        using var response = await api.SendAsync(HttpMethod.Post, $"/api/permits/import?{query}", file, "text/csv");
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private async Task<JsonNode> PutAsync(string path, string body)
    {
        using var response = await api.SendAsync(HttpMethod.Put, $"/api/permits/{path}", body);
        return await response.ReadJsonAsync();
    }
}
