namespace Actors.Api.Tallying.Doors;

/// <summary>The dialect of a client whose cursor is a number of seconds, such as Passerelle's reader page.</summary>
/// <remarks>It modifies a reader protocol. That is protocol 1, unless the client also announces protocol 2.</remarks>
internal sealed class PasserelleDialect : SyncDialect
{
    public static readonly PasserelleDialect Instance = new(Protocol1Dialect.Instance);

    private static readonly PasserelleDialect s_withProtocol2 = new(Protocol2Dialect.Instance);

    private readonly SyncDialect _protocol;

    private PasserelleDialect(SyncDialect protocol) => _protocol = protocol;

    public override int Protocol => _protocol.Protocol;

    public override bool ListsAllZones => _protocol.ListsAllZones;

    /// <remarks>Passerelle's page treats any successful response as confirmation that every scan was stored.</remarks>
    public override bool NeedsAllScansConfirmed => true;

    public override SyncDialect WithProtocol(int announced) =>
        _protocol.WithProtocol(announced) is Protocol2Dialect ? s_withProtocol2 : Instance;

    /// <remarks>Such a client never waits for the API. It has already let the visitor through.</remarks>
    public override ScanAnswer? GetImpliedAnswer(TallyEventType type) =>
        type is TallyEventType.Seen or TallyEventType.Exit ? DoorAnswers.GetAccepting(type) : null;

    public override long GetListStart(long cursor) => _protocol.GetListStart(cursor);

    /// <remarks>Without protocol 2, the client treats every event as an entry.</remarks>
    public override TallyEventType? GetListedType(TallyEvent logged, SyncRecipient recipient) =>
        _protocol is Protocol2Dialect || IsEntry(logged) ? _protocol.GetListedType(logged, recipient) : null;

    public override void WriteCursor(Utf8JsonWriter json, long cursor) =>
        json.WriteRawValue(Cursors.FormatSeconds(cursor), skipInputValidation: true);

    public override void WriteOutcomeDetails(Utf8JsonWriter json, ScanResult result) =>
        _protocol.WriteOutcomeDetails(json, result);

    public override void WriteEventDetails(Utf8JsonWriter json, TallyEvent logged) =>
        _protocol.WriteEventDetails(json, logged);

    public override void WriteCounterDetails(Utf8JsonWriter json, CampaignCounters counters) =>
        _protocol.WriteCounterDetails(json, counters);

    private static bool IsEntry(TallyEvent logged) =>
        (logged.Type is TallyEventType.Seen or TallyEventType.Reorder)
        && !Protocol1Dialect.IsRefusalByEntryRules(logged);
}
