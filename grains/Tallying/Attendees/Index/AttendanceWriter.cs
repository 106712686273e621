namespace Actors.Tallying.Attendees;

/// <summary>
/// Writes the tables <c>tally_attendee</c>, <c>tally_entry</c>, <c>tally_stay</c> and <c>tally_open_conflict</c>,
/// and has the <see cref="ArrivalLedger"/> count the entries.
/// </summary>
internal sealed class AttendanceWriter(Tables tables, Totals totals)
{
    private const string CursorUnchanged = "campaign = @campaign AND change = @change AND place = @place";
    private const string IsCurrent = $"EXISTS (SELECT 1 FROM tally_attendee_cursor WHERE {CursorUnchanged})";

    private const string TicketColumns =
        "ticket_type text, valid_from bigint, valid_until bigint, revoked boolean, blocked boolean";
    private const string AttendeeColumns =
        "certificate uuid, name text, email text, reference text, name_key text, search_key text, "
        + $"surname_key text, session_id uuid, inside_until bigint, {TicketColumns}";
    private const string EntryColumns =
        $"event_id uuid, certificate uuid, zone text, time bigint, gate text, {TicketColumns}, "
        + "session_id uuid, is_irregular boolean";
    private const string StayColumns = "certificate uuid, zone text, inside_until bigint";
    private const string ConflictColumns =
        "event_id uuid, certificate uuid, zone text, reason int, first_reader_name text, first_time bigint";
    private const string FromFirstEntry =
        "FROM tally_entry e WHERE e.certificate = item.certificate ORDER BY e.time, e.event_id LIMIT 1";

    /// <summary>
    /// Writes a batch of changes and advances the index cursor, in one transaction. Does nothing and returns false if
    /// another process has advanced the cursor in the meantime, to avoid overwriting newer rows.
    /// </summary>
    public async Task<bool> TryWriteAsync(
        string campaign,
        List<AttendeeChange> changes,
        AttendanceCursor from,
        AttendanceCursor to,
        CancellationToken cancellationToken
    )
    {
        var lists = new SqlStatement(
            string.Join('\n', GetStatements(changes, from)),
            new
            {
                campaign,
                change = from.Change,
                place = from.Position,
                ids = ToIdsJson(changes.Select(GetCertificateId)),
                rebuilt = ToIdsJson(changes.Where(change => change.IsRebuild).Select(GetCertificateId)),
                successors = ToIdsJson(
                    changes
                        .Where(change => change is { IsRebuild: true, Attendee.Certificate.Ordinal: > 0 })
                        .Select(GetCertificateId)
                ),
                removed = ToIdsJson(changes.Where(change => change.IsRemoval).Select(GetCertificateId)),
                undone = ToIdsJson(changes.SelectMany(change => change.UndoneEntries)),
                closed = ToIdsJson(changes.SelectMany(change => change.ClosedConflicts)),
                attendees = ColumnTypes.ToJson(
                    changes.Where(change => change.IsRebuild && !change.IsRemoval).Select(ToAttendeeRow)
                ),
                scanned = ColumnTypes.ToJson(changes.Where(change => !change.IsRebuild).Select(ToScannedRow)),
                entries = ColumnTypes.ToJson(changes.SelectMany(change => change.Entries, ToEntryRow)),
                stays = ColumnTypes.ToJson(changes.SelectMany(GetStays, ToStayRow)),
                conflicts = ColumnTypes.ToJson(
                    changes.SelectMany(change => change.OpenConflicts.Values, ToConflictRow)
                ),
            }
        );
        var counts = await ArrivalLedger.CountChangesAsync(tables, totals, campaign, changes, cancellationToken);
        var advance = new SqlStatement(
            $"UPDATE tally_attendee_cursor SET change = @nextChange, place = @nextPlace WHERE {CursorUnchanged} RETURNING 1",
            new
            {
                campaign,
                change = from.Change,
                place = from.Position,
                nextChange = to.Change,
                nextPlace = to.Position,
            }
        );
        var advanced = await tables.WriteAsync<int>([lists, .. counts, advance], cancellationToken);
        return !advanced.IsEmpty;
    }

    /// <summary>Returns the statements that a batch needs. Ordinary scans need only a few.</summary>
    private IEnumerable<string> GetStatements(List<AttendeeChange> changes, AttendanceCursor from)
    {
        yield return tables.AdvisoryLockSql(AdvisoryLock.TallyLists);
        if (from.Change == 0)
        {
            yield return $"""
                INSERT INTO tally_attendee_cursor (campaign, change, place) SELECT @campaign, @change, @place
                  WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
                ON CONFLICT DO NOTHING;
                """;
        }

        var hasRebuilds = changes.Exists(change => change.IsRebuild);
        if (hasRebuilds)
        {
            yield return BuildDeleteOutdatedSql();
        }

        if (changes.Exists(change => change.IsRemoval))
        {
            yield return $"DELETE FROM tally_attendee WHERE certificate IN ({SelectIds("@removed")}) AND {IsCurrent};";
        }

        if (changes.Exists(change => change.UndoneEntries.Count > 0))
        {
            yield return $"DELETE FROM tally_entry WHERE event_id IN ({SelectIds("@undone")}) AND {IsCurrent};";
        }

        if (changes.Count > 0)
        {
            yield return BuildEntriesAndStaysSql();
        }

        if (changes.Exists(change => change.ClosedConflicts.Count > 0 || change.OpenConflicts.Count > 0))
        {
            yield return BuildConflictsSql();
        }

        if (hasRebuilds)
        {
            yield return BuildUpsertAttendeesSql();
        }

        if (changes.Exists(change => !change.IsRebuild))
        {
            yield return BuildUpdateScannedSql();
        }
    }

    private string BuildDeleteOutdatedSql()
    {
        var replaced = $"""
            SELECT earlier.certificate FROM tally_certificate c CROSS JOIN tally_certificate earlier
            WHERE c.certificate IN ({SelectIds("@successors")}) AND {TicketSql.Precedes("earlier", "c")}
            """;
        var outdated = $"{SelectIds("@rebuilt")} UNION {replaced}";
        return $"""
            DELETE FROM tally_entry WHERE certificate IN ({outdated}) AND {IsCurrent};
            DELETE FROM tally_open_conflict WHERE campaign = @campaign AND certificate IN ({outdated}) AND {IsCurrent};
            DELETE FROM tally_stay WHERE certificate IN ({replaced}) AND {IsCurrent};
            DELETE FROM tally_attendee WHERE certificate IN ({replaced}) AND {IsCurrent};
            """;
    }

    private string BuildEntriesAndStaysSql() =>
        $"""
            INSERT INTO tally_entry (campaign, {Tables.GetColumnNames(EntryColumns)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@entries", EntryColumns)} WHERE {IsCurrent}
            ON CONFLICT DO NOTHING;
            DELETE FROM tally_stay WHERE certificate IN ({SelectIds("@ids")}) AND {IsCurrent};
            INSERT INTO tally_stay ({Tables.GetColumnNames(StayColumns)})
            SELECT item.* FROM {tables.JsonRowsSql("@stays", StayColumns)} WHERE {IsCurrent};
            """;

    private string BuildConflictsSql() =>
        $"""
            DELETE FROM tally_open_conflict WHERE event_id IN ({SelectIds("@closed")}) AND {IsCurrent};
            INSERT INTO tally_open_conflict (campaign, {Tables.GetColumnNames(ConflictColumns)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@conflicts", ConflictColumns)}
            WHERE {IsCurrent} AND NOT EXISTS (SELECT 1 FROM tally_event e
              WHERE e.related_event = item.event_id AND e.certificate = item.certificate
                AND e.effect = {(int)ScanEffect.ConflictResolved})
            ON CONFLICT DO NOTHING;
            """;

    private string BuildUpsertAttendeesSql()
    {
        var attendeeNames = Tables.GetColumnNames(AttendeeColumns);
        var updatedNames = $"{attendeeNames}, first_entry, gate".Split(", ").Skip(1);
        var assignments = string.Join(", ", updatedNames.Select(name => $"{name} = excluded.{name}"));
        return $"""
            INSERT INTO tally_attendee (campaign, {attendeeNames}, first_entry, gate)
            SELECT @campaign, item.*, (SELECT e.time {FromFirstEntry}), (SELECT e.gate {FromFirstEntry})
            FROM {tables.JsonRowsSql("@attendees", AttendeeColumns)} WHERE {IsCurrent}
            ON CONFLICT (certificate) DO UPDATE SET {assignments};
            """;
    }

    /// <remarks>If an attendee has no row yet, a later batch creates it from the whole history.</remarks>
    private string BuildUpdateScannedSql() =>
        $"""
            UPDATE tally_attendee
            SET inside_until = item.inside_until, (first_entry, gate) = (SELECT e.time, e.gate {FromFirstEntry})
            FROM {tables.JsonRowsSql("@scanned", "certificate uuid, inside_until bigint")}
            WHERE tally_attendee.certificate = item.certificate AND {IsCurrent};
            """;

    private string SelectIds(string parameter) => $"SELECT wanted FROM {tables.JsonRowsSql(parameter, "wanted uuid")}";

    /// <remarks>The database builds its list for <c>IN</c> faster from sorted values.</remarks>
    private static string ToIdsJson(IEnumerable<Guid> ids) =>
        ColumnTypes.ToJson(ids.Order().Select(wanted => new { wanted }));

    private static Guid GetCertificateId(AttendeeChange change) => change.Attendee.Certificate.Id;

    private static IEnumerable<ZoneVisit> GetStays(AttendeeChange change) =>
        change.State.Zones.Where(visit => visit.EndsWithEntry);

    /// <remarks>A cleared stay is stored as one that ended long ago, because both read "no exit recorded".</remarks>
    private static long GetInsideUntil(ZoneVisit stay) =>
        stay.LastEntry!.IsCleared ? 1 : ColumnTypes.ToTicks(stay.LastEntry.Until ?? Entitlements.Always.Until);

    private static long GetLatestInsideUntil(AttendeeChange change) =>
        GetStays(change).Select(GetInsideUntil).DefaultIfEmpty().Max();

    private static long GetValidFrom(CertificateInfo certificate) =>
        ColumnTypes.ToTicks(certificate.ValidityStart ?? Entitlements.Always.From);

    private static long GetValidUntil(CertificateInfo certificate) =>
        ColumnTypes.ToTicks(certificate.ValidityEnd ?? Entitlements.Always.Until);

    private static object ToAttendeeRow(AttendeeChange change)
    {
        var attendee = change.Attendee;
        var certificate = attendee.Certificate;
        var texts = AttendeeTexts.From(attendee);
        return new
        {
            Certificate = certificate.Id,
            texts.Name,
            texts.Email,
            Reference = AttendeeTexts.GetReference(attendee.Certificate.Metadata),
            texts.NameKey,
            texts.SurnameKey,
            texts.SearchKey,
            certificate.SessionId,
            InsideUntil = GetLatestInsideUntil(change),
            TicketType = certificate.Type,
            ValidFrom = GetValidFrom(certificate),
            ValidUntil = GetValidUntil(certificate),
            certificate.Revoked,
            certificate.Blocked,
        };
    }

    private static object ToScannedRow(AttendeeChange change) =>
        new { Certificate = GetCertificateId(change), InsideUntil = GetLatestInsideUntil(change) };

    private static object ToEntryRow(AttendeeChange change, AttendeeEntry entry)
    {
        var certificate = change.Attendee.Certificate;
        return new
        {
            entry.Scan.EventId,
            Certificate = certificate.Id,
            entry.Zone,
            Time = ColumnTypes.ToTicks(entry.Scan.Time),
            entry.Gate,
            entry.SessionId,
            IsIrregular = IrregularEntry.IsIrregular(entry.SessionId, certificate.SessionId),
            TicketType = certificate.Type,
            ValidFrom = GetValidFrom(certificate),
            ValidUntil = GetValidUntil(certificate),
            certificate.Revoked,
            certificate.Blocked,
        };
    }

    private static object ToStayRow(AttendeeChange change, ZoneVisit stay) =>
        new
        {
            Certificate = GetCertificateId(change),
            stay.Zone,
            InsideUntil = GetInsideUntil(stay),
        };

    private static object ToConflictRow(AttendeeChange change, ConflictInfo conflict) =>
        new
        {
            conflict.Later.EventId,
            Certificate = GetCertificateId(change),
            conflict.Zone,
            Reason = (int)conflict.Reason,
            FirstReaderName = conflict.First.ReaderName,
            FirstTime = ColumnTypes.ToTicks(conflict.First.Time),
        };
}
