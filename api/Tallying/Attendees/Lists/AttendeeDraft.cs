namespace Actors.Api.Tallying.Attendees;

/// <summary>
/// The fields of an attendee while staff add or edit them. Only the fields that were changed are written, so all others
/// keep their key, position and exact value.
/// </summary>
public sealed class AttendeeDraft
{
    private readonly ImmutableArray<TextPair> _data;
    private readonly ImmutableArray<TextPair> _metadata;
    private readonly PersonName _storedName;
    private readonly string _storedEmail;
    private readonly Booking? _booking;

    /// <param name="stored">The ticket to edit, or null for a new attendee.</param>
    /// <param name="eventKeys">The metadata keys to offer even if this ticket has no value for them.</param>
    /// <param name="offersCompany">Whether to offer the company if this ticket has none.</param>
    public AttendeeDraft(CertificateInfo? stored, IEnumerable<string>? eventKeys = null, bool offersCompany = true)
    {
        _data = stored?.Data ?? [];
        _metadata = stored?.Metadata ?? [];
        _booking = stored?.Booking;
        var holder = TicketHolder.Read(_data, _metadata);
        _storedName = holder.Name;
        _storedEmail = holder.Email;
        FullName = _storedName.Full;
        GivenName = _storedName.Given;
        Surname = _storedName.Surname;

        var nameValue = _data.FirstOrDefault(pair => pair.Key == HolderKeys.Name)?.Value ?? "";
        HasNameFields = FullName == nameValue.Trim();
        IsNameSplit = FullName.Length == 0 || GivenName.Length > 0 || Surname.Length > 0;
        NeedsName = stored is null || (stored.Barcodes is not { Length: > 0 } && FullName.Length > 0);

        string[] nameParts = HasNameFields ? [HolderKeys.GivenName, HolderKeys.Surname] : [];
        var otherKeys = _metadata.Select(pair => pair.Key).Except(nameParts);
        var ownKeys = ListUsualKeys(holder)
            .Where(key => offersCompany || key != HolderKeys.Company)
            .Union(otherKeys)
            .ToList();
        var missingKeys = (eventKeys ?? [])
            .Except([.. ownKeys, .. _data.Select(pair => pair.Key)], StringComparer.OrdinalIgnoreCase)
            .Where(key =>
                key.Length <= CertificateLimits.MaxKeyLength
                && !HolderKeys.HasOwnEquivalent(key)
                && !TicketKeys.IsReference(key)
            );
        var metadataKeys = ownKeys.Concat(missingKeys);
        var dataFields = _data
            .Where(pair => !HasNameFields || !TicketHolder.IsPartOfName(pair, _storedName.Full))
            .Select(pair => new DraftField(IsData: true, pair.Key, pair.Value));
        var metadataFields = metadataKeys.Select(key => new DraftField(
            IsData: false,
            key,
            _metadata.FirstOrDefault(pair => pair.Key == key)?.Value ?? ""
        ));
        Fields = [.. dataFields, .. metadataFields];
    }

    /// <summary>
    /// Whether the name is edited through the name properties. If an API client stores it under keys of its own, such
    /// as <c>first_name</c>, those keys are in <see cref="Fields"/> instead.
    /// </summary>
    public bool HasNameFields { get; }

    /// <summary>Whether the name is edited as a given name and a surname, instead of as a whole.</summary>
    public bool IsNameSplit { get; private set; }

    /// <summary>A ticket with another shop's barcode, or one that was created without a name, needs none.</summary>
    public bool NeedsName { get; }

    /// <summary>The full name before the edit, or an empty string.</summary>
    public string StoredName => _storedName.Full;

    public string FullName { get; set; }

    public string GivenName { get; set; }

    public string Surname { get; set; }

    /// <summary>The fields other than the name.</summary>
    public IReadOnlyList<DraftField> Fields { get; }

    /// <summary>Whether the edits seem to give the ticket to another person, who needs a code of their own.</summary>
    public bool NamesAnotherPerson
    {
        get
        {
            var (data, metadata) = ApplyEdits();
            var next = TicketHolder.Read(data, metadata);
            var current = new TicketOwner(_storedName.Full, _storedEmail, _booking);
            return HolderChangeRules.IsAnotherPerson(current, new(next.Name.Full, next.Email, _booking));
        }
    }

    /// <summary>
    /// Starts the draft of a ticket's next holder. It keeps what a transfer keeps, and offers the event's own fields
    /// without their values, which could describe the former holder.
    /// </summary>
    public static AttendeeDraft ForTransfer(CertificateInfo ticket, bool offersCompany = true) =>
        new(ticket.WithoutPerson(), TicketHolder.RemoveFrom(ticket.Metadata).Select(pair => pair.Key), offersCompany);

    /// <summary>Suggests a given name and a surname for a name that was never split.</summary>
    public void SplitName()
    {
        var name = FullName.Trim();
        var lastSpace = name.LastIndexOf(' ');
        GivenName = lastSpace < 0 ? name : name[..lastSpace];
        Surname = lastSpace < 0 ? "" : name[(lastSpace + 1)..];
        IsNameSplit = true;
    }

    /// <summary>Returns the data and metadata to save.</summary>
    /// <exception cref="ProblemException">The attendee needs a name and has none.</exception>
    public (ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata) Build()
    {
        var (data, metadata) = ApplyEdits();
        var hasName = HasNameFields ? data.Any(TicketHolder.IsName) : TicketHolder.Read(data, metadata).HasName;
        if (NeedsName && !hasName)
        {
            throw new ProblemException(Problem.Invalid, Translatable("Enter a name."));
        }

        return (data, metadata);
    }

    /// <summary>Returns the keys that every form offers, except for a value that is stored under another key.</summary>
    private IEnumerable<string> ListUsualKeys(TicketHolder holder)
    {
        (string Key, string Value)[] usual =
        [
            (HolderKeys.Company, holder.Company),
            (HolderKeys.Email, holder.Email),
            (TicketKeys.Reference, TicketKeys.ReadReference(_metadata)),
            (HolderKeys.LatinName, holder.LatinName),
        ];
        return usual
            .Where(entry => entry.Value.Length == 0 || _metadata.Any(pair => pair.Key == entry.Key))
            .Select(entry => entry.Key);
    }

    private (ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata) ApplyEdits()
    {
        var data = _data;
        var metadata = _metadata;
        var arePartsChanged = GivenName != _storedName.Given || Surname != _storedName.Surname;
        if (HasNameFields && IsNameSplit && arePartsChanged)
        {
            (data, metadata) = TicketHolder.Write(data, metadata, new(GivenName.Trim(), Surname.Trim(), JoinName()));
        }
        else if (HasNameFields && FullName != _storedName.Full)
        {
            (data, metadata) = TicketHolder.Write(data, metadata, PersonName.FromFull(FullName.Trim()));
        }

        // Removing only the edited pair would uncover an older address under another key.
        if (Fields.Any(ClearsAddress))
        {
            (data, metadata) = TicketHolder.Write(data, metadata, email: "");
        }

        foreach (var changed in Fields.Where(candidate => candidate.Value != candidate.Stored))
        {
            if (changed.IsData)
            {
                data = data.SetField(changed.Key, changed.Value.Trim());
            }
            else
            {
                metadata = metadata.SetField(changed.Key, changed.Value.Trim());
            }
        }

        return (data, metadata);
    }

    private bool ClearsAddress(DraftField edited) =>
        !edited.IsData
        && string.IsNullOrWhiteSpace(edited.Value)
        && _storedEmail.Length > 0
        && edited.Stored.Trim() == _storedEmail
        && HolderKeys.GetField(new TextPair(edited.Key, edited.Stored)) is HolderField.Email;

    /// <summary>Joins the parts. A stored name that begins with its surname keeps that order.</summary>
    private string JoinName()
    {
        var (given, surname, full) = _storedName;
        var isSurnameFirst = surname.Length > 0 && given != surname && full == $"{surname} {given}";
        return isSurnameFirst ? $"{Surname.Trim()} {GivenName.Trim()}".Trim() : PersonName.Join(GivenName, Surname);
    }

    /// <param name="IsData">Whether the field is part of the QR code, instead of the metadata.</param>
    /// <param name="Stored">The value before the edit, or an empty string.</param>
    public sealed record DraftField(bool IsData, string Key, string Stored)
    {
        public string Value { get; set; } = Stored;
    }
}
