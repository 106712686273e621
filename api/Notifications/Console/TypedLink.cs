namespace Actors.Api.StaffConsole.Notifications;

/// <summary>Reads a link as people type it, often without its scheme.</summary>
internal static class TypedLink
{
    /// <summary>Returns the absolute URL, or null if the text is not a web address.</summary>
    public static string? Complete(string text)
    {
        var hasScheme = Uri.TryCreate(text.Trim(), UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
        if (hasScheme)
        {
            return url!.AbsoluteUri;
        }

        if (!Uri.TryCreate($"https://{text.Trim()}", UriKind.Absolute, out url))
        {
            return null;
        }

        return url.UserInfo is "" && url.Host.Contains('.', StringComparison.Ordinal) ? url.AbsoluteUri : null;
    }
}
