namespace Actors.Api.Tallying.Doors;

/// <summary>Adapts one kind of client to the one model of a scan. Nothing behind the API knows a dialect.</summary>
/// <remarks>
/// <see cref="SyncRequestParser"/> and <see cref="SyncResponseWriter"/> handle the JSON that all dialects share. A
/// dialect has no state, so choosing one allocates nothing.
/// </remarks>
internal abstract class SyncDialect
{
    /// <summary>The reader protocol, which is 1 or 2.</summary>
    public abstract int Protocol { get; }

    /// <summary>Whether the client receives the events of all zones, and not only those of its reader's zone.</summary>
    public abstract bool ListsAllZones { get; }

    /// <summary>Whether the request must fail unless every scan was stored.</summary>
    public virtual bool NeedsAllScansConfirmed => false;

    /// <param name="protocol">The value of a client's <c>protocol</c> parameter. Any number is accepted.</param>
    public static SyncDialect ForProtocol(int protocol) =>
        protocol >= Protocol2Dialect.Instance.Protocol ? Protocol2Dialect.Instance : Protocol1Dialect.Instance;

    /// <summary>Returns the dialect of a client that also announces a protocol. The later protocol counts.</summary>
    public virtual SyncDialect WithProtocol(int announced) => ForProtocol(Math.Max(Protocol, announced));

    /// <summary>Returns what the door said about a scan without an <c>answer</c>, or null if unknown.</summary>
    public virtual ScanAnswer? GetImpliedAnswer(TallyEventType type) => null;

    /// <summary>Returns the log position after which to list events.</summary>
    /// <param name="cursor">The client's cursor, or 0 if it has none.</param>
    public virtual long GetListStart(long cursor) => cursor;

    /// <summary>Returns the type with which to list an event, or null if the event must be omitted.</summary>
    public abstract TallyEventType? GetListedType(TallyEvent logged, SyncRecipient recipient);

    public virtual void WriteCursor(Utf8JsonWriter json, long cursor) => json.WriteStringValue(Cursors.Format(cursor));

    /// <summary>Writes the properties that this dialect adds to a scan's outcome.</summary>
    public virtual void WriteOutcomeDetails(Utf8JsonWriter json, ScanResult result) { }

    /// <summary>Writes the properties that this dialect adds to a listed event.</summary>
    public virtual void WriteEventDetails(Utf8JsonWriter json, TallyEvent logged) { }

    /// <summary>Writes the properties that this dialect adds to the counters.</summary>
    public virtual void WriteCounterDetails(Utf8JsonWriter json, CampaignCounters counters) { }
}
