namespace Actors.Permits;

/// <summary>
/// Parses a dossier in the format of ds-aggregator's Kinto bucket. Missing, mistyped and invalid values are recorded
/// in <see cref="Dossier.Faults"/>. A JSON object is rejected only if it has no valid key.
/// </summary>
internal sealed class DossierReader(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
{
    private const int MaxKeyLength = 64;
    private const int MaxAddresses = 50;
    private const int MaxMessages = 64;
    private const int MaxShortTextLength = 32;

    /// <summary>
    /// The form fields that a validity check returns besides names and dates, as in the legacy back office.
    /// </summary>
    private static readonly string[] s_publicFields =
    [
        "Lieu de naissance",
        "Nationalité",
        "Type de contrat",
        "Emploi occupé",
        "Nombre d'heures",
    ];

    private static readonly Dictionary<string, DossierState> s_states = new()
    {
        [NameKey.From("initiated")] = DossierState.Initiated,
        [NameKey.From("received")] = DossierState.Received,
        [NameKey.From("closed")] = DossierState.Closed,
        [NameKey.From("refused")] = DossierState.Refused,
        [NameKey.From("without_continuation")] = DossierState.WithoutContinuation,
    };

    private readonly TimeZoneInfo _zone = organisation.Value.Zone;

    public static bool IsKey(string text) =>
        text.Length is > 2 and <= MaxKeyLength
        && text.IndexOf('-', StringComparison.Ordinal) is > 0 and var dash
        && dash < text.Length - 1
        && text.All(IsIdCharacter);

    /// <summary>Returns the parsed dossier, or the reason why the record was rejected.</summary>
    public (Dossier? Record, string? Problem) Read(JsonElement record)
    {
        if (record.ValueKind is not JsonValueKind.Object)
        {
            return (null, "The record is not a JSON object.");
        }

        var faults = new DossierFaults();
        var source = new SourceValue(record, "", faults);
        if (source["ds_key"].Text(MaxKeyLength) is not { } key || !IsKey(key))
        {
            return (null, "ds_key is missing or invalid. Use a key such as 123-456789.");
        }

        var metadata = source["metadata"];
        var data = source["ds_data"];
        var group = metadata["group"];
        var isIntroduction = NameKey.AreSame(group["type"].Text(MaxShortTextLength) ?? "", "introduction");
        var form = new DossierForm(data["champs"], faults);
        var decision = new DossierForm(data["champs_private"], faults);
        var dossier = new Dossier
        {
            Key = key,
            SourceId = source["id"].Text(MaxKeyLength),
            Number = data["id"].Number() ?? ParseNumberFromKey(key),
            State = ParseState(metadata["state"].Text(MaxShortTextLength), faults),
            Group = new DossierGroup(
                group["id"].Text(MaxShortTextLength) is { } id && id.All(IsIdCharacter) ? id : "",
                group["label"].Text() ?? ""
            ),
            IsIntroduction = isIntroduction,
            CreatedAt = metadata["created_at"].Time(_zone),
            InitiatedAt = metadata["initiated_at"].Time(_zone),
            ReceivedAt = metadata["received_at"].Time(_zone),
            ProcessedAt = metadata["processed_at"].Time(_zone),
            UpdatedAt = metadata["updated_at"].Time(_zone),
            Siret = data["etablissement"]["siret"].Text(MaxShortTextLength),
            FirstName = form.GetText("Prénom"),
            LastName = form.GetText("Nom"),
            BirthDate = form.GetDate("Date de naissance", _zone),
            Nationality = form.GetText("Nationalité"),
            Starts = isIntroduction ? null : decision.GetDate("Date de début APT", _zone),
            Ends = isIntroduction ? null : decision.GetDate("Date de fin APT", _zone),
            Fields =
            [
                .. s_publicFields
                    .Where(label => form.GetText(label) is not null)
                    .Select(label => new DossierField(label, form.GetText(label)!)),
            ],
            Messages = ReadMessages(data["commentaires"]),
            Email = data["email"].Text(),
            Instructors = ReadAddresses(data["instructeurs"]),
            InstructorsHistory = ReadAddresses(metadata["instructors_history"]),
        };
        foreach (var fault in FindMissingValues(dossier))
        {
            faults.Add(fault);
        }

        return (dossier with { Faults = faults.ToImmutable() }, null);
    }

    private static bool IsIdCharacter(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '-' or '_';

    private static long? ParseNumberFromKey(string key) =>
        long.TryParse(
            key.AsSpan(key.LastIndexOf('-') + 1),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : null;

    private static ImmutableArray<string> ReadAddresses(SourceValue list) =>
        [
            .. list.Items()
                .Select(item => item.Text())
                .OfType<string>()
                .Where(text => text.Length > 0)
                .Distinct()
                .Take(MaxAddresses),
        ];

    private static DossierState ParseState(string? text, DossierFaults faults)
    {
        if (!s_states.TryGetValue(NameKey.From(text ?? ""), out var state))
        {
            faults.Add(text is null ? "metadata.state manque" : $"metadata.state est « {text} », un état inconnu");
        }

        return state;
    }

    /// <summary>
    /// Returns a fault for each missing value that an alert rule, a report or a validity check needs.
    /// </summary>
    private static IEnumerable<string> FindMissingValues(Dossier dossier) =>
        new (bool IsMissing, string Fault)[]
        {
            (
                dossier is { State: DossierState.Initiated, InitiatedAt: null },
                "metadata.initiated_at manque : le délai de construction n'est pas surveillé"
            ),
            (
                dossier is { State: DossierState.Received, ReceivedAt: null },
                "metadata.received_at manque : le délai d'instruction n'est pas surveillé"
            ),
            (
                dossier
                    is {
                        State: DossierState.Closed or DossierState.Refused or DossierState.WithoutContinuation,
                        ProcessedAt: null
                    },
                "metadata.processed_at manque : le dossier n'est dans aucun rapport mensuel"
            ),
            (
                dossier is { State: DossierState.Closed, BirthDate: null },
                "« Date de naissance » manque : l'autorisation ne peut pas être vérifiée"
            ),
            (dossier.Group.Id.Length == 0, "metadata.group.id manque : le dossier n'est à aucun groupe"),
        }
            .Where(check => check.IsMissing)
            .Select(check => check.Fault);

    /// <summary>Parses the comments and merges consecutive messages from the same side.</summary>
    private ImmutableArray<DossierMessages> ReadMessages(SourceValue comments)
    {
        var messages = new List<(DateTimeOffset At, bool IsFromStaff)>();
        foreach (var comment in comments.Items())
        {
            var sender = comment["email"].Text()?.Trim() ?? "";
            if (
                !options.Value.SystemSenders.Contains(sender, StringComparer.OrdinalIgnoreCase)
                && comment["created_at"].Time(_zone) is { } at
            )
            {
                var isStaffAddress = options.Value.StaffDomains.Any(domain =>
                    sender.EndsWith(domain, StringComparison.OrdinalIgnoreCase)
                );
                messages.Add((at, isStaffAddress));
            }
        }

        var sequences = new List<DossierMessages>();
        foreach (var (at, isFromStaff) in messages.OrderBy(message => message.At))
        {
            if (sequences is [.., var last] && last.IsOurs == isFromStaff)
            {
                sequences[^1] = last with { Last = at };
            }
            else
            {
                sequences.Add(new DossierMessages(isFromStaff, at, at));
            }
        }

        return [.. sequences.TakeLast(MaxMessages)];
    }
}

/// <summary>Collects up to 20 distinct data errors of a dossier, worded in French for staff.</summary>
internal sealed class DossierFaults
{
    private const int MaxCount = 20;
    private const int MaxLength = 200;
    private readonly List<string> _faults = [];

    public void Add(string fault)
    {
        var text = fault.Length <= MaxLength ? fault : fault[..MaxLength] + "…";
        if (_faults.Count < MaxCount && !_faults.Contains(text))
        {
            _faults.Add(text);
        }
    }

    public ImmutableArray<string> ToImmutable() => [.. _faults];
}

/// <summary>
/// Reads an untrusted JSON value leniently. A missing value is read as null. A value of the wrong type is read as null
/// and recorded as a fault.
/// </summary>
/// <param name="Name">The name of the value in fault messages.</param>
internal readonly record struct SourceValue(JsonElement Json, string Name, DossierFaults Faults)
{
    private const int MaxTextLength = 250;

    /// <summary>1 January 2200 in Unix milliseconds. Later timestamps are invalid.</summary>
    private const long MaxUnixMilliseconds = 7_258_118_400_000;

    /// <summary>Gets a property of this JSON object.</summary>
    public SourceValue this[string name]
    {
        get
        {
            if (Json.ValueKind is not JsonValueKind.Object)
            {
                AddFault("n'est pas un objet");
                return new(default, name, Faults);
            }

            var hasValue = Json.TryGetProperty(name, out var member) && member.ValueKind is not JsonValueKind.Null;
            return new(hasValue ? member : default, name, Faults);
        }
    }

    /// <summary>Returns the elements of this JSON array.</summary>
    public IEnumerable<SourceValue> Items()
    {
        if (Json.ValueKind is not JsonValueKind.Array)
        {
            AddFault("n'est pas une liste");
            return [];
        }

        var element = this with { Name = $"{Name} a un élément qui" };
        return Json.EnumerateArray().Select(item => element with { Json = item });
    }

    /// <summary>Returns the value as text, truncated to a maximum length. Numbers and Booleans are converted.</summary>
    public string? Text(int max = MaxTextLength)
    {
        try
        {
            var text = Json.ValueKind switch
            {
                JsonValueKind.String => Json.GetString()!.Replace("\0", "", StringComparison.Ordinal),
                JsonValueKind.Number => Json.GetRawText(),
                JsonValueKind.True => "oui",
                JsonValueKind.False => "non",
                _ => Fault<string>("n'est pas un texte"),
            };
            return text?[..Math.Min(text.Length, max)];
        }
        catch (InvalidOperationException)
        {
            // GetString throws if the string contains an unpaired surrogate.
            return Fault<string>("n'est pas de l'Unicode");
        }
    }

    /// <summary>Parses a non-negative integer from a JSON number or a string of digits.</summary>
    public long? Number() =>
        long.TryParse(Text(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : Fault<long?>("n'est pas un nombre entier");

    /// <summary>Parses a timestamp given in Unix milliseconds, in ISO 8601 or as day/month/year.</summary>
    public DateTimeOffset? Time(TimeZoneInfo zone)
    {
        var text = Text();
        if (
            long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            && milliseconds is > 0 and < MaxUnixMilliseconds
        )
        {
            return DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);
        }

        return
            Json.ValueKind is JsonValueKind.String
            && Times.TryParse(
                text,
                zone,
                out var time,
                "d/M/yyyy",
                "d/M/yyyy H:mm",
                "d/M/yyyy H:mm:ss",
                "yyyy-MM-dd HH:mm:ss K"
            )
            && time?.Year is > 1970 and < 2200
            ? time
            : Fault<DateTimeOffset?>($"est « {text} », qui n'est pas une date");
    }

    /// <summary>Records a fault and returns the default value.</summary>
    private T? Fault<T>(string description)
    {
        AddFault(description);
        return default;
    }

    /// <summary>Records a fault, unless the value is missing.</summary>
    private void AddFault(string description)
    {
        if (Json.ValueKind is not JsonValueKind.Undefined)
        {
            Faults.Add($"{Name} {description}");
        }
    }
}

/// <summary>
/// Looks up form fields by normalized label (see <see cref="NameKey"/>). If a label is repeated, the first non-empty
/// value wins.
/// </summary>
internal sealed class DossierForm
{
    private static readonly string[] s_dateFormats = ["yyyy-MM-dd", "d/M/yyyy"];

    private readonly Dictionary<string, string?> _values = [];
    private readonly DossierFaults _faults;

    public DossierForm(SourceValue fields, DossierFaults faults)
    {
        _faults = faults;
        foreach (var field in fields.Items())
        {
            if (
                field["type_de_champ"]["libelle"].Text() is { } label
                && field["value"].Text()?.Trim() is { Length: > 0 } value
                && !_values.TryAdd(NameKey.From(label), value)
            )
            {
                faults.Add($"« {label} » est là deux fois : la première compte");
            }
        }
    }

    /// <summary>Returns the field's value, or null if it is missing or empty.</summary>
    public string? GetText(string label) => _values.GetValueOrDefault(NameKey.From(label));

    public DateOnly? GetDate(string label, TimeZoneInfo zone)
    {
        // Some date fields contain a full timestamp.
        var text = GetText(label);
        if (
            Times.TryParse(text, zone, out var time)
            && time?.Year < 2200
            && zone.ToLocalTime(time.Value) is { TimeOfDay.Ticks: 0 } midnight
        )
        {
            // JavaScript serializes local midnight in UTC, which falls on the previous day.
            return DateOnly.FromDateTime(midnight);
        }

        if (
            DateOnly.TryParseExact(text?.Split('T', ' ')[0], s_dateFormats, out var day)
            && day.Year is >= 1900 and < 2200
        )
        {
            return day;
        }

        if (text is not null)
        {
            _faults.Add($"« {label} » est « {text} », qui n'est pas une date");
        }

        return null;
    }
}

/// <summary>Builds links to dossiers on demarches-simplifiees.fr.</summary>
internal static class DossierLinks
{
    /// <summary>Returns the URL of a dossier. The key is escaped because it comes from an untrusted source.</summary>
    /// <param name="key">The dossier's key, <c>{procedure}-{dossier}</c>.</param>
    public static string GetUrl(string key)
    {
        var dash = key.LastIndexOf('-');
        var procedure = Uri.EscapeDataString(key[..Math.Max(dash, 0)]);
        var dossier = Uri.EscapeDataString(key[(dash + 1)..]);
        return $"https://www.demarches-simplifiees.fr/procedures/{procedure}/dossiers/{dossier}";
    }
}
