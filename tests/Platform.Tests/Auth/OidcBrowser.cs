using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Simulates a browser, without JavaScript, that follows redirects between the API and the OpenID Connect provider.
/// </summary>
internal sealed partial class OidcBrowser(ApiFactory api) : IDisposable
{
    public const string ApiBaseUrl = "http://127.0.0.1";

    private readonly HttpClient _apiClient = api.CreateClient(
        new() { AllowAutoRedirect = false, BaseAddress = new(ApiBaseUrl) }
    );
    private readonly HttpClient _providerClient = new(new SocketsHttpHandler { AllowAutoRedirect = false });

    /// <summary>The body of the last response.</summary>
    public string LastResponseBody { get; private set; } = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [GeneratedRegex("&(prompt|max_age)=[^&]*", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ForcedLoginParameterPattern { get; }

    /// <summary>
    /// Returns the provider's authorization URL without the query parameters that make the user log in again.
    /// </summary>
    public static Uri RemoveForcedLoginParameters(Uri url) =>
        new(ForcedLoginParameterPattern.Replace(url.AbsoluteUri, ""));

    /// <summary>
    /// Starts a sign-in and returns the provider URL to which the API redirects, without following the redirect.
    /// </summary>
    public async Task<Uri> GetAuthorizationUrlAsync()
    {
        using var response = await _apiClient.GetAsync("/console/oidc".ToUri(), Cancellation);
        return response.Headers.Location!;
    }

    /// <summary>Logs in at the provider and returns the URL at which the browser ends up.</summary>
    /// <param name="returnToApi">
    /// If false, the browser does not follow the redirect back to the API, which then never learns of this login.
    /// </param>
    public async Task<Uri> SignInAsync(string name, bool returnToApi = true)
    {
        var loginPage = await OpenAsync(await GetAuthorizationUrlAsync());
        using var form = new FormUrlEncodedContent([new("name", name), new("roles", "staff")]);
        return await OpenAsync(loginPage, form, returnToApi);
    }

    public async Task<Uri> SignOutAsync()
    {
        using var form = new FormUrlEncodedContent([]);
        return await OpenAsync(new Uri($"{ApiBaseUrl}/console/sign-out"), form);
    }

    public async Task<bool> IsSignedInAsync()
    {
        using var response = await _apiClient.GetAsync("/console".ToUri(), Cancellation);
        return response.IsSuccessStatusCode;
    }

    /// <summary>Opens a URL or posts a form to it, follows redirects, and returns the last URL.</summary>
    public async Task<Uri> OpenAsync(Uri url, HttpContent? form = null, bool returnToApi = true)
    {
        var isSite = url.Host == _apiClient.BaseAddress!.Host;
        if (isSite && !returnToApi)
        {
            return url;
        }

        var client = isSite ? _apiClient : _providerClient;
        using var request = new HttpRequestMessage(form is null ? HttpMethod.Get : HttpMethod.Post, url);
        request.Content = form;
        using var response = await client.SendAsync(request, Cancellation);
        LastResponseBody = await response.Content.ReadAsStringAsync(Cancellation);
        return response.Headers.Location is { } next
            ? await OpenAsync(new Uri(url, next), form: null, returnToApi)
            : url;
    }

    public void Dispose()
    {
        _apiClient.Dispose();
        _providerClient.Dispose();
    }
}
