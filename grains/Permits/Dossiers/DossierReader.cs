namespace Actors.Permits;

/// <summary>
/// Parses a dossier from a Kinto record. The records are written by ds-aggregator, an external service. A record is
/// rejected only if it is not a JSON object with a valid <c>ds_key</c>. Other missing or invalid values are listed in
/// <see cref="Dossier.Faults"/>.
/// </summary>
public sealed class DossierReader(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
{
    internal const string BirthDateLabel = "Date de naissance";

    private const int MaxKeyLength = 64;
    private const int MaxEmailAddresses = 50;
    private const int MaxMessageSequences = 64;
    private const int MaxShortTextLength = 32;

    /// <summary>
    /// The extra form fields that the public validity check shows. The list comes from the legacy back office.
    /// </summary>
    private static readonly string[] s_publicFieldLabels =
    [
        "Lieu de naissance",
        "Nationalité",
        "Type de contrat",
        "Emploi occupé",
        "Nombre d'heures",
    ];

    private static readonly Dictionary<string, DossierState> s_statesByName = new()
    {
        [NameKey.From("initiated")] = DossierState.Initiated,
        [NameKey.From("received")] = DossierState.Received,
        [NameKey.From("closed")] = DossierState.Closed,
        [NameKey.From("refused")] = DossierState.Refused,
        [NameKey.From("without_continuation")] = DossierState.WithoutContinuation,
    };

    private readonly TimeZoneInfo _zone = organisation.Value.Zone;

    public static bool IsValidKey(string text) =>
        text.Length is > 2 and <= MaxKeyLength
        && text.IndexOf('-', StringComparison.Ordinal) is > 0 and var dash
        && dash < text.Length - 1
        && text.All(IsIdCharacter);

    /// <summary>Returns the parsed dossier, or the reason why the record was rejected.</summary>
    public (Dossier? Record, LocalizableText? Problem) Read(JsonElement record)
    {
        if (record.ValueKind is not JsonValueKind.Object)
        {
            return (null, Translatable("The record is not a JSON object."));
        }

        var faults = new DossierFaultCollector();
        var source = new LenientJsonValue(record, "", faults);
        if (source["ds_key"].GetText(MaxKeyLength) is not { } key || !IsValidKey(key))
        {
            return (null, Translatable("ds_key is missing or invalid. Use a key such as 123-456789."));
        }

        var metadata = source["metadata"];
        var data = source["ds_data"];
        var group = metadata["group"];
        var isIntroduction = NameKey.AreSame(group["type"].GetText(MaxShortTextLength) ?? "", "introduction");
        var form = new DossierForm(data["champs"], faults);
        var decision = new DossierForm(data["champs_private"], faults);
        var dossier = new Dossier
        {
            Key = key,
            SourceId = source["id"].GetText(MaxKeyLength),
            Number = data["id"].GetNumber() ?? ParseNumberFromKey(key),
            State = ParseState(metadata["state"].GetText(MaxShortTextLength), faults),
            Group = new DossierGroup(
                group["id"].GetText(MaxShortTextLength) is { } id && id.All(IsIdCharacter) ? id : "",
                group["label"].GetText() ?? ""
            ),
            IsIntroduction = isIntroduction,
            CreatedAt = metadata["created_at"].GetTime(_zone),
            InitiatedAt = metadata["initiated_at"].GetTime(_zone),
            ReceivedAt = metadata["received_at"].GetTime(_zone),
            ProcessedAt = metadata["processed_at"].GetTime(_zone),
            UpdatedAt = metadata["updated_at"].GetTime(_zone),
            Siret = data["etablissement"]["siret"].GetText(MaxShortTextLength),
            FirstName = form.GetText("Prénom"),
            LastName = form.GetText("Nom"),
            BirthDate = form.GetDate(BirthDateLabel, _zone),
            Nationality = form.GetText("Nationalité"),
            Starts = isIntroduction ? null : decision.GetDate("Date de début APT", _zone),
            Ends = isIntroduction ? null : decision.GetDate("Date de fin APT", _zone),
            Fields =
            [
                .. s_publicFieldLabels
                    .Where(label => form.GetText(label) is not null)
                    .Select(label => new DossierField(label, form.GetText(label)!)),
            ],
            Messages = ReadMessages(data["commentaires"]),
            Email = data["email"].GetText(),
            Instructors = ReadEmailAddresses(data["instructeurs"]),
            InstructorsHistory = ReadEmailAddresses(metadata["instructors_history"]),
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

    private static ImmutableArray<string> ReadEmailAddresses(LenientJsonValue list) =>
        [
            .. list.GetItems()
                .Select(item => item.GetText())
                .OfType<string>()
                .Where(text => text.Length > 0)
                .Distinct()
                .Take(MaxEmailAddresses),
        ];

    private static DossierState ParseState(string? text, DossierFaultCollector faults)
    {
        if (text is null)
        {
            faults.Add(DossierFault.StateMissing);
            return DossierState.Unknown;
        }

        if (!s_statesByName.TryGetValue(NameKey.From(text), out var state))
        {
            faults.Add(DossierFault.StateUnknown, text);
        }

        return state;
    }

    /// <summary>
    /// Returns a fault for each required value that is missing. Alerts, reports or validity checks need these values.
    /// </summary>
    private static IEnumerable<DossierFault> FindMissingValues(Dossier dossier) =>
        new (bool IsMissing, DossierFault Fault)[]
        {
            (dossier is { State: DossierState.Initiated, InitiatedAt: null }, DossierFault.InitiatedAtMissing),
            (dossier is { State: DossierState.Received, ReceivedAt: null }, DossierFault.ReceivedAtMissing),
            (
                dossier
                    is {
                        State: DossierState.Closed or DossierState.Refused or DossierState.WithoutContinuation,
                        ProcessedAt: null
                    },
                DossierFault.ProcessedAtMissing
            ),
            (dossier is { State: DossierState.Closed, BirthDate: null }, DossierFault.BirthDateMissing),
            (dossier.Group.Id.Length == 0, DossierFault.GroupMissing),
        }
            .Where(check => check.IsMissing)
            .Select(check => check.Fault);

    /// <summary>
    /// Parses the messages between the applicant and instructors, merging consecutive messages from the same side.
    /// </summary>
    private ImmutableArray<DossierMessageSequence> ReadMessages(LenientJsonValue comments)
    {
        var messages = new List<(DateTimeOffset At, bool IsFromStaff)>();
        foreach (var comment in comments.GetItems())
        {
            var sender = comment["email"].GetText()?.Trim() ?? "";
            if (
                !options.Value.SystemSenders.Contains(sender, StringComparer.OrdinalIgnoreCase)
                && comment["created_at"].GetTime(_zone) is { } at
            )
            {
                var isStaffAddress = options.Value.StaffDomains.Any(domain =>
                    sender.EndsWith(domain, StringComparison.OrdinalIgnoreCase)
                );
                messages.Add((at, isStaffAddress));
            }
        }

        var sequences = new List<DossierMessageSequence>();
        foreach (var (at, isFromStaff) in messages.OrderBy(message => message.At))
        {
            if (sequences is [.., var last] && last.IsOurs == isFromStaff)
            {
                sequences[^1] = last with { Last = at };
            }
            else
            {
                sequences.Add(new DossierMessageSequence(isFromStaff, at, at));
            }
        }

        return [.. sequences.TakeLast(MaxMessageSequences)];
    }
}
