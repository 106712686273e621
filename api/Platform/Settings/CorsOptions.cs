namespace Actors.Api.Settings;

/// <summary>The settings for cross-origin requests to the API.</summary>
internal sealed class CorsOptions : ISettings
{
    public static string Section => "Cors";

    /// <summary>The allowed origins, such as https://portal.example.org. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Origins { get; set; } = [];

    public IEnumerable<string> Validate() =>
        Origins
            .Where(text =>
                !Uri.TryCreate(text, UriKind.Absolute, out var uri)
                || uri.Scheme is not ("http" or "https")
                || !string.Equals(uri.GetLeftPart(UriPartial.Authority), text, StringComparison.OrdinalIgnoreCase)
            )
            .Select(text =>
                $"Cors:Origins has '{text}', which is not a valid origin. Use a scheme, a host and an optional port, "
                + "without a trailing slash, such as https://portal.example.org."
            );
}
