using System.Text.RegularExpressions;

namespace Actors.Silo.Telemetry;

/// <summary>Masks the secrets that appear in URLs and grain ids: UUIDs that grant access, pins and codes.</summary>
public static partial class Masking
{
    /// <summary>
    /// Masks the secrets in a text. A UUID is truncated to its first 8 digits, which is enough to identify it but not
    /// to use it. PINs and codes are removed entirely. They are recognized by the prefix before them, such as
    /// <c>/file/</c>. So are the grain keys that identify a person, such as a dossier's key or a user's ID, and the
    /// signatures of signed URLs.
    /// </summary>
    public static string MaskSecrets(string text)
    {
        var withoutUuids = UuidRegex()
            .Replace(text, match =>
                match.Groups["trace"].Success ? match.Value : string.Concat(match.ValueSpan[..8], "…")
            );
        return ShortSecretRegex().Replace(withoutUuids, "${prefix}…");
    }

    /// <summary>
    /// Matches a UUID. The <c>trace</c> group marks trace ids, which look the same but are not secret.
    /// </summary>
    [GeneratedRegex(
        """(?<trace> trace=|TraceId:|"TraceId":")?[0-9A-Fa-f]{8}-?(?:[0-9A-Fa-f]{4}-?){3}[0-9A-Fa-f]{12}""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex UuidRegex();

    [GeneratedRegex(
        "(?<prefix>/file/|/print/files/|/static/|/pointage/code/|/pairings/|/print/members/|/print/printers/"
            + "|/ipp/print/|/join/(?:agent|user|link)/|/ended/|/bbb/room/|/demo/device/|print-file:|qr-token:|pairing:"
            + "|dossier/dossier:|user/user:|group/group:|message/message:|printquota/print-quota:)"
            + """[0-9A-Za-z_-][^/\s"'?]*|(?<prefix>/apt_validity_check/)[^\s"'?]*"""
            + """|(?<prefix>signature=)[^\s"'&]+""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ShortSecretRegex();
}
