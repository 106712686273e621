using System.Text.RegularExpressions;

namespace Actors.Silo.Telemetry;

/// <summary>Masks the secrets that appear in URLs and grain ids: UUIDs that grant access, pins and codes.</summary>
public sealed partial class SecretMasker(IEnumerable<MaskedPrefixes> prefixes)
{
    private readonly Lazy<Regex> _shortSecrets = new(() => CreateShortSecretRegex(prefixes));

    /// <summary>
    /// Masks the secrets in a text. A UUID is truncated to its first 8 digits, which is enough to identify it but not
    /// to use it. PINs and codes are removed entirely. They are recognized by the prefix before them, such as
    /// <c>/file/</c>. So are the grain keys that identify a person, such as a dossier's key or a user's ID, and the
    /// signatures of signed URLs.
    /// </summary>
    public string MaskSecrets(string text)
    {
        var withoutUuids = UuidRegex()
            .Replace(text, match =>
                match.Groups["trace"].Success ? match.Value : string.Concat(match.ValueSpan[..8], "…")
            );
        return _shortSecrets.Value.Replace(withoutUuids, "${prefix}…");
    }

    /// <summary>
    /// Matches a UUID. The <c>trace</c> group marks trace ids, which look the same but are not secret.
    /// </summary>
    [GeneratedRegex(
        """(?<trace> trace=|TraceId:|"TraceId":")?[0-9A-Fa-f]{8}-?(?:[0-9A-Fa-f]{4}-?){3}[0-9A-Fa-f]{12}""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex UuidRegex();

    private static Regex CreateShortSecretRegex(IEnumerable<MaskedPrefixes> sets)
    {
        const string Segment = """[0-9A-Za-z_-][^/\s"'?]*""";
        const string RestOfPath = """[^\s"'?]*""";
        const string Signature = """(?<prefix>signature=)[^\s"'&]+""";
        var patterns = sets.SelectMany(set => set.Prefixes, (set, prefix) => (set.MasksRestOfPath, Prefix: prefix))
            .GroupBy(
                entry => entry.MasksRestOfPath ? RestOfPath : Segment,
                entry => Regex.Escape(entry.Prefix),
                StringComparer.Ordinal
            )
            .Select(group => $"(?<prefix>{string.Join('|', group)}){group.Key}");
        return new Regex(
            string.Join('|', patterns.Append(Signature)),
            RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        );
    }
}
