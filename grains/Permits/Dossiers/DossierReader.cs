namespace Actors.Permits;

/// <summary>
/// Parses a dossier from a record in the format of ds-aggregator, the external service that fills Kinto. Dossiers from
/// démarche numérique are converted to this format first. A record is rejected only if it is not a JSON object with a
/// valid <c>ds_key</c>. Other missing or invalid values are listed in <see cref="Dossier.Faults"/>.
/// </summary>
public sealed class DossierReader(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
{
    internal const string BirthDateLabel = "Date de naissance";

    private const int MaxKeyLength = 64;
    private const int MaxEmailAddresses = 50;
    private const int MaxMessageSequences = 64;
    private const int MaxShortTextLength = 32;

    private static readonly Dictionary<string, DossierState> s_statesByName = new()
    {
        [NameKey.From("initiated")] = DossierState.Initiated,
        [NameKey.From("received")] = DossierState.Received,
        [NameKey.From("closed")] = DossierState.Closed,
        [NameKey.From("refused")] = DossierState.Refused,
        [NameKey.From("without_continuation")] = DossierState.WithoutContinuation,
    };

    private TimeZoneInfo Zone => organisation.Value.Zone;

    public static bool IsValidKey(string text) => IsSourceKey(text) || ManualPermits.IsKey(text);

    internal static bool IsSourceKey(string text) =>
        text.Length is > 2 and <= MaxKeyLength
        && text.IndexOf('-', StringComparison.Ordinal) is > 0 and var dash
        && dash < text.Length - 1
        && text.All(IsIdCharacter);

    /// <summary>Returns the parsed dossier, or the reason why the record was rejected.</summary>
    /// <param name="mapping">The fields to read, or null for <see cref="DossierMapping.Default"/>.</param>
    public (Dossier? Record, LocalizableText? Problem) Read(JsonElement record, DossierMapping? mapping = null)
    {
        mapping ??= DossierMapping.Default;
        if (record.ValueKind is not JsonValueKind.Object)
        {
            return (null, Translatable("The record is not a JSON object."));
        }

        var faults = new DossierFaultCollector();
        var source = new LenientJsonValue(record, "", faults);
        if (GetIdentifier(source["ds_key"], MaxKeyLength) is not { } key || !IsSourceKey(key))
        {
            return (null, Translatable("ds_key is missing or invalid. Use a key such as 123-456789."));
        }

        var metadata = source["metadata"];
        var data = source["ds_data"];
        var group = metadata["group"];
        var isIntroduction =
            mapping.HasNoDates || NameKey.AreSame(group["type"].GetText(MaxShortTextLength) ?? "", "introduction");
        var fields = new DossierFields(data, Zone);

        // The default mapping is that of work permits, so a dossier without its field belongs to another procedure.
        var isWorkPermit = mapping.IsForWorkPermits() && mapping.Ends?.FindIn([.. fields.All]) is not null;
        var dossier = new Dossier
        {
            Key = key,
            SourceId = source["id"].GetText(),
            Number = data["id"].GetNumber() ?? ParseNumberFromKey(key),
            State = ParseState(metadata["state"].GetText(MaxShortTextLength), faults),
            Group = new DossierGroup(
                GetIdentifier(group["id"], MaxShortTextLength) is { } id && id.All(IsIdCharacter) ? id : "",
                group["label"].GetText() ?? ""
            ),
            IsIntroduction = isIntroduction,
            CreatedAt = metadata["created_at"].GetTime(Zone),
            InitiatedAt = metadata["initiated_at"].GetTime(Zone),
            FirstInitiatedAt = metadata["first_initiated_at"].GetTime(Zone),
            Reopenings = ReadReopenings(metadata["reopenings"]),
            ReceivedAt = metadata["received_at"].GetTime(Zone),
            ProcessedAt = metadata["processed_at"].GetTime(Zone),
            UpdatedAt = metadata["updated_at"].GetTime(Zone),
            Siret = data["etablissement"]["siret"].GetText(MaxShortTextLength),
            FirstName = fields.GetText(mapping.FirstName),
            LastName = fields.GetText(mapping.LastName),
            BirthDate = fields.GetDate(mapping.BirthDate),
            Nationality = fields.GetText(mapping.Nationality),
            Starts = isIntroduction ? null : fields.GetDate(mapping.Starts),
            Ends = isIntroduction ? null : fields.GetDate(mapping.Ends),
            AllowsLongPermit = mapping.AllowsLongPermits || !mapping.IsForWorkPermits(),
            SkipsAlertMails = !isWorkPermit && !mapping.EmailsApplicants,
            Fields =
            [
                .. mapping
                    .PublicFields.Where(reference => fields.GetText(reference) is not null)
                    .Select(reference => new DossierField(reference.Label, fields.GetText(reference)!)),
            ],
            Email = data["email"].GetText(),
            Instructors = ReadEmailAddresses(data["instructeurs"]),
            InstructorsHistory = ReadEmailAddresses(metadata["instructors_history"]),
        };
        dossier = dossier with { Messages = ReadMessages(data["commentaires"], dossier) };
        foreach (var fault in FindMissingValues(dossier))
        {
            // Without an argument, the fault names the default field.
            if (fault is DossierFault.BirthDateMissing && mapping.BirthDate is { Label: not BirthDateLabel } birthDate)
            {
                faults.Add(fault, birthDate.Label);
            }
            else
            {
                faults.Add(fault);
            }
        }

        return (dossier with { Faults = faults.ToImmutable() }, null);
    }

    /// <summary>Returns the fields that a record has, including empty ones.</summary>
    internal IEnumerable<FieldReference> ListFields(JsonElement record)
    {
        var source = new LenientJsonValue(record, "", new DossierFaultCollector());
        return new DossierFields(source["ds_data"], Zone).All;
    }

    /// <summary>
    /// Returns an identifier, or null if it is too long or contains NUL. Shortened, it would identify something else.
    /// </summary>
    private static string? GetIdentifier(LenientJsonValue value, int maxLength)
    {
        if (value.GetText() is not { } text || text.Length > maxLength)
        {
            return null;
        }

        return value.Json.ValueKind is JsonValueKind.String && !value.Json.ValueEquals(text) ? null : text;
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

    private ImmutableArray<DossierReopening> ReadReopenings(LenientJsonValue list)
    {
        var reopenings = new List<DossierReopening>();
        foreach (var item in list.GetItems().TakeLast(DossierTimeline.MaxReopenings))
        {
            if (
                item["processed_at"].GetTime(Zone) is { } decidedAt
                && item["reopened_at"].GetTime(Zone) is { } reopenedAt
            )
            {
                reopenings.Add(new(decidedAt, reopenedAt));
            }
        }

        return [.. reopenings];
    }

    /// <summary>
    /// Parses the messages between the applicant and instructors, merging consecutive messages from the same side.
    /// </summary>
    private ImmutableArray<DossierMessageSequence> ReadMessages(LenientJsonValue comments, Dossier dossier)
    {
        var messages = new List<(DateTimeOffset At, bool IsFromStaff)>();
        foreach (var comment in comments.GetItems())
        {
            var sender = MessageSenders.GetAddress(comment["email"].GetText() ?? "");
            if (!MessageSenders.IsSystem(sender, options.Value) && comment["created_at"].GetTime(Zone) is { } at)
            {
                var isInstructor = comment["from_instructor"].Json.ValueKind is JsonValueKind.True;
                messages.Add((at, isInstructor || MessageSenders.IsStaff(sender, dossier, options.Value)));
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
