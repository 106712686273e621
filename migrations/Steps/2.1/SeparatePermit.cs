namespace Actors.Migrations;

/// <summary>A permit that staff entered or imported in version 2.0, which stored each term as a permit.</summary>
internal sealed record SeparatePermit
{
    /// <summary>The label of the field with the purpose.</summary>
    public const string PurposeLabel = "Objet";

    private const int MaxReferenceKeyLength = 40;

    public required string Key { get; init; }

    public required long Number { get; init; }

    public string FirstName { get; init; } = "";

    public string LastName { get; init; } = "";

    public DateOnly? BirthDate { get; init; }

    public DateOnly Starts { get; init; }

    public DateOnly Ends { get; init; }

    public string? Siret { get; init; }

    public string? Reference { get; init; }

    public string? CheckCode { get; init; }

    public string? Purpose { get; init; }

    /// <summary>Reads the column <c>record</c> of <c>permit_case</c>. Returns null if it is damaged.</summary>
    public static SeparatePermit? Read(byte[] record)
    {
        try
        {
            var document = JsonSerializer.Deserialize<Document>(record, JsonSerializerOptions.Web);
            if (document?.Case?.Deserialize<SeparatePermit>(JsonSerializerOptions.Web) is not { } permit)
            {
                return null;
            }

            var fields = document.Case["fields"].Deserialize<Field[]>(JsonSerializerOptions.Web) ?? [];
            return permit with { Purpose = Array.Find(fields, field => field.Label == PurposeLabel)?.Value };
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Ignores case and punctuation, and in a number also its leading zeros and what follows it.</summary>
    public string? GetReferenceKey()
    {
        if (Reference is null)
        {
            return null;
        }

        var number = Reference.Split('·')[0].Trim().Replace("n°", "", StringComparison.OrdinalIgnoreCase);
        var key = ComparisonKey.From(string.Concat(number.Select(ToAsciiDigit))).TrimStart('0');
        return key.Length <= MaxReferenceKeyLength && key.Any(char.IsAsciiDigit) ? key : ComparisonKey.From(Reference);
    }

    /// <remarks>Another purpose on some of the same days is a second permit, such as one for a second car.</remarks>
    public bool MayRenew(SeparatePermit earlier) =>
        HasHolderOf(earlier)
        && !Contains(earlier)
        && !earlier.Contains(this)
        && AreCompatible(Siret, earlier.Siret)
        && (HasPurposeOf(earlier) || Ends < earlier.Starts || earlier.Ends < Starts);

    public bool HasPurposeOf(SeparatePermit other) => AreCompatible(Purpose, other.Purpose);

    /// <summary>Returns this permit, with the values that it leaves empty taken from the one that it renews.</summary>
    public SeparatePermit CompleteFrom(SeparatePermit earlier) =>
        this with
        {
            FirstName = FirstName.Length == 0 && LastName == earlier.LastName ? earlier.FirstName : FirstName,
            BirthDate = BirthDate ?? earlier.BirthDate,
            Purpose = Purpose ?? earlier.Purpose,
            Siret = Siret ?? earlier.Siret,
        };

    private static char ToAsciiDigit(char character) =>
        char.IsDigit(character) ? (char)('0' + CharUnicodeInfo.GetDecimalDigitValue(character)) : character;

    private static bool AreCompatible(string? one, string? other) =>
        one is null || other is null || ComparisonKey.From(one) == ComparisonKey.From(other);

    private bool Contains(SeparatePermit other) => Starts <= other.Starts && other.Ends <= Ends;

    private bool HasHolderOf(SeparatePermit other) =>
        (BirthDate is null || other.BirthDate is null || BirthDate == other.BirthDate)
        && GetNameKey() == other.GetNameKey();

    private string GetNameKey() =>
        string.Concat(
            $"{FirstName} {LastName}".Split(' ', '-').Select(ComparisonKey.From).Order(StringComparer.Ordinal)
        );

    private sealed record Document(JsonObject? Case);

    private sealed record Field(string Label, string Value);
}
