using Actors.Privacy;
using Actors.Tallying;

namespace Actors.Permits;

/// <summary>Finds, exports and erases a dossier, by its key.</summary>
/// <remarks>
/// An instructor's address does not match, because erasing the results would erase the dossiers of other people.
/// </remarks>
internal sealed class DossierHandler(
    IGrainFactory grains,
    DossierStore dossiers,
    DossierQueries dossierQueries,
    PermitStore permits,
    PermitReminderStore reminders,
    HistoryReader history,
    PermitNumbers numbers,
    ErasureStore erasures,
    DossierCopies copies,
    OfficeDetailStore officeDetails,
    PermitKindStore kinds,
    AttendeeRecordStore attendees,
    AttendeeErasures attendeeErasures,
    CertificateEraser certificates,
    WorkCalendar calendar,
    TimeProvider time
) : IPersonalDataHandler
{
    /// <summary>Ends the ID of a dossier that was found by the address of an applicant who is not its holder.</summary>
    private const string ApplicantSuffix = ":applicant";

    public string Kind => DossierErasureKinds.Dossier;

    public LocalizableText Title { get; } = Translatable("Permit or application");

    public bool HasPersonalIds => true;

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        return await dossierQueries
            .SearchAsync(match.CreateFilter(), cancellationToken)
            .Where(dossier => IsMatch(dossier, query.Text, match))
            .Take(IPersonalDataHandler.MaxResults + 1)
            .Select(dossier => ToResult(dossier, query, match))
            .ToListAsync(cancellationToken);
    }

    public string GetRecordId(string foundId) => foundId.Replace(ApplicantSuffix, "", StringComparison.Ordinal);

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        var key = GetRecordId(id);
        if (!DossierReader.IsValidKey(key) || await dossiers.ReadAsync(key, cancellationToken) is not { } stored)
        {
            return null;
        }

        if (key != id)
        {
            return DossierExport.CreateForApplicant(stored.Record);
        }

        // Read one more row than a section holds, to detect that it is truncated.
        ImmutableArray<PermitLookupRow> lookups = stored.Record.Number is { } number
            ? await permits.ListLookupsAsync(number, before: null, PersonalDataSection.MaxItems + 1, cancellationToken)
            : [];
        var reminded = await reminders.ListHistoryAsync(id, cancellationToken);
        var changes = await history.ListAsync(PermitHistory.GetRecord(key), cancellationToken);
        return
        [
            .. DossierExport.Create(
                stored,
                lookups,
                await officeDetails.ListAsync(cancellationToken),
                reminded,
                await kinds.ListAsync(cancellationToken)
            ),
            PermitChangeKinds.Vocabulary.Export(PermitHistory.SelectHolders(stored, changes)),
        ];
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        if (!DossierReader.IsValidKey(id))
        {
            return RecordTraces.None;
        }

        var traces = await copies.FindTracesAsync(id, cancellationToken);
        return traces with { Audit = [.. PermitAuditSubjects.ListAll(id).Select(subject => new AuditTrace(subject))] };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (!DossierReader.IsValidKey(id))
        {
            return true;
        }

        await EraseRenewalKeysAsync(id, cancellationToken);
        await EraseCertificatesAsync(id, cancellationToken);
        await grains.GetDossierGrain(id).EraseAsync().WaitAsync(cancellationToken);
        await copies.RemoveAsync(id, cancellationToken);
        return true;
    }

    public Task<IReadOnlyList<WithheldPart>> ListPartsAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<WithheldPart>>([new(id, grains.GetDossierGrain(id).GetGrainId())]);

    public IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) =>
        dossierQueries.ReadKeyPagesAsync(cancellationToken).SelectMany(page => page);

    /// <remarks>The values that imports replaced or read match too, because they are kept.</remarks>
    private static bool IsMatch(DossierStore.Document stored, string text, PersonMatch match)
    {
        var dossier = stored.Case;
        var number = $"{dossier.Number}";
        var isIdentified = dossier.Key == text || dossier.Key[(dossier.Key.LastIndexOf('-') + 1)..] == text;
        return isIdentified
            || HasDetail(stored, text, match)
            || dossier.Merged.Any(merged => match.IsMatch([$"{merged.Number}", merged.Reference ?? ""]))
            || match.IsMatch([number, GetName(dossier), dossier.Email ?? "", dossier.Reference ?? ""])
            || ListReplaced(stored)
                .Any(entry => match.IsMatch([number, GetName(entry), entry.Email ?? "", entry.Reference ?? ""]));
    }

    /// <summary>A whole value also matches with other spacing, as a number plate must.</summary>
    private static bool HasDetail(DossierStore.Document stored, string text, PersonMatch match)
    {
        var values = ListDetailValues(stored).ToList();
        var keys = values
            .Where(value => !value.Contains('@', StringComparison.Ordinal))
            .SelectMany(OfficeDetails.GetKeys);
        return values.Count > 0
            && (
                match.IsMatch([GetName(stored.Case), .. values])
                || keys.Contains(NameKey.From(text), StringComparer.Ordinal)
            );
    }

    private static IEnumerable<string> ListDetailValues(DossierStore.Document stored) =>
        ListReplaced(stored)
            .Select(entry => entry.Details)
            .Append(stored.Case.Details)
            .SelectMany(details => details?.Items ?? [])
            .Select(item => item.Value);

    private static IEnumerable<PermitEntry> ListReplaced(DossierStore.Document stored) =>
        (stored.Imports ?? [])
            .Select(step => step.Replaced)
            .OfType<PermitEntry>()
            .Concat(PermitBaselines.ListOverridden(stored.Case, stored.Baseline, stored.Imports ?? []));

    private static string GetName(Dossier dossier) => $"{dossier.FirstName} {dossier.LastName}".Trim();

    private static string GetName(PermitEntry entry) => $"{entry.FirstName} {entry.LastName}".Trim();

    /// <summary>Returns the status and the current term of a permit.</summary>
    private static string[] DescribePermit(RegisteredPermit permit, DateOnly today, Language language)
    {
        var status = language.GetStatusName(permit.GetStatus(today));
        return permit.Record.ListTerms().FindCurrent(today) is { } term
            ? [status, language.FormatTerm(term)]
            : [status];
    }

    private static string? DescribeConsequence(RegisteredPermit permit, DateOnly today, Language language)
    {
        if (permit.GetStatus(today) is not (PermitStatus.Valid or PermitStatus.Upcoming))
        {
            return null;
        }

        return PermitTerm.HideNoEnd(permit.Record.Ends) is { } ends
            ? language.L(
                "Erasing ends permit {number}, which runs until {date}.",
                permit.Number,
                language.FormatDate(ends)
            )
            : language.L("Erasing ends permit {number}, which has no end date.", permit.Number);
    }

    private PersonalRecord ToResult(DossierStore.Document stored, PersonQuery query, PersonMatch match)
    {
        if (!PermitHolderRules.HasOtherApplicant(stored.Case) || stored.Case.Email is not { } address)
        {
            return ToRecord(stored, match, query.Language);
        }

        var holdersPart = stored with { Case = stored.Case with { Email = null } };
        var holder = ToRecord(holdersPart, match, query.Language);
        return IsMatch(holdersPart, query.Text, match)
            ? holder
            : new(holder.Id + ApplicantSuffix, address, [holder.Name, .. holder.Details], [address])
            {
                Consequence = holder.Consequence,
            };
    }

    private PersonalRecord ToRecord(DossierStore.Document stored, PersonMatch match, Language language)
    {
        var dossier = stored.Case;
        var name = GetName(dossier);
        var formerNames = ListReplaced(stored).Select(GetName).Except([name], StringComparer.Ordinal).ToList();
        string[] emails = string.IsNullOrWhiteSpace(dossier.Email) ? [] : [dossier.Email];
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var permit = PermitRules.CreatePermit(dossier) is null
            ? null
            : new RegisteredPermit(dossier, stored.WithdrawnAt, stored.Certificate);
        string[] validity = permit is null ? [] : DescribePermit(permit, today, language);
        string[] details =
        [
            dossier.Key,
            dossier.Reference ?? "",
            ManualPermits.ToEntry(dossier).Purpose ?? "",
            .. validity,
            .. formerNames,
            $"{dossier.BirthDate:yyyy-MM-dd}",
            .. emails,
            dossier.Group.Label,
        ];
        string[] identity = [name, .. formerNames, $"{dossier.Number}", dossier.Reference ?? "", .. emails];
        return new PersonalRecord(
            dossier.Key,
            name.Length > 0 ? name : dossier.Key,
            [.. details.Where(detail => detail.Length > 0)],
            emails
        )
        {
            Consequence = permit is null ? null : DescribeConsequence(permit, today, language),
            Mention = match.FindMention(identity, ListDetailValues(stored)),
        };
    }

    /// <summary>
    /// Also erases the keys that a permit's terms had, or would get as new permits. Otherwise the file of a renewal
    /// could bring the holder back.
    /// </summary>
    private async Task EraseRenewalKeysAsync(string key, CancellationToken cancellationToken)
    {
        if (!ManualPermits.IsKey(key) || await dossiers.ReadAsync(key, cancellationToken) is not { } stored)
        {
            return;
        }

        // After a correction, the file's values lead to another number than the permit's.
        var record = stored.Record;
        var mayBeCorrected = stored.Baseline is not null && record.Number >= PermitNumbers.FirstNumber;
        var others = record.Merged.Select(merged => merged.Number).ToList();
        if (mayBeCorrected || !record.EarlierTerms.IsEmpty)
        {
            var current = ManualPermits.ToEntry(record);
            var listed = stored.Baseline?.GetListed(current) ?? current;
            var listedEntries = (stored.Baseline?.Terms ?? []).Select(listed.WithTerm);
            foreach (var entry in record.ListTerms().Select(current.WithTerm).Union(listedEntries))
            {
                others.Add(await numbers.AssignAsync(entry, cancellationToken));
            }
        }

        foreach (
            var other in await dossierQueries.FindMissingKeysAsync(
                others.Select(ManualPermits.GetKey),
                cancellationToken
            )
        )
        {
            await erasures.RequestAsync(Kind, other, cancellationToken, ErasureFingerprint.Compute(Kind, key));
        }
    }

    /// <summary>
    /// Erases every certificate that names the dossier. The dossier knows only its current ticket, and forgets
    /// one that staff have revoked.
    /// </summary>
    private async Task EraseCertificatesAsync(string key, CancellationToken cancellationToken)
    {
        var reference = new TextPair(PermitCertificates.MetadataKey, key);
        var candidates = await attendees
            .SearchAsync(new PersonMatch(key), cancellationToken)
            .ToListAsync(cancellationToken);
        foreach (var id in candidates)
        {
            var certificate = await grains.GetCertificateGrain(id).GetAsync().WaitAsync(cancellationToken);
            if (certificate is not null && certificate.Metadata.Contains(reference))
            {
                // The attendee's own erasure removes the certificate's copies, such as its webhook deliveries.
                var partOf = ErasureFingerprint.Compute(Kind, key);
                await attendeeErasures.RequestAsync(certificate.Campaign, id, cancellationToken, partOf);
                await certificates.EraseAsync(certificate.Campaign, id, revoke: true, cancellationToken);
            }
        }
    }
}
