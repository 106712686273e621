namespace Actors.Permits;

/// <summary>
/// Reads a dossier as ds-aggregator and its Kinto bucket have it. Whatever is missing, of another type or cannot be is a
/// fault that the dossier keeps; only one without a key is refused.
/// </summary>
internal sealed class DossierReader(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
{
    private const int MaxKey = 64;
    private const int MaxPeople = 50;
    private const int MaxMessages = 64;
    private const int MaxPart = 32;

    /// <summary>What a check shows besides names and days (seed 002).</summary>
    private static readonly string[] s_shown =
    [
        "Lieu de naissance",
        "Nationalité",
        "Type de contrat",
        "Emploi occupé",
        "Nombre d'heures",
    ];

    private static readonly Dictionary<string, DossierState> s_states = new()
    {
        [NameKey.Of("initiated")] = DossierState.Initiated,
        [NameKey.Of("received")] = DossierState.Received,
        [NameKey.Of("closed")] = DossierState.Closed,
        [NameKey.Of("refused")] = DossierState.Refused,
        [NameKey.Of("without_continuation")] = DossierState.WithoutContinuation,
    };

    private readonly TimeZoneInfo _zone = organisation.Value.Zone;

    public static bool IsKey(string text) =>
        text.Length is > 2 and <= MaxKey
        && text.IndexOf('-', StringComparison.Ordinal) is > 0 and var dash
        && dash < text.Length - 1
        && text.All(IsOfId);

    /// <summary>The dossier, or why there is none.</summary>
    public (Dossier? Record, string? Problem) Read(JsonElement record)
    {
        if (record.ValueKind is not JsonValueKind.Object)
        {
            return (null, "It is no JSON object.");
        }

        var faults = new DossierFaults();
        var source = new SourceValue(record, "", faults);
        if (source["ds_key"].Text(MaxKey) is not { } key || !IsKey(key))
        {
            return (null, "ds_key is missing, or not such as 123-456789.");
        }

        var (metadata, data) = (source["metadata"], source["ds_data"]);
        var group = metadata["group"];
        var isIntroduction = NameKey.AreSame(group["type"].Text(MaxPart) ?? "", "introduction");
        var (form, decision) = (
            new DossierForm(data["champs"], faults),
            new DossierForm(data["champs_private"], faults)
        );
        var read = new Dossier
        {
            Key = key,
            SourceId = source["id"].Text(MaxKey),
            Number = data["id"].Number() ?? NumberIn(key),
            State = StateOf(metadata["state"].Text(MaxPart), faults),
            Group = new DossierGroup(
                group["id"].Text(MaxPart) is { } id && id.All(IsOfId) ? id : "",
                group["label"].Text() ?? ""
            ),
            IsIntroduction = isIntroduction,
            CreatedAt = metadata["created_at"].Time(_zone),
            InitiatedAt = metadata["initiated_at"].Time(_zone),
            ReceivedAt = metadata["received_at"].Time(_zone),
            ProcessedAt = metadata["processed_at"].Time(_zone),
            UpdatedAt = metadata["updated_at"].Time(_zone),
            Siret = data["etablissement"]["siret"].Text(MaxPart),
            FirstName = form.Text("Prénom"),
            LastName = form.Text("Nom"),
            BirthDate = form.Day("Date de naissance", _zone),
            Nationality = form.Text("Nationalité"),
            Starts = isIntroduction ? null : decision.Day("Date de début APT", _zone),
            Ends = isIntroduction ? null : decision.Day("Date de fin APT", _zone),
            Fields =
            [
                .. s_shown
                    .Where(label => form.Text(label) is not null)
                    .Select(label => new DossierField(label, form.Text(label)!)),
            ],
            Messages = Messages(data["commentaires"]),
            Email = data["email"].Text(),
            Instructors = People(data["instructeurs"]),
            InstructorsHistory = People(metadata["instructors_history"]),
        };
        foreach (var fault in Lacks(read))
        {
            faults.Add(fault);
        }

        return (read with { Faults = faults.ToImmutable() }, null);
    }

    private static bool IsOfId(char character) => char.IsAsciiLetterOrDigit(character) || character is '-' or '_';

    private static long? NumberIn(string key) =>
        long.TryParse(
            key.AsSpan(key.LastIndexOf('-') + 1),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : null;

    private static ImmutableArray<string> People(SourceValue list) =>
        [
            .. list.Items()
                .Select(item => item.Text())
                .OfType<string>()
                .Where(text => text.Length > 0)
                .Distinct()
                .Take(MaxPeople),
        ];

    private static DossierState StateOf(string? text, DossierFaults faults)
    {
        if (!s_states.TryGetValue(NameKey.Of(text ?? ""), out var state))
        {
            faults.Add(text is null ? "metadata.state manque" : $"metadata.state est « {text} », un état inconnu");
        }

        return state;
    }

    /// <summary>What each rule needs.</summary>
    private static IEnumerable<string> Lacks(Dossier read) =>
        new (bool IsSo, string Fault)[]
        {
            (
                read is { State: DossierState.Initiated, InitiatedAt: null },
                "metadata.initiated_at manque : le délai de construction n'est pas surveillé"
            ),
            (
                read is { State: DossierState.Received, ReceivedAt: null },
                "metadata.received_at manque : le délai d'instruction n'est pas surveillé"
            ),
            (
                read
                    is {
                        State: DossierState.Closed or DossierState.Refused or DossierState.WithoutContinuation,
                        ProcessedAt: null
                    },
                "metadata.processed_at manque : le dossier n'est dans aucun rapport mensuel"
            ),
            (
                read is { State: DossierState.Closed, BirthDate: null },
                "« Date de naissance » manque : l'autorisation ne peut pas être vérifiée"
            ),
            (read.Group.Id.Length == 0, "metadata.group.id manque : le dossier n'est à aucun groupe"),
        }
            .Where(lack => lack.IsSo)
            .Select(lack => lack.Fault);

    /// <summary>Who wrote when: messages of one side that follow each other are one.</summary>
    private ImmutableArray<DossierMessages> Messages(SourceValue comments)
    {
        var messages = new List<(DateTimeOffset At, bool IsOurs)>();
        foreach (var comment in comments.Items())
        {
            var sender = comment["email"].Text()?.Trim() ?? "";
            if (
                !options.Value.SystemSenders.Contains(sender, StringComparer.OrdinalIgnoreCase)
                && comment["created_at"].Time(_zone) is { } at
            )
            {
                messages.Add(
                    (
                        at,
                        options.Value.StaffDomains.Any(domain =>
                            sender.EndsWith(domain, StringComparison.OrdinalIgnoreCase)
                        )
                    )
                );
            }
        }

        var sides = new List<DossierMessages>();
        foreach (var (at, isOurs) in messages.OrderBy(message => message.At))
        {
            if (sides is [.., var last] && last.IsOurs == isOurs)
            {
                sides[^1] = last with { Last = at };
            }
            else
            {
                sides.Add(new DossierMessages(isOurs, at, at));
            }
        }

        return [.. sides.TakeLast(MaxMessages)];
    }
}

/// <summary>What is wrong with a dossier, in the staff's words: each once, 20 at most.</summary>
internal sealed class DossierFaults
{
    private const int Most = 20;
    private const int MaxLength = 200;
    private readonly List<string> _faults = [];

    public void Add(string fault)
    {
        var text = fault.Length <= MaxLength ? fault : fault[..MaxLength] + "…";
        if (_faults.Count < Most && !_faults.Contains(text))
        {
            _faults.Add(text);
        }
    }

    public ImmutableArray<string> ToImmutable() => [.. _faults];
}

/// <summary>A JSON value of which nothing is sure: what is missing is null, what is of another type a fault as well.</summary>
/// <param name="Name">What faults call it.</param>
internal readonly record struct SourceValue(JsonElement Json, string Name, DossierFaults Faults)
{
    private const int MaxText = 250;
    private const long LastMillisecond = 7_258_118_400_000;

    /// <summary>A member of this object.</summary>
    public SourceValue this[string name]
    {
        get
        {
            var isObject = Json.ValueKind is JsonValueKind.Object || Fault<bool>("n'est pas un objet");
            return new(
                isObject && Json.TryGetProperty(name, out var member) && member.ValueKind is not JsonValueKind.Null
                    ? member
                    : default,
                name,
                Faults
            );
        }
    }

    /// <summary>The elements of this list.</summary>
    public IEnumerable<SourceValue> Items()
    {
        var element = this with { Name = $"{Name} a un élément qui" };
        return Json.ValueKind is JsonValueKind.Array || Fault<bool>("n'est pas une liste")
            ? Json.EnumerateArray().Select(item => element with { Json = item })
            : [];
    }

    /// <summary>A text, cut where it is too long; a number is taken as its digits.</summary>
    public string? Text(int max = MaxText)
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
            // half a surrogate pair
            return Fault<string>("n'est pas de l'Unicode");
        }
    }

    /// <summary>A whole number, or the digits of one.</summary>
    public long? Number() =>
        long.TryParse(Text(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : Fault<long?>("n'est pas un nombre entier");

    /// <summary>A time: milliseconds since 1970, ISO 8601, or with the day first.</summary>
    public DateTimeOffset? Time(TimeZoneInfo zone)
    {
        var text = Text();
        if (
            long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            && milliseconds is > 0 and < LastMillisecond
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

    /// <summary>Notes what is wrong, unless the value is missing.</summary>
    private T? Fault<T>(string what)
    {
        if (Json.ValueKind is not JsonValueKind.Undefined)
        {
            Faults.Add($"{Name} {what}");
        }

        return default;
    }
}

/// <summary>The fields of a form by their labels (<see cref="NameKey"/>). Of two with the same label the first that is filled counts.</summary>
internal sealed class DossierForm
{
    private static readonly string[] s_days = ["yyyy-MM-dd", "d/M/yyyy"];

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
                && !_values.TryAdd(NameKey.Of(label), value)
            )
            {
                faults.Add($"« {label} » est là deux fois : la première compte");
            }
        }
    }

    /// <summary>A text that is not empty, or null.</summary>
    public string? Text(string label) => _values.GetValueOrDefault(NameKey.Of(label));

    public DateOnly? Day(string label, TimeZoneInfo zone)
    {
        // some have a time behind them
        var text = Text(label);
        if (
            Times.TryParse(text, zone, out var time)
            && time?.Year < 2200
            && zone.LocalOf(time.Value) is { TimeOfDay.Ticks: 0 } midnight
        )
        {
            // JavaScript writes the local midnight in UTC, which is on the day before
            return DateOnly.FromDateTime(midnight);
        }

        if (DateOnly.TryParseExact(text?.Split('T', ' ')[0], s_days, out var day) && day.Year is >= 1900 and < 2200)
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

/// <summary>Where the staff finds a dossier.</summary>
internal static class DossierLinks
{
    /// <param name="key">The dossier's key, <c>{procedure}-{dossier}</c>; what a source sends as one must not lead elsewhere.</param>
    public static string Of(string key)
    {
        var dash = key.LastIndexOf('-');
        var (procedure, dossier) = (
            Uri.EscapeDataString(key[..Math.Max(dash, 0)]),
            Uri.EscapeDataString(key[(dash + 1)..])
        );
        return $"https://www.demarches-simplifiees.fr/procedures/{procedure}/dossiers/{dossier}";
    }
}
