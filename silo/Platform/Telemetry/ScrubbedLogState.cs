using System.Collections.Frozen;
using System.Collections.ObjectModel;
using System.Text.RegularExpressions;

namespace Actors.Silo.Telemetry;

/// <summary>
/// The values of a library's log entry or scope that are on an allowlist. Other values, such as URLs, headers, file
/// names and message payloads, can contain secrets and personal data in any form.
/// </summary>
internal sealed partial class ScrubbedLogState(object? state)
    : ReadOnlyCollection<KeyValuePair<string, object?>>(SelectAllowed(state))
{
    private const string TemplateName = "{OriginalFormat}";

    private static readonly FrozenSet<string> s_allowedNames = FrozenSet.Create(
        StringComparer.Ordinal,
        TemplateName,
        "AuthenticationScheme",
        "ConnectionId",
        "EndpointName",
        "HubMethod",
        "ParentId",
        "RequestId",
        "RoutePattern",
        "SpanId",
        "TraceId",
        "TraceIdentifier"
    );

    /// <summary>Formats the message. A value that was removed appears as its placeholder, such as {Path}.</summary>
    public override string ToString()
    {
        if (Find(TemplateName) is not { } template)
        {
            return string.Join(", ", this.Select(pair => $"{pair.Key}:{pair.Value}"));
        }

        return PlaceholderRegex().Replace(template, match => Find(match.Groups["name"].Value) ?? match.Value);
    }

    private static KeyValuePair<string, object?>[] SelectAllowed(object? state) =>
        state is IEnumerable<KeyValuePair<string, object?>> values
            ? [.. values.Where(pair => s_allowedNames.Contains(pair.Key) || HasAllowedType(pair.Value))]
            : [];

    private static bool HasAllowedType(object? value) =>
        value is bool or int or long or double or Enum or TimeSpan or Type or SiloAddress or GrainType;

    [GeneratedRegex("{(?<name>[^{}:,]+)[^{}]*}", RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();

    private string? Find(string name) => this.FirstOrDefault(pair => pair.Key == name).Value?.ToString();
}
