namespace Actors.Api.Tallying.Doors;

/// <summary>The client that receives a list of scan events. It determines which events are listed, and how.</summary>
/// <param name="Reader">The reader's UUID, or an empty GUID for a push that several readers share.</param>
/// <param name="OnlyZone">
/// Its default zone, if the client does not know about zones. Such a client would take an entry to any other zone for
/// an entry to its own. Null for a client of protocol 2.
/// </param>
/// <param name="UsesNumericCursor">See <see cref="SyncRequest.UsesNumericCursor"/>.</param>
internal readonly record struct SyncRecipient(Guid Reader, string? OnlyZone, bool UsesNumericCursor = false)
{
    public bool SupportsZones => OnlyZone is null;

    public static SyncRecipient Create(Guid reader, SyncRequest request, SyncOutcome outcome) =>
        new(reader, request.SupportsZones ? null : outcome.Zone ?? Zone.MainId, request.UsesNumericCursor);

    /// <summary>Returns the type with which to list an event, or null if the event must be omitted.</summary>
    public TallyEventType? GetListedType(TallyEvent logged)
    {
        if (SupportsZones)
        {
            return logged.Type;
        }

        if (logged.ZoneId != OnlyZone || logged.Type == TallyEventType.Amend)
        {
            return null;
        }

        if (IsRefusalByEntryRules(logged))
        {
            return GetTypeOfRefusal(logged);
        }

        // A client with a numeric cursor treats every event as an entry.
        var isHidden = UsesNumericCursor && logged.Type is not (TallyEventType.Seen or TallyEventType.Reorder);
        return isHidden ? null : logged.Type;
    }

    /// <summary>Returns whether the API refused an entry for a reason that protocol 1 does not have.</summary>
    private static bool IsRefusalByEntryRules(TallyEvent logged) =>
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
    private TallyEventType? GetTypeOfRefusal(TallyEvent logged)
    {
        if (UsesNumericCursor || Reader == Guid.Empty)
        {
            return null;
        }

        return logged.ReaderId == Reader ? logged.Type : TallyEventType.Refused;
    }
}
