namespace Actors.Permits;

/// <summary>Derives a dossier's rows, in the form that <see cref="Tables.JsonRowsSql"/> reads.</summary>
internal static class DossierRow
{
    /// <summary>The columns of <c>permit_case</c>, except for the key and the etag.</summary>
    public const string CaseColumns =
        "version bigint, saved_at bigint, next_look bigint, source_id text, group_id text, group_label text, "
        + "state smallint, initiated_at bigint, received_at bigint, processed_at bigint, starts integer, "
        + "ends integer, nationality text, faults bytea, origin text, record bytea, permit_number bigint, "
        + "search_text text, withdrawn boolean, import_id text, imported_at bigint, reference_key text, "
        + "transfers integer, name_key text, replaced_sheets integer, kind text, match_keys text";

    public const string AlertColumns =
        "key text, code smallint, group_id text, opened_at bigint, closed boolean, mail smallint, handled boolean, "
        + "snoozed_until bigint, waiting_since bigint, instructors text, record bytea";

    public const string PermitColumns = "key text, number bigint, ends integer, record bytea";
    public const string TermColumns = "key text, starts integer, ends integer";

    public static object CreateCase(StoredDossier stored)
    {
        var record = stored.Record;
        var listedNumber = PermitRules.CreatePermit(record)?.Number;
        var lastImport = stored.Imports.LastOrDefault();
        return new
        {
            record.Key,
            stored.Version,
            SavedAt = ColumnTypes.ToTicks(stored.SavedAt),
            NextLook = ColumnTypes.ToTicks(stored.NextLook),
            SourceId = Truncate(record.SourceId),
            GroupId = record.Group.Id,
            GroupLabel = Truncate(record.Group.Label),
            State = (int)record.State,
            InitiatedAt = ColumnTypes.ToTicks(record.GetSubmittedAt()),
            ReceivedAt = ColumnTypes.ToTicks(record.ReceivedAt),
            ProcessedAt = ColumnTypes.ToTicks(record.ProcessedAt ?? record.EstimatedProcessedAt),
            Starts = record.Starts?.DayNumber,
            Ends = record.Ends?.DayNumber,
            Nationality = Truncate(record.Nationality),
            Faults = DossierColumns.GetFaults(record) is { } faults ? ColumnTypes.ToByteaHex(faults) : null,
            record.Origin,
            Record = Encode(ToDocument(stored)),
            PermitNumber = listedNumber,
            SearchText = listedNumber is null ? null : PermitRegister.GetSearchText(record),
            Withdrawn = stored.WithdrawnAt is not null,
            // A confirmation has no time, so that its undo visits the permit but does not count it.
            ImportId = (lastImport?.ConfirmedBy ?? lastImport?.ImportId)?.ToString(),
            ImportedAt = lastImport is { ConfirmedBy: null } ? ColumnTypes.ToTicks(lastImport.At) : (long?)null,
            ReferenceKey = listedNumber is null ? null : PermitReferences.GetKey(record.Reference),
            stored.Transfers,
            NameKey = DossierColumns.GetNameKey(record),
            stored.ReplacedSheets,
            record.Kind,
            MatchKeys = PermitMatchKeys.Encode(record, stored.Baseline),
        };
    }

    public static IEnumerable<object> ListAlerts(StoredDossier stored) =>
        stored.Alerts.Select(alert => new
        {
            stored.Record.Key,
            Code = (int)alert.Code,
            GroupId = alert.Group.Id,
            OpenedAt = ColumnTypes.ToTicks(alert.OpenedAt),
            Closed = alert.ClosedAt is not null,
            Mail = (int)alert.Mail,
            Handled = alert.HandledAt is not null,
            SnoozedUntil = ColumnTypes.ToTicks(alert.SnoozedUntil),
            WaitingSince = ColumnTypes.ToTicks(alert.WaitingSince ?? alert.OpenedAt),
            Instructors = DossierColumns.GetInstructors(stored.Record),
            Record = Encode(alert),
        });

    /// <summary>Returns the row for the public check, or null if the dossier has none.</summary>
    public static object? CreatePermit(StoredDossier stored) =>
        stored.Permit is { } permit
            ? new
            {
                stored.Record.Key,
                permit.Number,
                Ends = permit.Ends?.DayNumber,
                Record = Encode(permit),
            }
            : null;

    public static IEnumerable<object> ListEarlierTerms(Dossier record) =>
        record.EarlierTerms.Select(term => new
        {
            record.Key,
            Starts = term.Starts.DayNumber,
            Ends = term.Ends.DayNumber,
        });

    /// <summary>Returns the values with which <see cref="ExpiryReminderTable.Plan"/> schedules the reminder.</summary>
    public static object CreateReminder(StoredDossier stored) =>
        new
        {
            stored.Record.Key,
            Ends = stored.Record.Ends?.DayNumber,
            Day = PermitReminders.GetDueDay(stored.Record).DayNumber,
            Address = PermitReminders.GetAddress(stored),
        };

    private static DossierStore.Document ToDocument(StoredDossier stored) =>
        new(stored.Record, stored.Certificate, stored.WithdrawnAt, stored.Imports.IsEmpty ? null : [.. stored.Imports])
        {
            Baseline = stored.Baseline,
            FormerImports = stored.FormerImports,
            MergedCertificates = stored.MergedCertificates,
            RevokedCertificates = stored.RevokedCertificates.IsEmpty ? null : [.. stored.RevokedCertificates],
            FormerBirthDates = stored.FormerBirthDates.IsEmpty ? null : [.. stored.FormerBirthDates],
            TransferredAt = stored.TransferredAt,
            RenewedAt = stored.RenewedAt.IsEmpty ? null : [.. stored.RenewedAt],
            IsWithdrawnByDossier = stored.IsWithdrawnByDossier,
        };

    private static string Encode<T>(T value) => ColumnTypes.ToByteaHex(DossierCodec.Encode(value));

    private static string? Truncate(string? text) => text is null ? null : ColumnText.Truncate(text);
}
