using Actors.Http;

namespace Actors.Meetings;

/// <summary>Interprets the address of a BigBlueButton server, which each front end spells in its own way.</summary>
/// <remarks>Addresses are stored as they were entered, so the rule also covers those in settings.</remarks>
public static class BbbAddress
{
    private const string StandardPath = "/bigbluebutton";
    private const string ApiPath = "/api";

    /// <summary>What <c>bbb-conf --secret</c> prints before the address.</summary>
    private const string Label = "URL:";

    /// <summary>Returns the URL, or null unless it is a web address without credentials or a query.</summary>
    public static Uri? Parse(string? text)
    {
        var trimmed = text?.Trim() ?? "";
        var address = trimmed.StartsWith(Label, StringComparison.OrdinalIgnoreCase) ? trimmed[Label.Length..] : trimmed;
        return TypedAddress.Parse(address) is { UserInfo: "", Query: "" } url ? url : null;
    }

    /// <summary>Returns the URLs at which the server's API can be, starting with the usual one.</summary>
    /// <remarks>Behind a proxy it can be at any path, so the others take the address literally.</remarks>
    internal static ImmutableArray<string> ListApiUrls(Uri address)
    {
        var origin = address.GetLeftPart(UriPartial.Authority);
        var path = address.AbsolutePath.TrimEnd('/');
        if (path.EndsWith(StandardPath + ApiPath, StringComparison.Ordinal))
        {
            return [origin + path];
        }

        var prefix = path.EndsWith(ApiPath, StringComparison.OrdinalIgnoreCase) ? path[..^ApiPath.Length] : path;
        var isStandard = prefix is "" || prefix.Equals(StandardPath, StringComparison.OrdinalIgnoreCase);
        string[] prefixes = [isStandard ? StandardPath : prefix, prefix, path];
        return [.. prefixes.Distinct(StringComparer.Ordinal).Select(candidate => origin + candidate + ApiPath)];
    }
}
