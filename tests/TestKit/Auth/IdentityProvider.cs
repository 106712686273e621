using System.Buffers.Text;
using System.Diagnostics;
using System.Security.Cryptography;

namespace Actors.TestKit;

/// <summary>
/// A real OpenID Connect provider (npm oidc-provider) in a separate process. Its login page asks for a name and roles.
/// The user "ada" gets the <c>sub</c> claim <c>id-ada</c>.
/// </summary>
public sealed class IdentityProvider : IAsyncDisposable
{
    public const string Secret = "the-client-secret";
    private const string KeyId = "test-key";

    private readonly RSA _key = RSA.Create(2048);
    private Process? _process;

    /// <summary>
    /// The issuer URL. Its host is <c>localhost</c>, so browsers treat it as a different site from the API on
    /// 127.0.0.1.
    /// </summary>
    public string Issuer { get; } = $"http://localhost:{LoopbackPorts.Allocate()}";

    /// <summary>Whether the provider supports pushed authorization requests (RFC 9126).</summary>
    public bool PushedRequests { get; init; }

    /// <summary>Whether the provider has an <c>end_session_endpoint</c>.</summary>
    public bool EndSession { get; init; } = true;

    /// <summary>Whether ID tokens have <c>auth_time</c> even if the request did not ask for a new login.</summary>
    public bool AlwaysSendsAuthTime { get; init; }

    /// <summary>
    /// Starts the provider with one OpenID Connect client, named <c>actors</c>, whose URL is <paramref name="site"/>.
    /// </summary>
    public async Task StartAsync(Uri site)
    {
        var settings = new
        {
            Issuer,
            Site = site.GetLeftPart(UriPartial.Authority),
            Secret,
            Key = ToJwk(_key.ExportParameters(includePrivateParameters: true)),
            PushedRequests,
            EndSession,
            AlwaysSendsAuthTime,
        };
        var json = JsonSerializer.Serialize(settings, JsonSerializerOptions.Web);
        _process = Node.Start("tests/node/identity-provider.mjs", json);
        if (await _process.StandardOutput.ReadLineAsync() is null)
        {
            throw new InvalidOperationException(await _process.StandardError.ReadToEndAsync());
        }
    }

    /// <summary>Advances the provider's clock without affecting the API's clock.</summary>
    public async Task AdvanceClockAsync(int seconds)
    {
        using var client = new HttpClient();
        await client.GetStringAsync(new Uri($"{Issuer}/advance-clock?seconds={seconds}"));
    }

    public async Task SetBehaviourAsync(ProviderBehaviour behaviour)
    {
        using var client = new HttpClient();
        await client.GetStringAsync(new Uri($"{Issuer}/set-behaviour?name={behaviour}"));
    }

    /// <summary>Creates a JWT with these claims, signed with the provider's key unless another is given.</summary>
    public string CreateSignedJwt(JsonObject claims, RSA? key = null)
    {
        var header = Encoding.UTF8.GetBytes($$"""{"alg":"RS256","typ":"logout+jwt","kid":"{{KeyId}}"}""");
        var payload = Encoding.UTF8.GetBytes(claims.ToJsonString());
        var content = $"{Base64Url.EncodeToString(header)}.{Base64Url.EncodeToString(payload)}";
        var signature = (key ?? _key).SignData(
            Encoding.ASCII.GetBytes(content),
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );
        return $"{content}.{Base64Url.EncodeToString(signature)}";
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is { HasExited: false })
        {
            _process.Kill();
            await _process.WaitForExitAsync(CancellationToken.None);
        }

        _process?.Dispose();
        _key.Dispose();
    }

    private static object ToJwk(RSAParameters key) =>
        new
        {
            kty = "RSA",
            kid = KeyId,
            n = Base64Url.EncodeToString(key.Modulus),
            e = Base64Url.EncodeToString(key.Exponent),
            d = Base64Url.EncodeToString(key.D),
            p = Base64Url.EncodeToString(key.P),
            q = Base64Url.EncodeToString(key.Q),
            dp = Base64Url.EncodeToString(key.DP),
            dq = Base64Url.EncodeToString(key.DQ),
            qi = Base64Url.EncodeToString(key.InverseQ),
        };
}
