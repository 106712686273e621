using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Builds the sections of a dossier's export.</summary>
/// <remarks>
/// The data of other people is left out: the addresses and names of staff, the callers of the public check, the
/// terms and checks of former holders, and the address and messages of an employer who applied.
/// </remarks>
internal static class DossierExport
{
    /// <summary>Builds the export of an applicant who is not the holder.</summary>
    public static IReadOnlyList<PersonalDataSection> CreateForApplicant(Dossier dossier)
    {
        PersonalDataField[] fields =
        [
            new("number", Translatable("Dossier number"), dossier.Number),
            new("email", Translatable("Email"), dossier.Email),
            new("siret", Translatable("SIRET number"), dossier.Siret),
            new("createdAt", Translatable("Created on"), dossier.CreatedAt),
            new("initiatedAt", Translatable("Submitted on"), dossier.FirstInitiatedAt ?? dossier.InitiatedAt),
        ];
        return
        [
            new("dossier", Translatable("Details"), [fields]),
            new("messages", Translatable("Messages"), [.. dossier.Messages.Select(DescribeMessages)]),
        ];
    }

    public static IReadOnlyList<PersonalDataSection> Create(
        StoredDossier stored,
        ImmutableArray<PermitLookupRow> lookups,
        ImmutableArray<OfficeDetail> details,
        ImmutableArray<ExpiryReminder> reminders,
        ImmutableArray<PermitKind> kinds
    )
    {
        stored = WithoutFormerHoldersTerms(stored);
        if (PermitHolderRules.HasOtherApplicant(stored.Record))
        {
            stored = stored with { Record = stored.Record with { Email = null, Messages = [] } };
        }

        lookups = lookups.RemoveAll(row => row.Lookup.At < stored.TransferredAt);
        var dossier = stored.Record;
        PersonalDataField[] form =
        [
            .. dossier.Fields.Select(item => new PersonalDataField(item.Label, Label: null, item.Value)),
            .. DescribeDetails(dossier.Details, details),
        ];
        var replaced = stored.Imports.Select(step => step.Replaced).OfType<PermitEntry>();
        var overridden = PermitBaselines.ListOverridden(stored.Record, stored.Baseline, stored.Imports);
        var terms = dossier.EarlierTerms.IsEmpty ? [] : dossier.ListTerms();
        return
        [
            new("dossier", Translatable("Details"), [DescribeDossier(stored, kinds)]),
            new("terms", TranslatableIn("permit", "Terms"), [.. terms.Select(DescribeTerm)]),
            new("form", Translatable("Other fields of the form"), [form]),
            new("messages", Translatable("Messages"), [.. dossier.Messages.Select(DescribeMessages)]),
            new("faults", Translatable("Problems in the data"), [.. dossier.Faults.Select(DescribeFault)]),
            new("alerts", Translatable("Alerts"), [.. stored.Alerts.Select(DescribeAlert)]),
            new(
                "checks",
                Translatable("Log of permit checks"),
                [.. lookups.Take(PersonalDataSection.MaxItems).Select(DescribeLookup)],
                IsTruncated: lookups.Length > PersonalDataSection.MaxItems
            ),
            ExpiryReminderExport.CreateSection(reminders),
            new(
                "replaced",
                Translatable("Values that an import replaced"),
                [.. replaced.Select(entry => DescribeEntry(entry, details, kinds))]
            ),
            new(
                "imported",
                Translatable("Values of an imported file that staff have changed"),
                [.. overridden.Select(entry => DescribeEntry(entry, details, kinds))]
            ),
            new("merged", Translatable("Issued as separate permits"), [.. dossier.Merged.Select(DescribeMerged)]),
        ];
    }

    private static StoredDossier WithoutFormerHoldersTerms(StoredDossier stored)
    {
        if (stored.TransferredAt is not { } transferredAt)
        {
            return stored;
        }

        var day = DateOnly.FromDateTime(transferredAt.UtcDateTime);
        var own = stored.Record.EarlierTerms.RemoveAll(term => term.Ends < day);
        return stored with { Record = stored.Record with { EarlierTerms = own } };
    }

    private static PersonalDataField[] DescribeTerm(PermitTerm term) =>
        [
            new("starts", Translatable("First day of the permit"), term.Starts),
            new("ends", Translatable("Last day of the permit"), PermitTerm.HideNoEnd(term.Ends)),
        ];

    private static PersonalDataField[] DescribeMerged(MergedPermit permit) =>
        [
            new("number", Translatable("Permit number"), permit.Number),
            .. DescribeTerm(permit.Term),
            new("purpose", Translatable("Purpose of the permit"), permit.Purpose),
            new("reference", Translatable("Internal reference"), permit.Reference),
        ];

    private static PersonalDataField[] DescribeDossier(StoredDossier stored, ImmutableArray<PermitKind> kinds)
    {
        var dossier = stored.Record;
        var isManual = ManualPermits.IsKey(dossier.Key);
        var numberLabel = isManual ? Translatable("Permit number") : Translatable("Dossier number");
        var starts = dossier.EarlierTerms is [var first, ..] ? first.Starts : dossier.Starts;
        var department = $"{dossier.Group.Id} {dossier.Group.Label}".Trim();
        var stateCode = JsonNamingPolicy.SnakeCaseLower.ConvertName($"{dossier.State}");
        return
        [
            OfApplication(new("key", Translatable("Identifier"), dossier.Key)),
            new("number", numberLabel, dossier.Number),
            new("firstName", Translatable("First name"), dossier.FirstName),
            new("lastName", Translatable("Last name"), dossier.LastName),
            new("birthDate", Translatable("Date of birth"), dossier.BirthDate),
            OfApplication(new("nationality", Translatable("Nationality"), dossier.Nationality)),
            new("email", Translatable("Email"), dossier.Email),
            new("language", Translatable("Language"), dossier.Locale),
            new("siret", Translatable("SIRET number"), dossier.Siret),
            OfApplication(new("department", Translatable("Department"), department)),
            OfApplication(new("state", Translatable("State"), stateCode, DescribeState(dossier.State))),
            OfApplication(new("createdAt", Translatable("Created on"), dossier.CreatedAt)),
            OfApplication(
                new("initiatedAt", Translatable("Submitted on"), dossier.FirstInitiatedAt ?? dossier.InitiatedAt)
            ),
            OfApplication(new("receivedAt", Translatable("Under review since"), dossier.ReceivedAt)),
            new("processedAt", Translatable("Decided on"), dossier.ProcessedAt),
            OfApplication(new("updatedAt", Translatable("Last changed on"), dossier.UpdatedAt)),
            OfApplication(new("isIntroduction", Translatable("Introduction permit"), dossier.IsIntroduction)),
            new("starts", Translatable("First day of the permit"), starts),
            new("ends", Translatable("Last day of the permit"), PermitTerm.HideNoEnd(dossier.Ends)),
            .. DescribeKind(dossier.Kind, kinds),
            new("reference", Translatable("Internal reference"), dossier.Reference),
            new("withdrawnAt", Translatable("Withdrawn on"), stored.WithdrawnAt),
            new("hasCertificate", Translatable("Issued as a QR code"), stored.Certificate is not null),
        ];

        // An entered or imported permit had no application, so these values are placeholders.
        PersonalDataField OfApplication(PersonalDataField field) => field with { IsTechnical = isManual };
    }

    private static PersonalDataField[] DescribeKind(string? id, ImmutableArray<PermitKind> kinds) =>
        id is null ? [] : [new("kind", Translatable("Kind of permit"), kinds.FindName(id) ?? id)];

    private static IEnumerable<PersonalDataField> DescribeDetails(
        PermitDetails? values,
        ImmutableArray<OfficeDetail> details
    ) =>
        (values?.Items ?? []).Select(item => new PersonalDataField(
            details.FirstOrDefault(detail => detail.Id == item.Id)?.Name ?? item.Id,
            Label: null,
            item.Value
        ));

    private static PersonalDataField[] DescribeEntry(
        PermitEntry entry,
        ImmutableArray<OfficeDetail> details,
        ImmutableArray<PermitKind> kinds
    ) =>
        [
            new("firstName", Translatable("First name"), entry.FirstName),
            new("lastName", Translatable("Last name"), entry.LastName),
            new("birthDate", Translatable("Date of birth"), entry.BirthDate),
            new("email", Translatable("Email"), entry.Email),
            new("language", Translatable("Language"), entry.Locale),
            new("starts", Translatable("First day of the permit"), entry.Starts),
            new("ends", Translatable("Last day of the permit"), PermitTerm.HideNoEnd(entry.Ends)),
            .. DescribeKind(entry.Kind, kinds),
            new("purpose", Translatable("Purpose of the permit"), entry.Purpose),
            new("siret", Translatable("SIRET number"), entry.Siret),
            .. DescribeDetails(entry.Details, details),
            new("reference", Translatable("Internal reference"), entry.Reference),
        ];

    private static LocalizableText DescribeState(DossierState state) =>
        state switch
        {
            DossierState.Initiated => TranslatableIn("dossiers", "Waiting"),
            DossierState.Received => Translatable("Under review"),
            DossierState.Closed => TranslatableIn("state of a dossier", "Accepted"),
            DossierState.Refused => TranslatableIn("state of a dossier", "Refused"),
            DossierState.WithoutContinuation => TranslatableIn("state of a dossier", "Dismissed without a decision"),
            _ => Translatable("unknown"),
        };

    /// <summary>Creates a field that is in English in the machine-readable export.</summary>
    private static PersonalDataField CreateTextField(string name, LocalizableText label, LocalizableText text) =>
        new(name, label, Language.English.Translate(text), text);

    private static PersonalDataField[] DescribeMessages(DossierMessageSequence messages) =>
        [
            new("isFromStaff", Translatable("Written by staff"), messages.IsOurs),
            new("firstAt", Translatable("First message"), messages.First),
            new("lastAt", Translatable("Last message"), messages.Last),
        ];

    private static PersonalDataField[] DescribeFault(string fault) =>
        [CreateTextField("fault", Translatable("Problem"), DossierFaultTexts.Describe(fault))];

    private static PersonalDataField[] DescribeAlert(PermitAlert alert) =>
        [
            new("code", Translatable("Code"), (int)alert.Code),
            CreateTextField("cause", Translatable("Cause"), AlertTexts.Describe(alert.Code)),
            new("openedAt", Translatable("Since"), alert.OpenedAt),
            new("closedAt", Translatable("Closed on"), alert.ClosedAt),
            new("handledAt", Translatable("Handled on"), alert.HandledAt),
            new("mailedAt", Translatable("Email sent on"), alert.Mail is AlertMail.Sent ? alert.MailAt : null),
            new("comment", Translatable("Comment"), alert.Comment),
        ];

    private static PersonalDataField[] DescribeLookup(PermitLookupRow row) =>
        [new("at", Translatable("Date"), row.Lookup.At), new("wasValid", Translatable("Valid"), row.Lookup.IsValid)];
}
