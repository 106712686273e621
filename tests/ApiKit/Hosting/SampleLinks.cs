namespace Actors.ApiKit;

/// <summary>Adds sample data through the API.</summary>
internal static class SampleLinks
{
    public static Uri Route { get; } = new("/api/sample-data", UriKind.Relative);

    /// <summary>Adds the samples, and returns the URLs of their links by ID.</summary>
    public static async Task<Dictionary<string, string>> AddAsync(HttpClient admin)
    {
        using var response = await admin.PutAsync(Route, content: null, TestContext.Current.CancellationToken);
        var data = await response.ReadJsonAsync();
        Assert.True((bool?)data["isComplete"], data.ToJsonString());
        return data["samples"]!
            .AsArray()
            .SelectMany(sample => sample!["links"]!.AsArray())
            .ToDictionary(link => (string)link!["id"]!, link => (string)link!["url"]!, StringComparer.Ordinal);
    }

    public static async Task RemoveAsync(HttpClient admin)
    {
        using var response = await admin.DeleteAsync(Route, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }
}
