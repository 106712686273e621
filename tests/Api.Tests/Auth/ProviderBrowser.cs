using System.Text.RegularExpressions;

namespace Actors.Api.Tests.Auth;

/// <summary>
/// Simulates a browser, without JavaScript, that follows redirects between the API and the OpenID Connect provider.
/// </summary>
internal sealed partial class ProviderBrowser(ApiFactory api) : IDisposable
{
    public const string Site = "http://127.0.0.1";

    private readonly HttpClient _site = api.CreateClient(new() { AllowAutoRedirect = false, BaseAddress = new(Site) });
    private readonly HttpClient _provider = new(new SocketsHttpHandler { AllowAutoRedirect = false });

    /// <summary>The body of the last response.</summary>
    public string LastResponseBody { get; private set; } = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [GeneratedRegex("&(prompt|max_age)=[^&]*", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ForcedLoginParameters { get; }

    /// <summary>
    /// Returns the provider's authorization URL without the query parameters that make the user log in again.
    /// </summary>
    public static Uri WithoutForcedLogin(Uri url) => new(ForcedLoginParameters.Replace(url.AbsoluteUri, ""));

    /// <summary>
    /// Starts a sign-in and returns the provider URL to which the API redirects, without following the redirect.
    /// </summary>
    public async Task<Uri> GetAuthorizationUrlAsync()
    {
        using var response = await _site.GetAsync("/console/oidc".ToUri(), Cancel);
        return response.Headers.Location!;
    }

    /// <summary>Logs in at the provider and returns the URL at which the browser ends up.</summary>
    /// <param name="returnToSite">
    /// If false, the browser does not follow the redirect back to the API, which then never learns of this login.
    /// </param>
    public async Task<Uri> SignInAsync(string name, bool returnToSite = true)
    {
        var loginPage = await OpenAsync(await GetAuthorizationUrlAsync());
        using var form = new FormUrlEncodedContent([new("name", name), new("roles", "staff")]);
        return await OpenAsync(loginPage, form, returnToSite);
    }

    public async Task<Uri> SignOutAsync()
    {
        using var form = new FormUrlEncodedContent([]);
        return await OpenAsync(new Uri($"{Site}/console/sign-out"), form);
    }

    public async Task<bool> IsSignedInAsync()
    {
        using var response = await _site.GetAsync("/console".ToUri(), Cancel);
        return response.IsSuccessStatusCode;
    }

    /// <summary>Opens a URL or posts a form to it, follows redirects, and returns the last URL.</summary>
    public async Task<Uri> OpenAsync(Uri url, HttpContent? form = null, bool returnToSite = true)
    {
        var isSite = url.Host == _site.BaseAddress!.Host;
        if (isSite && !returnToSite)
        {
            return url;
        }

        var client = isSite ? _site : _provider;
        using var request = new HttpRequestMessage(form is null ? HttpMethod.Get : HttpMethod.Post, url);
        request.Content = form;
        using var response = await client.SendAsync(request, Cancel);
        LastResponseBody = await response.Content.ReadAsStringAsync(Cancel);
        return response.Headers.Location is { } next
            ? await OpenAsync(new Uri(url, next), form: null, returnToSite)
            : url;
    }

    public void Dispose()
    {
        _site.Dispose();
        _provider.Dispose();
    }
}
