using System.Net;

namespace Actors.Tallying;

/// <summary>A response from pretix, or from a proxy in front of it.</summary>
/// <param name="Body">Undefined if it is not JSON.</param>
/// <param name="GeneratedAt">For a page of orders, when the request began by pretix's clock.</param>
internal sealed record PretixResponse(
    HttpStatusCode Status,
    JsonElement Body,
    DateTimeOffset? GeneratedAt,
    TimeSpan? RetryAfter
)
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromHours(1);

    public static async Task<PretixResponse> ReadAsync(
        HttpResponseMessage response,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var body = PretixJson.Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
        var header = response.Headers.TryGetValues("X-Page-Generated", out var values) ? values.First() : null;
        DateTimeOffset? generatedAt = DateTimeOffset.TryParse(header, out var parsed) ? parsed : null;
        return new(response.StatusCode, body, generatedAt, GetPause(response, now));
    }

    public bool Has(string member) => Body.ValueKind == JsonValueKind.Object && Body.TryGetProperty(member, out _);

    /// <summary>Returns the body of a successful response, and throws for any other.</summary>
    public T Expect<T>()
        where T : class =>
        Status == HttpStatusCode.OK && PretixJson.Read<T>(Body) is { } value ? value : throw ToException();

    public ShopException ToException()
    {
        var failure = Status switch
        {
            HttpStatusCode.Unauthorized => ShopFailure.Revoked,
            HttpStatusCode.Forbidden => ShopFailure.Forbidden,
            HttpStatusCode.NotFound => ShopFailure.NotFound,
            HttpStatusCode.TooManyRequests => ShopFailure.RateLimited,
            HttpStatusCode.RequestTimeout or HttpStatusCode.Conflict => ShopFailure.Unreachable,
            >= HttpStatusCode.InternalServerError => ShopFailure.Unreachable,
            _ => ShopFailure.InvalidAnswer,
        };
        return new(failure, RetryAfter);
    }

    private static TimeSpan? GetPause(HttpResponseMessage response, DateTimeOffset now)
    {
        var pause = response.Headers.RetryAfter?.Delta ?? (response.Headers.RetryAfter?.Date - now);
        var isOverloaded = response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable;
        if (!isOverloaded || pause <= TimeSpan.Zero)
        {
            return null;
        }

        return pause > s_longestPause ? s_longestPause : pause;
    }
}
