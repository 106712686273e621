namespace Actors.ApiKit;

/// <summary>Reads the responses of import routes.</summary>
internal static class ImportReports
{
    public static async Task<string> ReadImportSummaryAsync(HttpResponseMessage response)
    {
        var report = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, report.ToJsonString());
        Assert.Equal((int)report["rowCount"]!, report["counts"]!.AsObject().Sum(count => (int)count.Value!));
        var counts = report["counts"]!.AsObject().Select(count => $"{count.Value} {count.Key}");
        var rows = report["refused"]!
            .AsArray()
            .Concat(report["warnings"]!.AsArray())
            .Select(row => $"line {row!["line"]} {row["code"]}");
        return string.Join(", ", counts.Concat(rows));
    }
}
