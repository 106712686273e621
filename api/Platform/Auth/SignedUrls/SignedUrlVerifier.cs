namespace Actors.Api.Auth;

/// <summary>Authenticates a request by its <see cref="SignedUrl"/>.</summary>
/// <remarks>
/// The signature covers neither the path nor the body. A URL therefore works only once, and only on the endpoints
/// that are marked with <see cref="AcceptsSignedUrl"/>.
/// </remarks>
public sealed class SignedUrlVerifier(TokenStore tokens, TimeProvider time)
{
    private static readonly TimeSpan s_maxClockDifference = TimeSpan.FromSeconds(30);

    /// <summary>Much longer than a URL is valid, because the clocks of the cluster's processes can differ.</summary>
    private static readonly TimeSpan s_nonceLifetime = TimeSpan.FromHours(1);

    public static bool HasSignature(HttpRequest request) =>
        request.QueryString.HasValue && request.Query.ContainsKey("signature");

    /// <summary>Verifies the request's URL and uses up its nonce.</summary>
    public async Task<SignedUrlResult> VerifyAsync(HttpContext http)
    {
        if (SignedUrl.Parse(http.Request.QueryString) is not { } url)
        {
            return Refuse(
                Translatable(
                    "A signed URL needs orig, algo (sha1, sha256 or sha512), timestamp and nonce, once each. "
                        + "The signature must come last."
                )
            );
        }

        // Check the signature first, so that a caller without the key learns nothing and cannot store nonces.
        var keys = await tokens.ListSigningKeysAsync(url.Orig, http.RequestAborted);
        if (keys.FirstOrDefault(candidate => url.IsSignedWith(candidate.Secret)) is not { } key)
        {
            return Refuse(
                Translatable("The signature matches no active API key for this orig. Check the key and the host name.")
            );
        }

        var now = time.GetUtcNow();
        if ((now - url.Timestamp).Duration() > s_maxClockDifference)
        {
            return Refuse(
                Translatable(
                    "The timestamp is more than 30 seconds away from {time}. Check the clocks of both servers.",
                    Times.Format(now)
                )
            );
        }

        // Do not cancel the write, or a request that is aborted early would leave its URL usable.
        if (!await tokens.TryUseNonceAsync(url.Orig, url.Nonce, now + s_nonceLifetime, CancellationToken.None))
        {
            return Refuse(Translatable("This signed URL was already used. Sign every request with a new nonce."));
        }

        // Check the route last, so that a URL which was signed for another route is used up too.
        if (http.GetEndpoint()?.Metadata.GetMetadata<AcceptsSignedUrl>() is null)
        {
            return Refuse(Translatable("This route does not accept signed URLs. Send an Authorization header."));
        }

        return new SignedUrlResult(new Caller(key.Token.Id, key.Token.Name, key.Token.Scopes), Refusal: null);
    }

    private static SignedUrlResult Refuse(LocalizableText reason) => new(Caller: null, reason);
}

/// <summary>The caller that a signed URL identifies, or else the reason for refusing the URL.</summary>
public sealed record SignedUrlResult(Caller? Caller, LocalizableText? Refusal);
