namespace Actors.TestKit;

/// <summary>One case of <c>tests/admission/cases.json</c>, converted to the product's types.</summary>
internal sealed class AdmissionCase
{
    private readonly JsonNode _json;

    /// <summary>The names of the case's events and readers, in the order in which JavaScript sorts them.</summary>
    private readonly List<string> _names;

    public AdmissionCase(JsonNode json)
    {
        _json = json;
        _names =
        [
            .. GetItems(json["events"])
                .SelectMany(item => new[] { item["id"], item["related"], item["reader"] })
                .Select(name => name?.ToString() ?? "a")
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
        ImmutableArray<EntryRules> versions = [.. GetItems(json["rules"]).Select(ReadRules)];
        var highestLimit =
            versions.Max(version => version.GetHighestLimit())
            + GetItems(json["ticket"]).Max(ticket => (int?)ticket["extraEntries"] ?? 0);
        Rules = new EntryRulesHistory(versions.Length, versions, highestLimit);
    }

    public EntryRulesHistory Rules { get; }

    /// <summary>The uploads, in order of delivery, each with the number of attendees who are in its zone.</summary>
    public IEnumerable<(Scan Report, long Occupancy)> Uploads =>
        GetItems(_json["events"]).Select(item => (ReadScan(item), (long?)item["occupancy"] ?? 0));

    /// <summary>The time at which <see cref="State"/> is expected.</summary>
    public DateTimeOffset At => ReadTime(_json["at"])!.Value;

    public SortedDictionary<string, ScanAnswer> Answers => ReadAnswers(_json["answers"]);

    public SortedDictionary<string, ScanAnswer> Conflicts => ReadAnswers(_json["conflicts"]);

    public Dictionary<string, (long Inside, int Entries, int Exits)> State =>
        GetMembers(_json["state"])
            .ToDictionary(
                zone => zone.Id,
                zone => (IsTrue(zone.Json["inside"]) ? 1L : 0L, (int)zone.Json["entries"]!, (int)zone.Json["exits"]!)
            );

    /// <summary>For each zone in which the case states it, whether the attendee must be "not checked out".</summary>
    public IEnumerable<(string Zone, bool Expected)> NotCheckedOut =>
        GetMembers(_json["state"])
            .Where(zone => zone.Json["notCheckedOut"] is not null)
            .Select(zone => (zone.Id, IsTrue(zone.Json["notCheckedOut"])));

    public List<EventSession> Sessions =>
        [
            .. GetItems(_json["rules"])
                .SelectMany(version => GetItems(version["sessions"]))
                .Select(item => new EventSession(
                    Guid.NewGuid(),
                    ReadTime(item["start"])!.Value,
                    ReadTime(item["end"])!.Value,
                    IsCalledOff: IsTrue(item["calledOff"])
                )),
        ];

    public TicketTerms GetTicketAt(DateTimeOffset time)
    {
        var versions = GetItems(_json["ticket"]).ToList();
        var version = versions.FindLast(candidate => ReadTime(candidate["from"]) <= time) ?? versions[0];
        return new TicketTerms(
            (string?)version["type"],
            ReadTime(version["validFrom"]),
            ReadTime(version["validUntil"]),
            IsTrue(version["revoked"]),
            IsTrue(version["blocked"]),
            (int?)version["extraEntries"] ?? 0,
            (Guid?)version["sessionId"]
        );
    }

    /// <summary>Replaces event IDs with the names that the table uses.</summary>
    public SortedDictionary<string, ScanAnswer> ToNamed(IEnumerable<KeyValuePair<Guid, ScanAnswer>> answers) =>
        new(
            answers.ToDictionary(answer => _names.Single(name => GetId(name) == answer.Key), answer => answer.Value),
            StringComparer.Ordinal
        );

    private Guid GetId(string name) => Guid.Parse($"{_names.IndexOf(name) + 1:x32}");

    private Scan ReadScan(JsonNode json)
    {
        var time = ReadTime(json["time"])!.Value;
        var reader = json["reader"]?.ToString() ?? "a";
        return new Scan(
            GetId(json["id"]!.ToString()),
            reader == "staff" ? Guid.Empty : GetId(reader),
            reader,
            "fair",
            time,
            ReadEnum<TallyEventType>(json["type"]!),
            json["related"] is { } related ? GetId(related.ToString()) : null,
            ReaderTime: time,
            ReceivedAt: ReadTime(json["received"]) ?? time,
            Offline: IsTrue(json["offline"]) || IsTrue(json["numericCursor"]),
            Zone: (string?)json["zone"],
            Answer: json["answer"] is { } answer ? ReadEnum<ScanAnswer>(answer) : null,
            Override: ReadArray(json["override"], ReadEnum<ScanAnswer>),
            Terms: ReadTime(json["until"]) is { } until
                ? new(default, Max: null, DayEnd: default, until, Objection: null, IsCleared: IsTrue(json["cleared"]))
                : null
        );
    }

    public static EntryRules ReadRules(JsonNode json) =>
        new(
            // A version without a start applies only if it is the first, and no other version applies.
            ReadTime(json["from"]) ?? DateTimeOffset.MaxValue,
            new EventDetails((string?)json["timeZone"] ?? "UTC"),
            [.. GetMembers(json["zones"]).Select(zone => ReadZone(zone.Id, zone.Json))],
            [.. GetMembers(json["types"]).Select(type => ReadType(type.Id, type.Json))]
        );

    private static TicketType ReadType(string id, JsonNode json) =>
        new(
            id,
            Windows: ReadWindows(json),
            Policy: json["policy"] is { } policy ? ReadEnum<EntryPolicy>(policy) : null,
            Max: (int?)json["max"],
            WeekStarts: ReadWeekStart(json)
        );

    private static Zone ReadZone(string id, JsonNode json) =>
        new(
            id,
            Name: null,
            json["policy"] is { } policy ? ReadEnum<EntryPolicy>(policy) : EntryPolicy.AfterExit,
            (int?)json["max"],
            ReadArray(json["types"], type => type.ToString()),
            ReadWindows(json),
            TimeOnly.Parse((string?)json["dayEnds"] ?? "00:00", CultureInfo.InvariantCulture),
            IsTrue(json["checkOut"]),
            (int?)json["capacity"],
            IsTrue(json["refuseWhenFull"]),
            ReadWeekStart(json),
            IsTrue(json["checkOutDuringSessions"]),
            HeadCount: IsTrue(json["headCount"])
        );

    private static DayOfWeek? ReadWeekStart(JsonNode owner) =>
        owner["weekStarts"] is { } day ? ReadEnum<DayOfWeek>(day) : null;

    private static TimeWindow[]? ReadWindows(JsonNode owner) =>
        ReadArray(owner["windows"], pair => new TimeWindow(ReadTime(pair[0])!.Value, ReadTime(pair[1])!.Value));

    private static SortedDictionary<string, ScanAnswer> ReadAnswers(JsonNode? json) =>
        new(
            GetMembers(json).ToDictionary(answer => answer.Id, answer => ReadEnum<ScanAnswer>(answer.Json)),
            StringComparer.Ordinal
        );

    /// <summary>Reads an ISO 8601 time or a number of milliseconds since 1970.</summary>
    private static DateTimeOffset? ReadTime(JsonNode? json)
    {
        if (json is null)
        {
            return null;
        }

        return json.GetValueKind() == JsonValueKind.Number
            ? DateTimeOffset.FromUnixTimeMilliseconds((long)json)
            : DateTimeOffset.Parse(json.ToString(), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);
    }

    private static T ReadEnum<T>(JsonNode json)
        where T : struct, Enum =>
        Enum.Parse<T>(json.ToString().Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private static T[]? ReadArray<T>(JsonNode? json, Func<JsonNode, T> read) =>
        json is null ? null : [.. GetItems(json).Select(read)];

    private static bool IsTrue(JsonNode? json) => (bool?)json is true;

    private static IEnumerable<JsonNode> GetItems(JsonNode? json) => json?.AsArray().OfType<JsonNode>() ?? [];

    private static IEnumerable<(string Id, JsonNode Json)> GetMembers(JsonNode? json) =>
        json?.AsObject().Select(member => (member.Key, member.Value ?? new JsonObject())) ?? [];
}
