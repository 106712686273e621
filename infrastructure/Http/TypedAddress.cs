namespace Actors.Http;

/// <summary>Reads a web address as people type it, often without its scheme.</summary>
/// <remarks>The usual endings of the path differ by partner, so each partner has its own rule for them.</remarks>
public static class TypedAddress
{
    /// <summary>Returns the HTTP or HTTPS URL, or null if the text is not a web address.</summary>
    public static Uri? Parse(string? text)
    {
        var trimmed = text?.Trim();
        if (Uri.TryCreate(trimmed, UriKind.Absolute, out var url) && url.Scheme is "http" or "https")
        {
            return url;
        }

        if (!Uri.TryCreate($"https://{trimmed}", UriKind.Absolute, out url))
        {
            return null;
        }

        return url.UserInfo is "" && url.Host.Contains('.', StringComparison.Ordinal) ? url : null;
    }

    /// <summary>Returns the URL without its final slashes, and without a suffix in any case if it has that.</summary>
    public static string RemoveSuffix(Uri url, string suffix)
    {
        var text = url.AbsoluteUri.TrimEnd('/');
        var hasSuffix = url.PathAndQuery.TrimEnd('/').EndsWith(suffix, StringComparison.OrdinalIgnoreCase);
        return hasSuffix && url.Fragment is "" ? text[..^suffix.Length] : text;
    }
}
