using System.Net;

namespace Actors.Tallying.Sources;

/// <summary>A response from pretix, or from a proxy in front of it.</summary>
/// <param name="GeneratedAt">For a page of orders, when the request began by pretix's clock.</param>
internal sealed record PretixResponse(
    HttpStatusCode Status,
    PartnerJson Content,
    DateTimeOffset? GeneratedAt,
    TimeSpan? RetryAfter
)
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromHours(1);

    /// <summary>Missing if it is not JSON, or has too many values.</summary>
    public PretixValue Body => new(Content.Root);

    public static async Task<PretixResponse> ReadAsync(
        HttpResponseMessage response,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var content = PartnerJson.Parse(
            await response.Content.ReadAsByteArrayAsync(cancellationToken),
            PretixJson.MaxTokens
        );
        return new(response.StatusCode, content, FindGeneratedAt(response), GetPause(response, now));
    }

    public bool Has(string member) => !Body[member].IsMissing;

    /// <summary>Returns the body of a successful response, and throws for any other.</summary>
    public PretixValue ExpectObject() => Status == HttpStatusCode.OK && Body.IsObject ? Body : throw ToException();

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

    /// <remarks><c>Date</c> is later by the duration of the request, which a thorough pass covers.</remarks>
    private static DateTimeOffset? FindGeneratedAt(HttpResponseMessage response)
    {
        var header = response.Headers.TryGetValues("X-Page-Generated", out var values) ? values.First() : null;
        DateTimeOffset?[] times =
        [
            DateTimeOffset.TryParse(header, out var parsed) ? parsed : null,
            response.Headers.Date,
        ];
        return Array.Find(times, time => time is { } known && !EventDays.IsUnlimited(known));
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
