namespace Actors.Permits;

/// <summary>The values of a permit that has no dossier source. A text can have 200 characters.</summary>
public sealed record PermitRequest
{
    private bool _hasEmail;
    private bool _hasLocale;
    private bool _hasKind;

    /// <summary>The number for the public check, of 6 to 15 digits. Omit it to have one assigned.</summary>
    public long? Number { get; set; }

    public string? FirstName { get; set; }

    /// <summary>The holder's surname, or the name of an organisation. Required.</summary>
    public string? LastName { get; set; }

    /// <summary>The holder's date of birth, which the public check asks for. Omit it to get a check code.</summary>
    public DateOnly? BirthDate { get; set; }

    /// <summary>The holder's email address, for a reminder before the permit expires. It is never public.</summary>
    /// <remarks>A correction that omits it keeps the stored value.</remarks>
    public string? Email
    {
        get;
        set
        {
            field = value;
            _hasEmail = true;
        }
    }

    /// <summary>The code of the language of the holder's sheet and reminders, or null for the default.</summary>
    /// <remarks>A correction that omits it keeps the stored value.</remarks>
    public string? Locale
    {
        get;
        set
        {
            field = value;
            _hasLocale = true;
        }
    }

    /// <summary>The ID of the permit's kind, or null for none.</summary>
    /// <remarks>A correction that omits it keeps the stored value.</remarks>
    public string? Kind
    {
        get;
        set
        {
            field = value;
            _hasKind = true;
        }
    }

    /// <summary>The first valid day. Required.</summary>
    public DateOnly? Starts { get; set; }

    /// <summary>The last valid day. Required unless the kind has a usual length or no end.</summary>
    public DateOnly? Ends { get; set; }

    /// <summary>What the permit allows. The public check shows it.</summary>
    public string? Purpose { get; set; }

    /// <summary>The employer's SIRET, of 14 digits. The public check shows it.</summary>
    public string? Siret { get; set; }

    /// <summary>The office's own identifier. The public check accepts it, but never shows it.</summary>
    public string? Reference { get; set; }

    /// <summary>Confirms the permit although another one has its holder or reference on some of its days.</summary>
    public bool AllowsDuplicate { get; set; }

    /// <summary>
    /// In a correction, whether the values are those of a new holder, or of the same person. Omit it to have the names
    /// compared. A new holder gets a new link, and none of the values that are omitted.
    /// </summary>
    public bool? IsNewHolder { get; set; }

    /// <summary>The values of the office's own details, by ID. A correction that omits this keeps them all.</summary>
    public IReadOnlyDictionary<string, string>? Details { get; set; }

    /// <summary>Fills in the stored kind if it was omitted. Unlike the other values, it stays for a new holder.</summary>
    public PermitRequest KeepKind(string? kind) => _hasKind ? this : this with { Kind = kind };

    /// <summary>Fills in the stored values that were omitted, so that a client need not know of them.</summary>
    public PermitRequest KeepOmitted(string? email, string? locale, IReadOnlyDictionary<string, string> details) =>
        this with
        {
            Email = _hasEmail ? Email : email,
            Locale = _hasLocale ? Locale : locale,
            Details = Details ?? details,
        };
}
