using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Actors.TestKit;

/// <summary>A request that <see cref="FakePretix"/> received.</summary>
public sealed record FakePretixRequest(
    string Method,
    Uri Url,
    string? Authorization,
    string? IdempotencyKey,
    JsonObject Body
)
{
    /// <summary>Whether the path contains a text, such as "orders", "redeem" or "annul".</summary>
    public bool Has(string path) => Url.AbsolutePath.Contains(path, StringComparison.Ordinal);

    public StringValues Query(string name) => QueryHelpers.ParseQuery(Url.Query).GetValueOrDefault(name);
}
