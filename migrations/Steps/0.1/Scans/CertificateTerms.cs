namespace Actors.Migrations.FirstFormat;

/// <summary>What decides whether a certificate admits at all.</summary>
internal sealed record CertificateTerms(string Campaign, bool Revoked, DateTimeOffset? Start, DateTimeOffset? End)
{
    /// <summary>Returns null if <see cref="VisitRules"/> decide the scan.</summary>
    /// <param name="terms">Null if the certificate does not exist.</param>
    public static Outcome? FindRefusal(CertificateTerms? terms, OldScan scan) =>
        terms switch
        {
            null => Outcome.Unknown,
            _ when scan is { Type: ScanType.Undo, Related: null } => Outcome.Unknown,
            _ when terms.Campaign != scan.Campaign => Outcome.Foreign,
            _ when scan.Type != ScanType.Seen => null,
            { Revoked: true } => Outcome.Revoked,
            _ when scan.Time >= terms.End => Outcome.Expired,
            _ when scan.Time < terms.Start => Outcome.Early,
            _ => null,
        };
}
