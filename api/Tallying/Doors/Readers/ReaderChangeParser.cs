namespace Actors.Api.Tallying.Doors;

/// <summary>Validates a request to change a reader, and converts it to a command for the reader's grain.</summary>
internal static class ReaderChangeParser
{
    public const int MaxReadableKeys = 64;
    public const int MaxKeyOrGateLength = 100;

    /// <param name="request">The request. The caller has checked that its zones exist.</param>
    /// <param name="current">The reader before the change, with its effective permissions.</param>
    /// <exception cref="ProblemException">A field is invalid, or contradicts another setting.</exception>
    public static ReaderChange Parse(ChangeReaderRequest request, ReaderInfo current, TimeZoneInfo timeZone)
    {
        ProblemException.ThrowIfInvalid(request);
        if (request.Name?.Trim() is "")
        {
            throw ProblemException.ForField("name", Translatable("Enter a name."));
        }

        if (request.WalkIns is true && !(request.Tally ?? current.Tally))
        {
            throw ProblemException.ForField(
                "walkIns",
                Translatable("Only a scanner that checks attendees in can add walk-ins.")
            );
        }

        var direction = request.Direction is null ? null : WireNames.ParseDirection(request.Direction);
        var change = new ReaderChange(
            request.Name?.Trim(),
            request.Gate,
            direction,
            request.Zone,
            request.Supervisor,
            request.WalkIns,
            request.Tally,
            NameSearch: ParseNameSearch(request),
            Zones: request.Zones?.Distinct().ToArray()
        );
        change = WithValidity(change, request, current, timeZone);
        return WithPermissions(change, request, current);
    }

    public static bool AreValidKeys(IReadOnlyCollection<string> keys) =>
        keys.Count <= MaxReadableKeys
        && keys.All(key => key is { Length: > 0 and <= MaxKeyOrGateLength } && TextRules.IsSingleLine(key));

    private static NameSearch? ParseNameSearch(ChangeReaderRequest request) =>
        request switch
        {
            { NameSearch: "none" } => NameSearch.None,
            { NameSearch: "online" } => NameSearch.Online,
            { NameSearch: "offline" } => NameSearch.Offline,

            // An earlier choice would otherwise override these permissions.
            { OfflineRoster: not null } or { FollowsCampaign: true } => NameSearch.OnlyWithRoster,
            _ => null,
        };

    private static ReaderChange WithValidity(
        ReaderChange change,
        ChangeReaderRequest request,
        ReaderInfo current,
        TimeZoneInfo timeZone
    )
    {
        if (request is { ValidityStart: null, ValidityEnd: null })
        {
            return change;
        }

        var formatHint = Translatable("Enter an ISO 8601 time, such as 2027-03-03T09:00.");
        if (!Times.TryParse(request.ValidityStart, timeZone, out var start))
        {
            throw ProblemException.ForField("validityStart", formatHint);
        }

        if (!Times.TryParseEnd(request.ValidityEnd, timeZone, out var end))
        {
            throw ProblemException.ForField("validityEnd", formatHint);
        }

        change = change with
        {
            ValidityStart = request.ValidityStart is null ? null : new ValidityLimit(start),
            ValidityEnd = request.ValidityEnd is null ? null : new ValidityLimit(end),
        };
        var changed = ReaderRules.Apply(current, change);
        if (changed.ValidityStart >= changed.ValidityEnd)
        {
            var field = request.ValidityEnd is null ? "validityStart" : "validityEnd";
            throw ProblemException.ForField(field, Translatable("The scanner’s validity must end after it starts."));
        }

        return change;
    }

    private static ReaderChange WithPermissions(ReaderChange change, ChangeReaderRequest request, ReaderInfo current)
    {
        switch (request)
        {
            case { ReadableMetadata: null, OfflineRoster: null, FollowsCampaign: null }:
                return change;
            case { ReadableMetadata: null, OfflineRoster: null, FollowsCampaign: true }:
                // The reader's own permissions would still apply where the campaign has set none.
                return change with { FollowsCampaign = true, ReadableMetadata = [], OfflineRoster = false };
            case { FollowsCampaign: true }:
                throw ProblemException.ForField(
                    "followsCampaign",
                    Translatable("A scanner has either the event’s permissions or its own.")
                );
            case { ReadableMetadata: { } keys } when !AreValidKeys(keys):
                throw ProblemException.ForField(
                    "readableMetadata",
                    Translatable(
                        "Enter at most {max} fields, each on one line of 1 to 100 characters.",
                        MaxReadableKeys
                    )
                );
        }

        // A reader that stops following its campaign keeps the permission that the request does not mention.
        var inherited = current.FollowsCampaign ? current : null;
        return change with
        {
            FollowsCampaign = false,
            ReadableMetadata = request.ReadableMetadata?.Distinct().ToArray() ?? inherited?.ReadableMetadata.ToArray(),
            OfflineRoster = request.OfflineRoster ?? inherited?.OfflineRoster,
        };
    }
}
