using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>What a reader needs to work offline.</summary>
/// <param name="Now">The API's clock, in Unix seconds.</param>
/// <param name="LookupKey">The key with which codes are hashed for offline lookups, in base64url.</param>
/// <param name="Barcodes">Null if no certificate has a barcode, and the campaign follows no shop.</param>
internal sealed record ReaderConfigurationResponse(
    ConfiguredReader Reader,
    ConfiguredCampaign Campaign,
    IReadOnlyList<Jwk> Keys,
    decimal Now,
    ConfiguredRules Rules,
    string LookupKey,
    ConfiguredBarcodes? Barcodes,
    string SnapshotKind,
    long DataGeneration,
    bool SendsTickets,
    Guid? Epoch
);

/// <summary>A reader's settings and effective permissions.</summary>
/// <param name="Uuid">The reader's credential.</param>
/// <param name="Id">The public ID by which staff and other readers know it.</param>
/// <param name="SearchesOnline">Whether the reader may search through the API although it holds no names.</param>
/// <param name="ShownDetails">The metadata keys that come with names, if any. Delete the values of other keys.</param>
/// <param name="Zones">The zones that a scan may name, if there are several. <c>zone</c> is the default.</param>
/// <param name="LinkEnd">When a link without a <c>validityEnd</c> ends by itself. Omitted if it does not.</param>
internal sealed record ConfiguredReader(
    Guid Uuid,
    Guid Id,
    string Name,
    bool Tally,
    IReadOnlyList<string> ReadableMetadata,
    string? Gate,
    string Direction,
    string? ValidityStart,
    string? ValidityEnd,
    string Zone,
    bool Supervisor,
    bool HoldsNames,
    bool WalkIns,
    bool PrintsBadges,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool SearchesOnline = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? ShownDetails = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Zones = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ConfiguredLinkEnd? LinkEnd = null
);

/// <summary>When a reader's link ends by itself. It moves with the event's dates and scans.</summary>
/// <param name="At">The time in ISO 8601, as things stand.</param>
/// <param name="SecondsAfterScan">How long each further scan keeps the link open at least.</param>
internal sealed record ConfiguredLinkEnd(string At, int SecondsAfterScan);

/// <summary>The reader's campaign.</summary>
/// <param name="EarlyUntil">Scans before this time precede the event. It is omitted without dates.</param>
internal sealed record ConfiguredCampaign(
    string Slug,
    string Name,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? EarlyUntil = null
);

/// <summary>Whether some of the campaign's barcodes can only be checked online.</summary>
internal sealed record ConfiguredBarcodes(bool HasOnlineOnly);

/// <summary>The campaign's zones and ticket types, by ID.</summary>
/// <param name="Sessions">
/// The sessions from yesterday to eight days ahead, in order. Omitted without sessions, and during an outage.
/// </param>
internal sealed record ConfiguredRules(
    string TimeZone,
    IReadOnlyDictionary<string, ConfiguredZone> Zones,
    IReadOnlyDictionary<string, ConfiguredTicketType> Types,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        IReadOnlyList<ConfiguredSession>? Sessions = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool HasSessions = false
);

/// <summary>A session, and when its tickets are valid.</summary>
internal sealed record ConfiguredSession(
    Guid Id,
    DateTime Start,
    DateTime End,
    DateTime ValidityStart,
    DateTime ValidityEnd,
    bool CalledOff
);

/// <summary>A zone's entry rules.</summary>
internal sealed record ConfiguredZone(
    string? Name,
    string Policy,
    int? Max,
    string[]? Types,
    DateTime[][]? Windows,
    string DayEnds,
    bool CheckOut,
    int? Capacity,
    bool RefuseWhenFull,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? WeekStarts = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool CheckOutDuringSessions = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool HeadCount = false
);

/// <summary>A ticket type, and when it is valid.</summary>
/// <param name="IsPass">Whether these are cards or season passes. A walk-in's ticket then has no session.</param>
/// <param name="ValidFor">How long a ticket lasts if it is issued without an end: either months or days.</param>
internal sealed record ConfiguredTicketType(
    string? Name,
    string? Colour,
    DateTime[][]? Windows,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Policy = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Max = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? WeekStarts = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsPass = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PassPeriod? ValidFor = null
);
