namespace Actors.ApiKit;

/// <summary>Posts the account forms of the console as a browser does.</summary>
/// <param name="client">A client that keeps cookies. It is disposed with the browser.</param>
internal sealed class StaffBrowser(HttpClient client) : IDisposable
{
    public const string Password = "violet tractor under rain";

    public HttpClient Client => client;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => client.Dispose();

    /// <summary>Posts a form, and returns the error code, or null after a success.</summary>
    public async Task<string?> TryPostAsync(string path, params (string Name, string Value)[] fields)
    {
        using var response = await SendAsync(path, fields);
        return response.IsSuccessStatusCode ? null : (string)(await response.ReadJsonAsync())["code"]!;
    }

    /// <summary>Posts a form that must succeed, and returns the response.</summary>
    public async Task<JsonNode> PostAsync(string path, params (string Name, string Value)[] fields)
    {
        using var response = await SendAsync(path, fields);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    public Task<string?> TrySignInAsync(string email, string password = Password) =>
        TryPostAsync("sign-in/password", ("email", email), ("password", password));

    public Task<string?> TryUseLinkAsync(string url, string password = Password) =>
        TryPostAsync("link", ("secret", GetSecret(url)), ("password", password));

    public static string GetSecret(string url) => new Uri(url).Fragment[1..];

    public async Task<HttpStatusCode> GetStatusAsync(string path = "/console")
    {
        using var response = await client.GetAsync(path.ToUri(), Cancellation);
        return response.StatusCode;
    }

    private async Task<HttpResponseMessage> SendAsync(string path, (string Name, string Value)[] fields)
    {
        using var form = new FormUrlEncodedContent(fields.ToDictionary(field => field.Name, field => field.Value));
        return await client.PostAsync($"/console/{path}".ToUri(), form, Cancellation);
    }
}
