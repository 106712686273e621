namespace Actors.Api.Tallying.Doors;

/// <summary>The dialect of a client that knows neither zones nor entry rules.</summary>
internal sealed class Protocol1Dialect : SyncDialect
{
    public static readonly Protocol1Dialect Instance = new();

    private Protocol1Dialect() { }

    public override int Protocol => 1;

    /// <remarks>The client would take an entry to any other zone for an entry to its own.</remarks>
    public override bool ListsAllZones => false;

    public override TallyEventType? GetListedType(TallyEvent logged, SyncRecipient recipient)
    {
        if (logged.ZoneId != recipient.OnlyZone || logged.Type == TallyEventType.Amend)
        {
            return null;
        }

        return IsRefusalByEntryRules(logged) ? GetTypeOfRefusal(logged, recipient.Reader) : logged.Type;
    }

    /// <summary>Returns whether the API refused an entry for a reason that protocol 1 does not have.</summary>
    public static bool IsRefusalByEntryRules(TallyEvent logged) =>
        logged.Type == TallyEventType.Seen
        && logged.Answer switch
        {
            ScanAnswer.WrongType or ScanAnswer.WrongTime or ScanAnswer.Closed => true,
            ScanAnswer.Full or ScanAnswer.Blocked => true,
            // A refusal has terms only under another policy than the default. The attendee may then be outside.
            ScanAnswer.Duplicate => logged.Terms is not null,
            _ => false,
        };

    /// <remarks>
    /// A client that finds its own scan listed with another type may upload the scan again under a new ID. That late
    /// copy would count as admitted. A reader's own scans therefore keep their type, and a shared push omits these
    /// refusals.
    /// </remarks>
    private static TallyEventType? GetTypeOfRefusal(TallyEvent logged, Guid reader)
    {
        if (reader == Guid.Empty)
        {
            return null;
        }

        return logged.ReaderId == reader ? logged.Type : TallyEventType.Refused;
    }
}
