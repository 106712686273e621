namespace Actors.Permits;

/// <summary>The rules for an office's kinds of permit.</summary>
public static class PermitKinds
{
    /// <summary>Selects the permits without a kind where a kind's ID is expected.</summary>
    public const string NoneId = "none";

    public const int MaxCount = 100;
    public const int MaxNameLength = 100;

    private const int MaxMonths = 1_200;
    private const int MaxDays = 3_660;

    internal static LocalizableText TooMany { get; } = Translatable("You can have at most {max} kinds.", MaxCount);

    public static PermitKind? Find(this IEnumerable<PermitKind> kinds, string? id) =>
        kinds.FirstOrDefault(kind => kind.Id == id);

    /// <summary>Returns the name of a kind, or null if the office does not have it.</summary>
    public static string? FindName(this IEnumerable<PermitKind> kinds, string? id) => kinds.Find(id)?.Name;

    /// <summary>Returns whether a filter, which is a kind's ID, <see cref="NoneId"/> or null, shows a permit.</summary>
    public static bool IsOfKind(this Dossier record, string? filter) =>
        filter is null || filter == (record.GetKindId() ?? NoneId);

    /// <summary>Returns whether two entries can be of one permit. One without a kind fits any.</summary>
    public static bool AreCompatible(PermitEntry one, PermitEntry other) =>
        one.Kind is null || other.Kind is null || one.Kind == other.Kind;

    /// <summary>Returns the removed kind of this name as it was, or else a kind with an unused ID.</summary>
    public static PermitKind Create(string name, IReadOnlyList<PermitKind> existing)
    {
        if (existing.FirstOrDefault(kind => kind.IsRemoved && NameKey.AreSame(kind.Name, name)) is { } removed)
        {
            return removed with { IsRemoved = false };
        }

        var stem = OfficeDetails.CreateId(name);
        var id = stem;
        for (var suffix = 2; id is NoneId or DossierKind.Id || existing.Find(id) is not null; suffix++)
        {
            id = $"{stem}{suffix}";
        }

        return new(id, name);
    }

    /// <summary>Adds a kind, or replaces the one with its ID.</summary>
    public static ImmutableArray<PermitKind> Put(this ImmutableArray<PermitKind> kinds, PermitKind kind) =>
        kinds.Find(kind.Id) is { } old ? kinds.Replace(old, kind) : kinds.Add(kind);

    /// <summary>Returns why an office cannot have a kind beside its others, with the name of the field, or null.</summary>
    public static (string Field, LocalizableText Text)? FindError(PermitKind kind, IReadOnlyList<PermitKind> existing)
    {
        var name = kind.Name;
        var others = existing.Where(other => other.Id != kind.Id).ToList();
        bool[] lengths = [kind.Months is not null, kind.Days is not null, kind.HasNoEnd];
        return kind switch
        {
            _ when name.Length > MaxNameLength || !TextRules.IsValidName(name) || !name.Any(char.IsLetterOrDigit) => (
                "name",
                Translatable("A kind needs a name of at most {max} characters.", MaxNameLength)
            ),
            _ when others.Exists(other => NameKey.AreSame(other.Name, name)) => (
                "name",
                Translatable("There already is a kind named “{name}”.", name)
            ),
            _ when others.Count >= MaxCount => ("name", TooMany),
            { Id: DossierKind.Id } when lengths.Contains(value: true) || kind.ReminderText is not null => (
                "id",
                Translatable("Dossiers get their dates from their source, so their kind has only a name.")
            ),
            _ when lengths.Count(isGiven => isGiven) > 1 => (
                "months",
                Translatable("Choose only one of months, days and no end.")
            ),
            { Months: < 1 or > MaxMonths } => ("months", Translatable("Enter a length from 1 to {max}.", MaxMonths)),
            { Days: < 1 or > MaxDays } => ("days", Translatable("Enter a length from 1 to {max}.", MaxDays)),
            _ => null,
        };
    }
}
