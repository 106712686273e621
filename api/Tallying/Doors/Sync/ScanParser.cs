using static Actors.Api.Tallying.Doors.SyncJson;

namespace Actors.Api.Tallying.Doors;

/// <summary>Parses one scan of a sync request. It throws a <see cref="FormatException"/> if that is invalid.</summary>
internal static class ScanParser
{
    private const int MaxOverrides = 16;

    private const string OverridableRefusals =
        "revoked, blocked, expired, early, wrong-type, wrong-time, closed, duplicate, full";

    private const string Refusals = $"{OverridableRefusals}, declined, unknown, foreign, forged, direction";

    /// <summary>
    /// Parses one scan event: an entry, an exit, an undo, a conflict resolution or a scan that the phone rejected.
    /// </summary>
    /// <param name="barcode">The barcode that the event has instead of a certificate, or null.</param>
    public static ScanReport Read(JsonElement item, SyncDialect dialect, out string? barcode)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("An event must be a JSON object.");
        }

        var type = ReadType(item);
        var answer = ReadAnswer(item, type);
        if (type == TallyEventType.Seen && answer is not (null or ScanAnswer.Ask or ScanAnswer.Admitted))
        {
            // The door's refusal is stored as it is, even without a certificate or against the reader's direction.
            type = TallyEventType.Refused;
        }

        answer ??= dialect.GetImpliedAnswer(type);
        var certificate = ReadCertificate(item, type, out barcode);
        var eventId = ReadUuid(item, "event", "event_uuid") ?? throw new FormatException("'event' must be a UUID.");
        var time = ReadTime(item, "timestamp") ?? throw new FormatException("'timestamp' must be a number of seconds.");
        Guid? related = null;
        if (type is TallyEventType.Undo or TallyEventType.Resolve)
        {
            related = ReadUuid(item, "related", "related")
                ?? throw new FormatException("'related' must be the UUID of the event to undo or resolve.");
        }

        return new ScanReport(
            eventId,
            certificate,
            time,
            IsTrue(item, "offline"),
            type,
            related,
            answer,
            ReadZone(item),
            type == TallyEventType.Seen ? ReadOverride(item) : null
        );
    }

    private static TallyEventType ReadType(JsonElement item)
    {
        if (GetOptionalProperty(item, "type") is not { } name)
        {
            return TallyEventType.Seen;
        }

        return ReadString(name) switch
        {
            "seen" => TallyEventType.Seen,
            "exit" => TallyEventType.Exit,
            "undo" => TallyEventType.Undo,
            "resolve" => TallyEventType.Resolve,
            "refused" => TallyEventType.Refused,
            _ => throw new FormatException("'type' must be seen, exit, undo, resolve or refused."),
        };
    }

    private static Guid ReadCertificate(JsonElement item, TallyEventType type, out string? barcode)
    {
        barcode = null;
        if (ReadUuid(item, "certificate", "certificate_uuid") is { } certificate)
        {
            return certificate;
        }

        var hasCertificate = GetOptionalProperty(item, "certificate") is not null;
        if (!hasCertificate && GetOptionalProperty(item, "barcode") is { } value)
        {
            // A door can scan anything. A text that cannot be a barcode is unknown, and must not fail the request.
            barcode = ReadString(value) ?? throw new FormatException("'barcode' must be a string.");
            return Guid.Empty;
        }

        // A refused scan may omit the certificate, because a forged QR code does not identify one.
        if (!hasCertificate && type == TallyEventType.Refused)
        {
            return Guid.Empty;
        }

        var sent = GetOptionalProperty(item, "certificate") ?? GetOptionalProperty(item, "certificate_uuid");
        var hint = QrTextHint.AppliesTo(ReadString(sent)) ? $" {QrTextHint.Message}" : "";
        throw new FormatException($"'certificate' must be a UUID.{hint}");
    }

    /// <summary>Reads what the door said. Only a refused scan always has an answer.</summary>
    private static ScanAnswer? ReadAnswer(JsonElement item, TallyEventType type)
    {
        if (GetOptionalProperty(item, "answer") is not { } value)
        {
            return type == TallyEventType.Refused ? ReadReason(item) : null;
        }

        var answer = WireNames.ReadAnswer(value);
        var isTurnedAway = answer == ScanAnswer.Unconfirmed || answer?.IsRefusal() is true;
        return type switch
        {
            TallyEventType.Seen when isTurnedAway || answer is ScanAnswer.Ask or ScanAnswer.Admitted => answer,
            TallyEventType.Seen => throw new FormatException(
                $"The 'answer' of an entry must be one of: ask, admitted, unconfirmed, {Refusals}."
            ),
            TallyEventType.Exit
                when answer is ScanAnswer.Ask or ScanAnswer.Left or ScanAnswer.Absent or ScanAnswer.Unconfirmed =>
                answer,
            TallyEventType.Exit => throw new FormatException(
                "The 'answer' of an exit must be one of: ask, left, absent, unconfirmed."
            ),
            TallyEventType.Refused when isTurnedAway => answer,
            TallyEventType.Refused => throw new FormatException(
                $"The 'answer' of a refused scan must be one of: unconfirmed, {Refusals}."
            ),
            _ => null,
        };
    }

    /// <summary>Reads <c>reason</c>, which a refused scan may have in place of <c>answer</c>.</summary>
    private static ScanAnswer ReadReason(JsonElement item)
    {
        var reason = GetOptionalProperty(item, "reason") is { } value ? WireNames.ReadAnswer(value) : null;
        return reason is { } refusal && refusal.IsRefusal()
            ? refusal
            : throw new FormatException($"A refused scan needs an 'answer' or a 'reason', one of: {Refusals}.");
    }

    private static string? ReadZone(JsonElement item)
    {
        if (GetOptionalProperty(item, "zone") is not { } value)
        {
            return null;
        }

        // Fast path: most scans are in the main zone, which needs no new string.
        if (value.ValueKind == JsonValueKind.String && value.ValueEquals(Zone.MainId))
        {
            return Zone.MainId;
        }

        var zone = ReadString(value);
        return TextRules.IsSlug(zone)
            ? zone
            : throw new FormatException("'zone' must be 1 to 64 characters from a-z, 0-9, - and _.");
    }

    /// <summary>Reads the refusals that a supervisor waived, without duplicates. Returns null for none.</summary>
    private static ScanAnswer[]? ReadOverride(JsonElement item)
    {
        if (GetOptionalProperty(item, "override") is not { } list)
        {
            return null;
        }

        if (list.ValueKind != JsonValueKind.Array || list.GetArrayLength() > MaxOverrides)
        {
            throw new FormatException($"'override' must be an array of at most {MaxOverrides} refusals.");
        }

        return list.GetArrayLength() == 0 ? null : [.. list.EnumerateArray().Select(ReadOverridableRefusal).Distinct()];
    }

    private static ScanAnswer ReadOverridableRefusal(JsonElement value) =>
        WireNames.ReadAnswer(value) is { } refusal && refusal.CanBeOverridden()
            ? refusal
            : throw new FormatException($"'override' may contain only: {OverridableRefusals}.");

    private static Guid? ReadUuid(JsonElement item, string name, string passerelleName)
    {
        var exists = item.TryGetProperty(name, out var value) || item.TryGetProperty(passerelleName, out value);
        if (!exists || value.ValueKind != JsonValueKind.String)
        {
            return null;
        }

        // Fast path: TryGetGuid parses the usual hyphenated form without allocating a string.
        if (value.TryGetGuid(out var uuid) && uuid != Guid.Empty)
        {
            return uuid;
        }

        return Uuids.TryParse(value.GetString(), out uuid) ? uuid : null;
    }
}
