namespace Actors.Api.Auth;

/// <summary>
/// Formats and parses scopes that are limited to a campaign, such as <c>tally.read@gala</c>. Code that ignores the
/// limit does not recognise such a scope and therefore denies access.
/// </summary>
public static class CampaignScopes
{
    public const char Separator = '@';

    public static string Format(string scope, string campaign) => $"{scope}{Separator}{campaign}";

    /// <summary>Returns the distinct scopes without their limits.</summary>
    public static IReadOnlyList<string> GetNames(IEnumerable<string> scopes) =>
        [.. scopes.Select(scope => Parse(scope).Name).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the distinct campaigns to which any of the scopes is limited.</summary>
    public static IReadOnlyList<string> GetCampaigns(IEnumerable<string> scopes) =>
        [.. scopes.Select(scope => Parse(scope).Campaign).OfType<string>().Distinct(StringComparer.Ordinal)];

    /// <summary>Splits a scope into its name and its campaign, which is null if the scope is not limited.</summary>
    public static (string Name, string? Campaign) Parse(string scope)
    {
        var separator = scope.IndexOf(Separator, StringComparison.Ordinal);
        if (separator < 0)
        {
            return (scope, null);
        }

        return (scope[..separator], scope[(separator + 1)..]);
    }
}
