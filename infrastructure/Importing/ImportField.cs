namespace Actors.Importing;

/// <summary>An attendee or member field, such as the email address, that can be imported from a column.</summary>
/// <param name="Name">The field's name in the API.</param>
/// <param name="Label">The field's name in the console.</param>
/// <param name="Headers">
/// The column headers that are recognised as this field, separated by commas, best match first.
/// </param>
public sealed record ImportField(string Name, LocalizableText Label, string Headers, bool IsDate = false)
{
    private readonly int _hashCode = Name.GetHashCode(StringComparison.Ordinal);

    /// <summary>The field's header in the attendance export, if it differs from <see cref="Label"/>.</summary>
    public LocalizableText? ExportHeader { get; init; }

    /// <summary>Rules for the wordings that <see cref="Headers"/> cannot list, best match first.</summary>
    public IReadOnlyList<Predicate<string>> HeaderRules { get; init; } = [];

    /// <summary>Whether the field can be read from a column that is also used for something else.</summary>
    public bool SharesColumn { get; init; }

    /// <summary>
    /// Whether the field is a credential that identifies a row on its own. It is read exactly and is shown masked.
    /// </summary>
    public bool IsSecret { get; init; }

    /// <summary>Whether the field is a number that names something, and so has no decimals or thousands.</summary>
    public bool IsIdentifier { get; init; }

    public bool IsCount { get; init; }

    /// <summary>Whether the field is a last day, for which a word such as "never" means that there is none.</summary>
    public bool IsEnd { get; init; }

    /// <summary>Whether the field's values are not stored, but say which rows are valid.</summary>
    public bool IsStatus { get; init; }

    /// <summary>Whether a row that has this field needs no name.</summary>
    public bool ReplacesName { get; init; }

    /// <summary>Whether a file with this field is likely to be the export of a ticket shop.</summary>
    public bool IsFromShop { get; init; }

    /// <summary>Whether a header that only ends in a known one counts, such as "Taxi licence number".</summary>
    public bool AllowsQualifier { get; init; }

    /// <summary>Whether a column without any value is still read, because its empty cells clear stored values.</summary>
    public bool CanBeEmptied { get; init; }

    public FieldContent Content { get; init; }

    public bool IsPartOfName => Content is FieldContent.Name or FieldContent.GivenName or FieldContent.Surname;

    /// <summary>Whether the field helps to name a holder, who can be a person or an organisation.</summary>
    public bool NamesHolder => Content is FieldContent.Holder or FieldContent.HolderGivenName || ReplacesName;

    /// <summary>Hashes only the name, because a field is looked up for every cell and its headers are long.</summary>
    public override int GetHashCode() => _hashCode;

    /// <summary>
    /// Returns the headers that are recognised as this field, best match first: <see cref="Headers"/>, and then the
    /// label and the export header in every language.
    /// </summary>
    public IEnumerable<string> GetKnownHeaders()
    {
        LocalizableText[] labels = [Label, ExportHeader ?? Label];
        var translations = labels.SelectMany(label => Languages.All.Select(language => language.Translate(label)));
        return Headers.Split(',').Union(translations, StringComparer.Ordinal);
    }
}
