using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>The optional body of a request to void a reader's scans.</summary>
/// <param name="Since">
/// The earliest scan time to void, in ISO 8601 or as a number of seconds since 1970. Omit it to void all scans.
/// </param>
/// <param name="End">Whether to expire the reader first, so that it cannot upload more scans.</param>
public sealed record VoidScansRequest(
    [property: JsonConverter(typeof(UnixSecondsAsTextConverter))] string? Since = null,
    bool End = false
);
