using System.Text.RegularExpressions;

namespace Actors.ApiKit;

/// <summary>
/// Simulates a browser, without JavaScript, that follows redirects between the API and the OpenID Connect provider.
/// </summary>
internal sealed partial class OidcBrowser(ApiFactory api) : IDisposable
{
    public const string ApiBaseUrl = "http://127.0.0.1";
    private const int MaxRedirects = 20;
    private const int MaxForms = 8;
    private const RegexOptions PatternOptions = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private readonly HttpClient _apiClient = api.CreateClient(
        new() { AllowAutoRedirect = false, BaseAddress = new(ApiBaseUrl) }
    );
    private readonly HttpClient _providerClient = new(new SocketsHttpHandler { AllowAutoRedirect = false });

    /// <summary>Whether the user removes the parameters that ask for a new login from every URL.</summary>
    public bool RemovesLoginParameters { get; set; }

    /// <summary>The URL of the last request.</summary>
    public Uri Url { get; private set; } = new(ApiBaseUrl);

    /// <summary>The body of the last response.</summary>
    public string LastResponseBody { get; private set; } = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [GeneratedRegex("&(prompt|max_age)=[^&]*", PatternOptions)]
    private static partial Regex LoginParameterPattern { get; }

    [GeneratedRegex("<form [^>]*action=\"(?<url>[^\"#]*)", PatternOptions)]
    private static partial Regex FormActionPattern { get; }

    [GeneratedRegex(
        "<input [^>]*type=\"hidden\"[^>]* name=\"(?<name>[^\"]*)\" value=\"(?<value>[^\"]*)",
        PatternOptions
    )]
    private static partial Regex HiddenFieldPattern { get; }

    /// <summary>
    /// Starts a sign-in and returns the provider URL to which the API redirects, without following the redirect.
    /// </summary>
    public async Task<Uri> GetAuthorizationUrlAsync()
    {
        using var response = await _apiClient.GetAsync("/console/oidc".ToUri(), Cancellation);
        var url = response.Headers.Location!;
        if (!url.IsAbsoluteUri)
        {
            using var admin = api.CreateClientWithToken();
            Assert.Fail($"The sign-in did not start: {await admin.WaitForAuditRecordAsync("OpenID")}");
        }

        return url;
    }

    /// <summary>Logs in at an <see cref="IdentityProvider"/> and returns the last URL.</summary>
    /// <param name="returnToApi">
    /// If false, the browser does not follow the redirect back to the API, which then never learns of this login.
    /// </param>
    public async Task<Uri> SignInAsync(string name, bool returnToApi = true)
    {
        var loginPage = await OpenAsync(await GetAuthorizationUrlAsync());
        using var form = new FormUrlEncodedContent([new("name", name), new("roles", "staff")]);
        return await OpenAsync(loginPage, form, returnToApi);
    }

    /// <summary>Starts a sign-in, and submits the provider's forms until the browser is back at the API.</summary>
    /// <param name="credentials">The fields of the login form.</param>
    /// <param name="readAsync">Called before any other form is submitted, such as a consent page.</param>
    /// <returns>How often the user had to log in.</returns>
    public async Task<int> SubmitAllFormsAsync(Dictionary<string, string> credentials, Func<Task> readAsync)
    {
        await OpenAsync(await GetAuthorizationUrlAsync());
        var logins = 0;
        for (var forms = 0; !IsApi(Url); forms++)
        {
            Assert.True(forms < MaxForms, $"The provider still shows a form after {logins} logins.");
            var fields = HiddenFieldPattern
                .Matches(LastResponseBody)
                .Select(field => KeyValuePair.Create(field.Groups["name"].Value, Decode(field.Groups["value"])))
                .ToList();
            if (credentials.Keys.All(name => LastResponseBody.Contains($"name=\"{name}\"", StringComparison.Ordinal)))
            {
                fields.AddRange(credentials);
                logins++;
            }
            else
            {
                await readAsync();
            }

            using var form = new FormUrlEncodedContent(fields);
            await OpenAsync(new Uri(Url, Decode(FormActionPattern.Match(LastResponseBody).Groups["url"])), form);
        }

        return logins;

        static string Decode(Group html) => WebUtility.HtmlDecode(html.Value);
    }

    /// <summary>Signs out of the console, but not at the provider.</summary>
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

    /// <summary>Returns the name in the API's newest session, provided that this browser is signed in.</summary>
    public async Task<string?> GetSignedInNameAsync()
    {
        if (!await IsSignedInAsync())
        {
            return null;
        }

        var sessions = await _apiClient.GetFromJsonAsync<JsonNode>("/api/sessions", Cancellation);
        return (string?)sessions!["items"]![0]!["name"];
    }

    /// <summary>Opens a URL or posts a form to it, follows redirects, and returns the last URL.</summary>
    public async Task<Uri> OpenAsync(Uri url, HttpContent? form = null, bool returnToApi = true)
    {
        for (var redirects = 0; returnToApi || !IsApi(url); redirects++)
        {
            Assert.True(redirects < MaxRedirects, "The redirects do not end.");
            Url = RemovesLoginParameters ? new Uri(LoginParameterPattern.Replace(url.AbsoluteUri, "")) : url;
            using var request = new HttpRequestMessage(form is null ? HttpMethod.Get : HttpMethod.Post, Url);
            request.Content = form;
            request.Headers.AcceptLanguage.ParseAdd("en");
            using var response = await (IsApi(url) ? _apiClient : _providerClient).SendAsync(request, Cancellation);
            LastResponseBody = await response.Content.ReadAsStringAsync(Cancellation);
            if (response.Headers.Location is not { } next)
            {
                break;
            }

            url = new Uri(url, next);
            form = null;
        }

        return url;
    }

    public void Dispose()
    {
        _apiClient.Dispose();
        _providerClient.Dispose();
    }

    private bool IsApi(Uri url) => url.Host == _apiClient.BaseAddress!.Host;
}
