namespace Actors.Permits;

/// <summary>Represents the permits that staff enter or import as accepted dossiers.</summary>
/// <remarks>
/// Their keys have no hyphen, which every key from a source has, so a source can neither replace nor delete them.
/// </remarks>
public static class ManualPermits
{
    /// <summary>The public check needs at least six digits.</summary>
    public const long MinNumber = 100_000;

    /// <summary>Spreadsheets and JavaScript round longer numbers.</summary>
    public const long MaxNumber = 999_999_999_999_999;

    internal const string KeyPrefix = "manual_";
    internal const string SampleKeyPrefix = "sample_";

    /// <summary>The labels of fields are French in the protocol of the public check.</summary>
    private const string PurposeLabel = "Objet";

    /// <summary>The department under which the monthly reports count these permits.</summary>
    public static DossierGroup Group { get; } = new("manual", "");

    public static string GetKey(long number) => $"{KeyPrefix}{number}";

    /// <summary>Returns the key of a sample permit, which passes no check and gets no certificate.</summary>
    public static string GetSampleKey(long number) => $"{SampleKeyPrefix}{number}";

    /// <summary>Returns whether a key belongs to a manual permit, which may be a sample.</summary>
    public static bool IsKey(string key) => key == GetKey(GetNumber(key)) || IsSampleKey(key);

    public static bool IsSampleKey(string key) => key == GetSampleKey(GetNumber(key));

    public static PermitEntry ToEntry(Dossier dossier) =>
        new(
            dossier.FirstName ?? "",
            dossier.LastName ?? "",
            dossier.BirthDate,
            dossier.Starts.GetValueOrDefault(),
            dossier.Ends.GetValueOrDefault(),
            dossier.Fields.FirstOrDefault(field => field.Label == PurposeLabel)?.Value,
            dossier.Siret,
            dossier.Reference
        )
        {
            Details = dossier.Details,
            Kind = dossier.Kind,
            Email = dossier.Email,
            Locale = dossier.Locale,
        };

    /// <summary>Returns the public fields other than the purpose. Only a permit that was a dossier's has any.</summary>
    public static ImmutableArray<DossierField> ListKeptFields(Dossier dossier) =>
        dossier.Fields.RemoveAll(field => field.Label == PurposeLabel);

    /// <summary>Adds what corrections must not change: the time for the reports, kept fields and check codes.</summary>
    internal static Dossier Complete(Dossier entered, StoredDossier? stored, DateTimeOffset now)
    {
        var old = stored?.Record;
        var needsCode = entered.BirthDate is { } born && stored?.FormerBirthDates.Contains(born) is true;
        var code = old?.CheckCode ?? (entered.BirthDate is null || needsCode ? PermitSecret.CreateCode() : null);
        var record = entered with
        {
            CheckCode = code,
            NeedsCheckCode = needsCode,
            Merged = old?.Merged ?? [],
            Fields = old is null ? entered.Fields : entered.Fields.AddRange(ListKeptFields(old)),
        };
        var issuedAt = old is null ? now : old.ProcessedAt;
        return IsSampleKey(record.Key) ? record : record with { Group = Group, ProcessedAt = issuedAt };
    }

    internal static Dossier ToDossier(string key, PermitEntry entry) =>
        new()
        {
            Key = IsKey(key) ? key : throw new ArgumentException("The key belongs to a source.", nameof(key)),
            Number = GetNumber(key),
            State = DossierState.Closed,
            Group = new DossierGroup("", ""),
            FirstName = entry.FirstName,
            LastName = entry.LastName,
            BirthDate = entry.BirthDate,
            Starts = entry.Starts,
            Ends = entry.Ends,
            Siret = entry.Siret,
            Details = entry.Details,
            Kind = entry.Kind,
            Reference = entry.Reference,
            Email = entry.Email,
            Locale = entry.Locale,
            Fields = entry.Purpose is { } purpose ? [new DossierField(PurposeLabel, purpose)] : [],
            AllowsLongPermit = true,
        };

    private static long GetNumber(string key)
    {
        var digits = key.AsSpan(key.LastIndexOf('_') + 1);
        return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
    }
}
