namespace Actors.SystemTests.Tallying;

/// <summary>Previews large files in a process that has the heap of a container with 512 MB.</summary>
public sealed class ImportMemoryTests
{
    /// <summary>The API's project file gives the heap 55% of the limit.</summary>
    private const long HeapBytes = (512L << 20) * 55 / 100;
    private const int ShopRowCount = 40_000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Preview_With512Megabytes_ReadsALargeFile_AndBlamesTheMemoryForOneThatDoesNotFit()
    {
        await using var api = await ApiProcess.StartWithLauncherAsync(
            ["env", $"DOTNET_GCHeapHardLimit=0x{HeapBytes:X}"],
            publishFolder: null,
            Cancellation
        );
        using var admin = api.CreateClient();
        using var created = await admin.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation);
        created.EnsureSuccessStatusCode();

        var refused = await PreviewAsync(admin, CreateFileOfTinyCells());
        Assert.StartsWith("The server ran out of memory.", (string?)refused["detail"], StringComparison.Ordinal);
        await Eventually.TrueAsync(() => api.Output.Contains("MemoryException", StringComparison.Ordinal));

        var preview = await PreviewAsync(admin, CreateShopExport());
        Assert.True((int?)preview["rowCount"] == ShopRowCount, preview.ToJsonString());
    }

    private static async Task<JsonNode> PreviewAsync(HttpClient admin, string file)
    {
        using var content = new StringContent(file, Encoding.UTF8, "text/csv");
        using var response = await admin.PostAsync(
            "/api/campaigns/fair/import?preview=true".ToUri(),
            content,
            Cancellation
        );
        return await response.ReadJsonAsync();
    }

    /// <summary>Returns 25 MB.</summary>
    private static string CreateShopExport()
    {
        var file = new StringBuilder("First name,Last name,Email,Company,Job,Street,Town,Country,Phone,Remark\n");
        var remark = string.Concat(Enumerable.Repeat("Paid by card on the website. ", 17));
        for (var row = 0; row < ShopRowCount; row++)
        {
            var name = string.Concat($"{row:D5}".Select(digit => (char)(digit - '0' + 'a')));
            file.Append($"Ada,L{name},ada.{row}@example.org,Analytical Engines {row % 900},Engineer,")
                .Append($"{row} Long Street,Town {row % 300},United Kingdom,+44 20 7946 {row:D5},")
                .Append($"Order {row}: {remark}\n");
        }

        return file.ToString();
    }

    /// <summary>Returns 30 MB within every limit of an import. Its six million different cells need more memory.</summary>
    private static string CreateFileOfTinyCells()
    {
        const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        const int Columns = 60;
        var file = new StringBuilder();
        for (var cell = 0; cell < 99_000 * Columns; cell++)
        {
            var rest = cell;
            for (var position = 0; position < 4; position++)
            {
                file.Append(Letters[rest % Letters.Length]);
                rest /= Letters.Length;
            }

            file.Append(cell % Columns == Columns - 1 ? '\n' : ',');
        }

        return file.ToString();
    }
}
