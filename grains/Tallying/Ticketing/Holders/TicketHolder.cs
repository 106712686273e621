namespace Actors.Tallying.Ticketing;

/// <summary>
/// The person whom a ticket is for. This is the only code that reads a holder from a ticket's pairs, or writes one
/// into them. A missing value is an empty string.
/// </summary>
/// <param name="Email">The holder's own address, which may be invalid. See also <see cref="GetRecipient"/>.</param>
/// <param name="LatinName">The spelling in Latin letters that the holder gave for a name in another script.</param>
/// <remarks>
/// Scanners read names with <c>web/src/tallying/certificates/ticket-holder.ts</c>. Both run
/// <c>tests/holder/cases.json</c>.
/// </remarks>
public sealed record TicketHolder(PersonName Name, string Email, string Company, string LatinName)
{
    public static TicketHolder None { get; } = new(PersonName.FromFull(""), "", "", "");

    public bool HasName => Name.Full.Length > 0;

    /// <summary>
    /// Reads the full name from the data only, because scanners have nothing else and the metadata is private. For the
    /// other values, the metadata comes first.
    /// </summary>
    public static TicketHolder Read(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata)
    {
        var inData = new BestPairs(data);
        var inMetadata = new BestPairs(metadata);
        var name = ReadName(inData) ?? PersonName.FromFull(ReadLabel(inData, data));
        return new(
            Divide(name.Full, inMetadata) ?? name,
            ReadEmail(inData, inMetadata),
            ReadBesideName(HolderField.Company),
            ReadBesideName(HolderField.LatinName)
        );

        string ReadBesideName(HolderField field) =>
            inMetadata[field] ?? (inData[field] is { } value && value != name.Full ? value : "");
    }

    /// <summary>Reads only the <see cref="Email"/>.</summary>
    internal static string ReadEmail(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata) =>
        ReadEmail(new BestPairs(data), new BestPairs(metadata));

    /// <remarks>The address has a column of its own, and PostgreSQL rejects NUL.</remarks>
    private static string ReadEmail(BestPairs data, BestPairs metadata) =>
        (metadata[HolderField.Email] ?? data[HolderField.Email] ?? "").Replace("\0", "", StringComparison.Ordinal);

    /// <summary>Changes a holder. Null keeps a value, and an empty one removes it.</summary>
    /// <remarks>The data is in the QR code, so it changes only for another full name, or to remove a value.</remarks>
    public static (ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata) Write(
        ImmutableArray<TextPair> data,
        ImmutableArray<TextPair> metadata,
        PersonName? name = null,
        string? email = null,
        string? company = null,
        string? latinName = null
    )
    {
        // A new ticket has no old values to replace. The metadata alone cannot give it a name.
        var needsMetadata = !metadata.IsEmpty && (email ?? company ?? latinName) is not null;
        var current = data.IsEmpty && !needsMetadata ? None : Read(data, metadata);
        WriteValue(HolderField.Email, HolderKeys.Email, current.Email, email);
        WriteValue(HolderField.Company, HolderKeys.Company, current.Company, company);
        WriteValue(HolderField.LatinName, HolderKeys.LatinName, current.LatinName, latinName);
        if (name is null)
        {
            return (data, metadata);
        }

        if (name.Full != current.Name.Full)
        {
            data = Rename(data, current.Name.Full, name.Full);
        }

        metadata = metadata.SetField(HolderKeys.GivenName, name.Given);
        return (data, metadata.SetField(HolderKeys.Surname, name.Surname));

        void WriteValue(HolderField field, string key, string old, string? value)
        {
            if (value is "")
            {
                data = data.RemoveAll(pair => HolderKeys.GetField(pair) == field);
                metadata = metadata.RemoveAll(pair => HolderKeys.GetField(pair) == field);
            }
            else if (value is not null && value != old)
            {
                // The replaced value must not stay behind under another key.
                metadata = metadata.RemoveAll(pair =>
                    pair.Key != key && HolderKeys.GetField(pair) == field && pair.Value.Trim() == old
                );
                metadata = metadata.SetField(key, value);
            }
        }
    }

    /// <summary>Removes the pairs that are known to describe the holder, under any of their keys.</summary>
    public static ImmutableArray<TextPair> RemoveFrom(ImmutableArray<TextPair> pairs) =>
        pairs.RemoveAll(pair => HolderKeys.GetField(pair) is not (HolderField.None or HolderField.Label));

    /// <summary>Returns whether a pair holds a name or a part of one.</summary>
    public static bool IsName(TextPair pair) =>
        HolderKeys.GetField(pair)
            is HolderField.Name
                or HolderField.FullName
                or HolderField.GivenName
                or HolderField.Surname;

    /// <summary>Returns whether a pair holds this full name or a part of it.</summary>
    public static bool IsPartOfName(TextPair pair, string full) => IsName(pair) && Includes(full, pair.Value.Trim());

    /// <summary>The address that gets a ticket: the holder's, otherwise the buyer's, otherwise empty.</summary>
    /// <remarks>In SQL, this is <see cref="CertificateRow.RecipientSql"/>.</remarks>
    public static string GetRecipient(string? email, Booking? booking) =>
        string.IsNullOrEmpty(email) ? booking?.BuyerEmail ?? "" : email;

    /// <summary>The name to show: the holder's, otherwise the buyer's, otherwise the masked UUID.</summary>
    public string GetDisplayName(Guid certificate, string? buyerName)
    {
        if (HasName)
        {
            return Name.Full;
        }

        return string.IsNullOrEmpty(buyerName) ? new MaskedUuid(certificate).ToString() : buyerName;
    }

    /// <summary>
    /// Removes only the parts of the old name and the pairs that would be read into the new one. Any other pair can be
    /// another person's name, or the only copy of a surname.
    /// </summary>
    private static ImmutableArray<TextPair> Rename(ImmutableArray<TextPair> data, string old, string full)
    {
        if (data.IsEmpty)
        {
            return data.SetField(HolderKeys.Name, full);
        }

        data = RemoveParts(data, old).SetField(HolderKeys.Name, full);

        // Removing a pair can uncover the next best one for its field.
        for (var remaining = data.Length; remaining > 0; remaining--)
        {
            var read = ReadName(new BestPairs(data));
            if (read is null || read.Full == full.Trim())
            {
                break;
            }

            data = RemoveParts(data, read.Full);
        }

        return data;
    }

    private static ImmutableArray<TextPair> RemoveParts(ImmutableArray<TextPair> data, string full) =>
        data.RemoveAll(pair => pair.Key != HolderKeys.Name && IsPartOfName(pair, full));

    private static PersonName? ReadName(BestPairs data)
    {
        var name = data[HolderField.Name];
        var given = data[HolderField.GivenName];
        var surname = data[HolderField.Surname];
        if (name is not null && given is not null && IsSurname(name, given, surname))
        {
            return FromParts(given, name);
        }

        if (name is not null && surname is not null && IsGivenName(name, given, surname))
        {
            return FromParts(name, surname);
        }

        var full = name ?? data[HolderField.FullName] ?? JoinParts(given, surname);
        return full.Length == 0 ? null : Divide(full, data) ?? PersonName.FromFull(full);

        static PersonName FromParts(string first, string last) => new(first, last, JoinParts(first, last));
    }

    /// <summary>Joins the parts that a client has sent separately. They keep this order in every script.</summary>
    public static string JoinParts(string? given, string? surname) => $"{given} {surname}".Trim();

    private static bool IsSurname(string name, string given, string? surname) =>
        surname is null ? !Includes(name, given) : name == surname;

    /// <remarks>Several words are a full name, because a renamed ticket can still have the former surname.</remarks>
    private static bool IsGivenName(string name, string? given, string surname) =>
        given is null ? IsOneWord(name) && !Includes(name, surname) : name == given;

    /// <remarks>In a script without spaces, any name can have several words.</remarks>
    private static bool IsOneWord(string name) => name[0] < '\u3040' && !name.Contains(' ', StringComparison.Ordinal);

    private static bool Includes(string name, string part) =>
        PersonName.HasPart(name, part)
        || $" {NormaliseWords(name)} ".Contains($" {NormaliseWords(part)} ", StringComparison.Ordinal);

    private static string NormaliseWords(string name) =>
        string.Join(' ', name.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From));

    /// <summary>A ticket without a name goes by its title or else its first value, such as a number plate.</summary>
    private static string ReadLabel(BestPairs best, ImmutableArray<TextPair> data) =>
        best[HolderField.Label] ?? data.FirstOrDefault(CanBeLabel)?.Value.Trim() ?? "";

    private static bool CanBeLabel(TextPair pair) =>
        !TicketKeys.IsCategory(pair.Key)
        && !string.IsNullOrWhiteSpace(pair.Value)
        && HolderKeys.GetField(pair) is not HolderField.Salutation;

    /// <summary>
    /// Returns a name with its parts, or null. The parts count only while they make up the full name, because a client
    /// can correct the full name without knowing about them.
    /// </summary>
    private static PersonName? Divide(string full, BestPairs pairs)
    {
        // A key such as "nom" on its own often holds the full name.
        var given = pairs[HolderField.GivenName] ?? "";
        var surname = pairs[HolderField.Surname] ?? pairs[HolderField.Name] ?? "";
        var hasParts = given.Length > 0 || pairs.GetKey(HolderField.Surname) == HolderKeys.Surname;
        return hasParts && PersonName.MakeUp(full, given, surname) ? new(given, surname, full) : null;
    }

    /// <summary>The best pair for each field. The order of pairs does not count, as a QR code sorts them.</summary>
    private readonly struct BestPairs
    {
        private static readonly int s_fieldCount = Enum.GetValues<HolderField>().Length;

        private readonly TextPair?[] _pairs;

        public BestPairs(ImmutableArray<TextPair> pairs)
        {
            _pairs = new TextPair?[s_fieldCount];
            foreach (var pair in pairs)
            {
                var field = HolderKeys.GetField(pair);
                var counts = field is not HolderField.None && !string.IsNullOrWhiteSpace(pair.Value);
                if (counts && (_pairs[(int)field] is not { } other || IsBetter(pair, other)))
                {
                    _pairs[(int)field] = pair;
                }
            }
        }

        public string? this[HolderField wanted] => _pairs[(int)wanted]?.Value.Trim();

        public string? GetKey(HolderField wanted) => _pairs[(int)wanted]?.Key;

        private static bool IsBetter(TextPair pair, TextPair other)
        {
            var difference = HolderKeys.Match(pair).Rank - HolderKeys.Match(other).Rank;
            return difference == 0 ? string.CompareOrdinal(pair.Key, other.Key) < 0 : difference < 0;
        }
    }
}
